import type { FlowDecision, FlowLimits, FlowRequest } from 'course/kit';

/**
 * A simulated client that sends requests to the apiserver. `flow` identifies the client for fair
 * queuing, and `level` is its priority level.
 */
export interface Sender {
  readonly flow: string;
  readonly level: string;
  /** The number of requests that it keeps open (waiting or running). */
  readonly concurrency: number;
  readonly durationMs: number;
  /**
   * Set only for a quiet client: the number of other requests that finish before it sends again.
   */
  readonly pause?: number;
  /** If set, it sends another request whenever any request finishes, however many it has open. */
  readonly isUnthrottled?: true;
  /** If set, each request is its own flow, with the request ID appended to the flow name. */
  readonly hasFlowPerRequest?: true;
}

/** One stage of a load. Its length is measured in requests, because a request may take no time. */
export interface Phase {
  readonly senders: readonly Sender[];
  /** The phase ends after this many requests have finished. With 0, the senders send only once. */
  readonly requestCount: number;
  /** If set, all requests finish and this much time passes before the phase starts. */
  readonly afterIdleMs?: number;
  /** Whether the flows or the levels stay busy during the phase, and so must get a fair share. */
  readonly busy?: 'flows' | 'levels';
}

/**
 * A test scenario: the apiserver's limits and the traffic it receives. After the last phase, up to
 * 40 remaining requests finish.
 */
export interface Load extends FlowLimits {
  readonly phases: readonly Phase[];
}

/** The learner's FlowControl, or a replay of its recorded results. */
export interface FlowController {
  arrive(request: FlowRequest, now: number): FlowDecision[];
  finish(id: number, now: number): FlowDecision[];
}

/**
 * Sends a load to `control` without checking any rules. It repeatedly jumps to the time when the
 * next running request ends, reports that finish, and lets every sender top up its open requests.
 * Returns the results as JSON (unless `onPhase` is set), and a function that rethrows any error
 * that ended the run early. This function is sent to the sandbox as source text, so it can use only
 * its arguments.
 */
export function runLoad(
  control: FlowController,
  phases: readonly Phase[],
  onPhase?: (phase: Phase | undefined) => void,
): [results: string, rethrow: () => void] {
  type FlowStats = { open: number; lastFinish: number };
  type SentRequest = { id: number; stats: FlowStats; durationMs: number; endsAt: number };
  const { isArray } = Array;
  const { stringify } = JSON;
  const results: string[] = [];
  const statsByFlow = new Map<string, FlowStats>();
  const waiting = new Map<number, SentRequest>();
  const running: SentRequest[] = [];
  let [now, lastId, finishedCount] = [0, 0, 0];

  // JSON would drop `undefined` and turn `NaN` into null, so both become marked strings.
  // `formatResult` removes the marker.
  const markSpecialValues = (_key: string, value: unknown) =>
    value === undefined || Number.isNaN(value) ? `\0${value}` : value;
  // Almost every result is empty or a single start, so those skip the much slower `stringify`.
  const serialize = (result: FlowDecision[]) => {
    const count = isArray(result) ? result.length : -1;
    if (count === 0) return '[]';
    const id = count === 1 && result[0]?.do === 'start' && result[0].id;
    if (Number.isInteger(id)) return `[{"id":${id},"do":"start"}]`;
    return stringify(result, markSpecialValues) ?? '"\\u0000a function"';
  };

  const applyDecisions = (decisions: FlowDecision[]) => {
    if (!onPhase) results.push(serialize(decisions));
    if (!isArray(decisions)) return;
    for (const decision of decisions) {
      const sent = waiting.get(decision?.id);
      if (!sent) continue;
      waiting.delete(sent.id);
      sent.endsAt = now + sent.durationMs;
      if (decision.do !== 'start') sent.stats.open--;
      else
        running.splice(running.findLastIndex((other) => other.endsAt <= sent.endsAt) + 1, 0, sent);
    }
  };
  const statsOf = ({ flow, level, pause = 0 }: Sender) => {
    const key = `${level}/${flow}`;
    if (!statsByFlow.has(key)) statsByFlow.set(key, { open: 0, lastFinish: -pause });
    return statsByFlow.get(key)!;
  };
  const send = (sender: Sender, stats: FlowStats) => {
    const {
      flow,
      level,
      concurrency,
      durationMs,
      pause = 0,
      isUnthrottled,
      hasFlowPerRequest,
    } = sender;
    if (finishedCount < stats.lastFinish + pause && running.length > 0) return;
    const count = Math.max(concurrency - stats.open, isUnthrottled ? 1 : 0);
    for (let missing = count; missing > 0; missing--) {
      const id = ++lastId;
      stats.open++;
      waiting.set(id, { id, stats, durationMs, endsAt: 0 });
      applyDecisions(
        control.arrive({ id, level, flow: hasFlowPerRequest ? `${flow}-${id}` : flow }, now),
      );
    }
  };
  const finishNext = () => {
    const { id, stats, endsAt } = running.shift()!;
    now = endsAt;
    stats.open--;
    stats.lastFinish = ++finishedCount;
    applyDecisions(control.finish(id, now));
  };
  const drain = (maxRequests: number) => {
    onPhase?.(undefined);
    for (let remaining = maxRequests; remaining > 0 && running.length > 0; remaining--)
      finishNext();
  };

  try {
    for (const phase of phases) {
      if (phase.afterIdleMs) drain(lastId);
      now += phase.afterIdleMs ?? 0;
      onPhase?.(phase);
      const senderStats = phase.senders.map(statsOf);
      const sendAll = () => {
        for (let i = 0; i < senderStats.length; i++) send(phase.senders[i]!, senderStats[i]!);
      };
      sendAll();
      for (let remaining = phase.requestCount; remaining > 0 && running.length > 0; remaining--) {
        finishNext();
        sendAll();
      }
    }
    drain(40);
    return [`[${results}]`, () => {}];
  } catch (error) {
    const rethrow = () => {
      throw error;
    };
    return [`[${results}]`, rethrow];
  }
}

/** Formats a recorded result, or part of one, as it would appear in code. */
export function formatResult(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatResult).join(', ')}]`;
  if (typeof value === 'string' && value.startsWith('\0')) return value.slice(1);
  if (typeof value !== 'object' || value === null) return String(JSON.stringify(value));
  const fields = Object.entries(value).map(
    ([key, item]) => `${/^\w+$/.test(key) ? key : JSON.stringify(key)}: ${formatResult(item)}`,
  );
  return fields.length > 0 ? `{ ${fields.join(', ')} }` : '{}';
}
