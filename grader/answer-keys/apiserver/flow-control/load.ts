import type { FlowDecision, FlowLimits, FlowRequest } from 'course/kit';

/** A program that sends requests. */
export interface Sender {
  readonly flow: string;
  readonly level: string;
  /** It sends until so many of its requests wait or run. */
  readonly keeps: number;
  readonly takesMs: number;
  /** Only a quiet client has it: so many other requests finish before it sends again. */
  readonly pause?: number;
  /** Does it send one more whenever any request finishes, however many it has open? */
  readonly isUnthrottled?: true;
  /** Is each request a flow of its own, with its id at the end of the name? */
  readonly hasManyNames?: true;
}

/** A part of a load. Its length is counted in requests, because they can take no time. */
export interface Phase {
  readonly senders: readonly Sender[];
  /** The senders go on until so many requests have finished. With 0, they send only once. */
  readonly lasts: number;
  /** Before it, all requests finish, and this time passes. */
  readonly afterIdleMs?: number;
  /** Who is busy in it, and so must get a fair part. */
  readonly busy?: 'flows' | 'levels';
}

/** What a test plays. After the last phase, the requests that are left finish, but at most 40. */
export interface Load extends FlowLimits {
  readonly phases: readonly Phase[];
}

/** The class of the exercise, or what stands in for it. */
export interface Control {
  arrive(request: FlowRequest, now: number): FlowDecision[];
  finish(id: number, now: number): FlowDecision[];
}

/**
 * Plays a load, and judges nothing. Gives the answers as JSON, unless `onPhase` follows the play, and a function that throws what ended the play early.
 * It runs beside the learner's code, so it can use only its arguments.
 */
export function play(
  control: Control,
  phases: readonly Phase[],
  onPhase?: (phase: Phase | undefined) => void,
): [answers: string, rethrow: () => void] {
  type Tally = { open: number; lastEnd: number };
  type Sent = { id: number; tally: Tally; takesMs: number; endsAt: number };
  const { isArray } = Array;
  const { stringify } = JSON;
  const answers: string[] = [];
  const tallies = new Map<string, Tally>();
  const waiting = new Map<number, Sent>();
  const running: Sent[] = [];
  let [now, lastId, ends] = [0, 0, 0];

  // JSON would drop `undefined` and turn `NaN` into null. `formatAnswer` removes the marker again.
  const keepValue = (_key: string, value: unknown) =>
    value === undefined || Number.isNaN(value) ? `\0${value}` : value;
  // Nearly every answer is empty or a single start, and this is much faster for those.
  const record = (answer: FlowDecision[]) => {
    const count = isArray(answer) ? answer.length : -1;
    if (count === 0) return '[]';
    const id = count === 1 && answer[0]?.do === 'start' && answer[0].id;
    if (Number.isInteger(id)) return `[{"id":${id},"do":"start"}]`;
    return stringify(answer, keepValue) ?? '"\\u0000a function"';
  };

  const obey = (decisions: FlowDecision[]) => {
    if (!onPhase) answers.push(record(decisions));
    if (!isArray(decisions)) return;
    for (const decision of decisions) {
      const sent = waiting.get(decision?.id);
      if (!sent) continue;
      waiting.delete(sent.id);
      sent.endsAt = now + sent.takesMs;
      if (decision.do !== 'start') sent.tally.open--;
      else running.splice(running.findLastIndex((it) => it.endsAt <= sent.endsAt) + 1, 0, sent);
    }
  };
  const tallyOf = ({ flow, level, pause = 0 }: Sender) => {
    const key = `${level}/${flow}`;
    if (!tallies.has(key)) tallies.set(key, { open: 0, lastEnd: -pause });
    return tallies.get(key)!;
  };
  const send = (sender: Sender, tally: Tally) => {
    const { flow, level, keeps, takesMs, pause = 0, isUnthrottled, hasManyNames } = sender;
    if (ends < tally.lastEnd + pause && running.length > 0) return;
    const count = Math.max(keeps - tally.open, isUnthrottled ? 1 : 0);
    for (let missing = count; missing > 0; missing--) {
      const id = ++lastId;
      tally.open++;
      waiting.set(id, { id, tally, takesMs, endsAt: 0 });
      obey(control.arrive({ id, level, flow: hasManyNames ? `${flow}-${id}` : flow }, now));
    }
  };
  const finishNext = () => {
    const { id, tally, endsAt } = running.shift()!;
    now = endsAt;
    tally.open--;
    tally.lastEnd = ++ends;
    obey(control.finish(id, now));
  };
  const drain = (most: number) => {
    onPhase?.(undefined);
    for (let left = most; left > 0 && running.length > 0; left--) finishNext();
  };

  try {
    for (const phase of phases) {
      if (phase.afterIdleMs) drain(lastId);
      now += phase.afterIdleMs ?? 0;
      onPhase?.(phase);
      const own = phase.senders.map(tallyOf);
      const sendAll = () => {
        for (let i = 0; i < own.length; i++) send(phase.senders[i]!, own[i]!);
      };
      sendAll();
      for (let left = phase.lasts; left > 0 && running.length > 0; left--) {
        finishNext();
        sendAll();
      }
    }
    drain(40);
    return [`[${answers}]`, () => {}];
  } catch (error) {
    const rethrow = () => {
      throw error;
    };
    return [`[${answers}]`, rethrow];
  }
}

/** Formats a recorded answer, or a part of it, the way it would appear in code. */
export function formatAnswer(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatAnswer).join(', ')}]`;
  if (typeof value === 'string' && value.startsWith('\0')) return value.slice(1);
  if (typeof value !== 'object' || value === null) return String(JSON.stringify(value));
  const fields = Object.entries(value).map(
    ([key, item]) => `${/^\w+$/.test(key) ? key : JSON.stringify(key)}: ${formatAnswer(item)}`,
  );
  return fields.length > 0 ? `{ ${fields.join(', ')} }` : '{}';
}
