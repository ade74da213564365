import type { FlowDecision, FlowRequest, PriorityLevel } from 'course/kit';
import { FlowControl } from '#exercise/apiserver/flow-control';
import { attachCalls, attachTrace, runBeside } from '#suite';
import { countNoun, listNames } from '../../../../text/words.ts';
import { type Load, type Phase, play, type Sender } from './load.ts';
import { isDecisions, Judge } from './rules.ts';

interface Call {
  readonly now: number;
  readonly request: FlowRequest;
  readonly verb: 'arrives' | 'finishes';
  /** Absent if the call threw. */
  answer?: unknown;
}

/** Without a phase, the senders have stopped. */
interface Chapter {
  readonly phase: Phase | undefined;
  readonly calls: Call[];
}

/**
 * Plays a load, and fails with its story if a rule breaks. The first play runs beside the learner's code, where thousands of
 * calls cost little. The second one runs here with the recorded answers, so that code cannot reach the judge.
 */
export function check(load: Load): void {
  const { seats, levels, phases } = load;
  const control = new FlowControl({ seats, levels });
  const [recording, rethrow] = runBeside(control, play, control, phases);
  const answers = (JSON.parse(recording) as unknown[]).values();
  const judge = new Judge(load);
  const requests = new Map<number, FlowRequest>();
  const chapters: Chapter[] = [];
  attachCalls(() => tell(load, chapters, 8));
  attachTrace(() => tell(load, chapters, 300).map((sentence) => sentence.trim()));

  const replay = (call: Call) => {
    chapters.at(-1)!.calls.push(call);
    call.answer = answers.next().value;
    if (call.answer === undefined) rethrow();
    if (call.verb === 'arrives') judge.arrive(call.request, call.now, call.answer);
    else judge.finish(call.request.id, call.now, call.answer);
    return call.answer as FlowDecision[];
  };
  const recorded = {
    arrive(request: FlowRequest, now: number) {
      requests.set(request.id, request);
      return replay({ now, request, verb: 'arrives' });
    },
    finish: (id: number, now: number) =>
      replay({ now, request: requests.get(id)!, verb: 'finishes' }),
  };
  const [, throwBreach] = play(recorded, phases, (phase) => {
    judge.begin(phase);
    chapters.push({ phase, calls: [] });
  });
  throwBreach();
}

function tell({ seats, levels }: Load, chapters: readonly Chapter[], mostCalls: number): string[] {
  const senders = chapters.flatMap(({ phase }) => phase?.senders ?? []);
  const used = levels.filter(({ name }) => senders.some(({ level }) => level === name));
  const allShares = levels.reduce((sum, { shares }) => sum + shares, 0);
  return [
    `The apiserver has ${countNoun(seats, 'seat')} and ${countNoun(levels.length, 'level')} with ${allShares} shares.`,
    ...used.map(tellLevel),
    ...chapters.flatMap(({ phase, calls }, place) => [
      ...tellPhase(phase, place),
      ...tellCalls(calls, mostCalls, place === chapters.length - 1).map((it) => `  ${it}`),
    ]),
  ];
}

function tellLevel({ name, shares, maxWaiting, maxWaitingPerFlow }: PriorityLevel): string {
  return `Level ${name} has ${countNoun(shares, 'share')} and room for ${maxWaiting} (${maxWaitingPerFlow} per flow).`;
}

function tellPhase(phase: Phase | undefined, place: number): string[] {
  if (!phase) return ['The clients stop sending.'];
  const { afterIdleMs, senders, lasts } = phase;
  const opening = afterIdleMs ? `${afterIdleMs / 60_000} minutes later:` : 'Then:';
  return [...(place > 0 ? [opening] : []), ...senders.map((it) => tellSender(it, lasts > 0))];
}

function tellSender(sender: Sender, goesOn: boolean): string {
  const { flow, level, keeps, takesMs, pause, isUnthrottled, hasManyNames } = sender;
  const requests = `${countNoun(keeps, 'request')} of ${takesMs} ms`;
  const names = hasManyNames ? ', each as a new flow' : '';
  if (!goesOn) return `${flow} (${level}) sends ${requests}${names}.`;
  if (isUnthrottled) return `${flow} (${level}) sends ${requests}, and 1 more after every finish.`;
  if (pause) return `${flow} (${level}) is quiet: it sends ${requests} now and then.`;
  return `${flow} (${level}) keeps ${requests} open${names}.`;
}

/** Of many calls, a sum is told. The very last ones follow it, because the rule broke there. */
function tellCalls(calls: readonly Call[], most: number, isLast: boolean): string[] {
  if (calls.length <= most) return calls.map(tellCall);
  const last = isLast ? calls.slice(-most / 2) : [];
  const first = calls.slice(0, calls.length - last.length);
  const decisions = first.flatMap(({ answer }) => answer as FlowDecision[]);
  const starts = decisions.filter((it) => it.do === 'start').length;
  const arrivals = countNoun(first.filter(({ verb }) => verb === 'arrives').length, 'arrival');
  const refusals = countNoun(decisions.length - starts, 'rejection');
  const summary = `Until ${first.at(-1)!.now} ms: ${arrivals}, ${countNoun(starts, 'start')}, ${refusals}.`;
  return [summary, ...last.map(tellCall)];
}

function tellCall({ now, request, verb, answer }: Call): string {
  const event = `At ${now} ms, request ${request.id} from ${request.flow} ${verb}.`;
  if (!isDecisions(answer)) return event;
  if (answer.length === 0)
    return `${event} ${verb === 'arrives' ? 'It waits' : 'You start nothing'}.`;
  return `${event} You ${listNames(answer.map((it) => `${it.do} ${it.id}`))}.`;
}
