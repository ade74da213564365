import type { FlowDecision, FlowRequest, PriorityLevel } from 'course/kit';
import { FlowControl } from '#exercise/apiserver/flow-control';
import { attachCalls, attachTrace, runBeside } from '#suite';
import { formatList, pluralize } from '../../../../text/words.ts';
import { type Load, type Phase, runLoad, type Sender } from './load.ts';
import { isDecisions, RuleChecker } from './rules.ts';

interface Call {
  readonly now: number;
  readonly request: FlowRequest;
  readonly verb: 'arrives' | 'finishes';
  /** Missing if the call threw. */
  result?: unknown;
}

/** The calls made during one phase. `phase` is undefined once the senders have stopped. */
interface PhaseLog {
  readonly phase: Phase | undefined;
  readonly calls: Call[];
}

/**
 * Runs simulated traffic (a load) through the learner's FlowControl, and fails with a description
 * of what happened if it breaks one of the exercise's rules.
 * The load runs twice. The first run is in the sandbox, where thousands of calls are cheap, and
 * records the results. The second replays them here through RuleChecker, which the learner's code
 * can't reach.
 */
export function checkLoad(load: Load): void {
  const { seats, levels, phases } = load;
  const control = new FlowControl({ seats, levels });
  const [recording, rethrow] = runBeside(control, runLoad, control, phases);
  const results = (JSON.parse(recording) as unknown[]).values();
  const checker = new RuleChecker(load);
  const requests = new Map<number, FlowRequest>();
  const logs: PhaseLog[] = [];
  attachCalls(() => describeRun(load, logs, 8));
  attachTrace(() => describeRun(load, logs, 300).map((sentence) => sentence.trim()));

  const replay = (call: Call) => {
    logs.at(-1)!.calls.push(call);
    call.result = results.next().value;
    if (call.result === undefined) rethrow();
    if (call.verb === 'arrives') checker.arrive(call.request, call.now, call.result);
    else checker.finish(call.request.id, call.now, call.result);
    return call.result as FlowDecision[];
  };
  const recorded = {
    arrive(request: FlowRequest, now: number) {
      requests.set(request.id, request);
      return replay({ now, request, verb: 'arrives' });
    },
    finish: (id: number, now: number) =>
      replay({ now, request: requests.get(id)!, verb: 'finishes' }),
  };
  const [, throwViolation] = runLoad(recorded, phases, (phase) => {
    checker.startPhase(phase);
    logs.push({ phase, calls: [] });
  });
  throwViolation();
}

function describeRun(
  { seats, levels }: Load,
  logs: readonly PhaseLog[],
  maxCalls: number,
): string[] {
  const senders = logs.flatMap(({ phase }) => phase?.senders ?? []);
  const used = levels.filter(({ name }) => senders.some(({ level }) => level === name));
  const allShares = levels.reduce((sum, { shares }) => sum + shares, 0);
  return [
    `The apiserver has ${pluralize(seats, 'seat')} and ${pluralize(levels.length, 'level')} with ${allShares} shares.`,
    ...used.map(describeLevel),
    ...logs.flatMap(({ phase, calls }, index) => [
      ...describePhase(phase, index),
      ...describeCalls(calls, maxCalls, index === logs.length - 1).map((it) => `  ${it}`),
    ]),
  ];
}

function describeLevel({ name, shares, maxWaiting, maxWaitingPerFlow }: PriorityLevel): string {
  return `Level ${name} has ${pluralize(shares, 'share')} and room for ${maxWaiting} to wait (${maxWaitingPerFlow} per flow).`;
}

function describePhase(phase: Phase | undefined, index: number): string[] {
  if (!phase) return ['The clients stop sending.'];
  const { afterIdleMs, senders, requestCount } = phase;
  const opening = afterIdleMs ? `${afterIdleMs / 60_000} minutes later:` : 'Then:';
  return [
    ...(index > 0 ? [opening] : []),
    ...senders.map((it) => describeSender(it, requestCount > 0)),
  ];
}

function describeSender(sender: Sender, keepsSending: boolean): string {
  const { flow, level, concurrency, durationMs, pause, isUnthrottled, hasFlowPerRequest } = sender;
  const requests = `${pluralize(concurrency, 'request')} of ${durationMs} ms`;
  const names = hasFlowPerRequest ? ', each as a new flow' : '';
  if (!keepsSending) return `${flow} (${level}) sends ${requests}${names}.`;
  if (isUnthrottled) return `${flow} (${level}) sends ${requests}, and 1 more after every finish.`;
  if (pause) return `${flow} (${level}) is quiet: it sends ${requests} now and then.`;
  return `${flow} (${level}) keeps ${requests} open${names}.`;
}

/**
 * Summarizes a long list of calls. For the last phase, the final calls are listed too, because
 * that's where the rule was broken.
 */
function describeCalls(calls: readonly Call[], maxCalls: number, isLast: boolean): string[] {
  if (calls.length <= maxCalls) return calls.map(describeCall);
  const last = isLast ? calls.slice(-maxCalls / 2) : [];
  const first = calls.slice(0, calls.length - last.length);
  const decisions = first.flatMap(({ result }) => result as FlowDecision[]);
  const starts = decisions.filter((it) => it.do === 'start').length;
  const arrivals = pluralize(first.filter(({ verb }) => verb === 'arrives').length, 'arrival');
  const rejections = pluralize(decisions.length - starts, 'rejection');
  const summary = `Until ${first.at(-1)!.now} ms: ${arrivals}, ${pluralize(starts, 'start')}, ${rejections}.`;
  return [summary, ...last.map(describeCall)];
}

function describeCall({ now, request, verb, result }: Call): string {
  const event = `At ${now} ms, request ${request.id} from ${request.flow} ${verb}.`;
  if (!isDecisions(result)) return event;
  if (result.length === 0)
    return `${event} ${verb === 'arrives' ? 'It waits' : 'You start nothing'}.`;
  return `${event} You ${formatList(result.map((it) => `${it.do} request ${it.id}`))}.`;
}
