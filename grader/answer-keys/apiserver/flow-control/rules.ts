// Checks the learner's flow control against the numbered rules in the exercise's brief.md. A seat
// is a slot for one running request, a flow is one client's requests, and flows belong to priority
// levels, which divide the seats by their shares. A quiet client sends only occasionally, and a
// busy one always has requests waiting.
import type { FlowDecision, FlowLimits, FlowRequest, PriorityLevel } from 'course/kit';
import { formatList, pluralize } from '../../../../text/words.ts';
import { formatResult, type Phase, type Sender } from './load.ts';

/** An assertion failure with only a message, and no expected or actual value. */
export class RuleViolation extends Error {
  override readonly name = 'AssertionError';

  constructor(rule: number, message: string, options?: ErrorOptions) {
    super(`Rule ${rule}: ${message}`, options);
  }
}

interface Level extends PriorityLevel {
  waiting: number;
  running: number;
  /** The number of waiting requests per flow. */
  readonly flows: Map<string, number>;
}

interface Request {
  readonly id: number;
  readonly flow: string;
  readonly level: Level;
  readonly sender: Sender;
  readonly arrivedAt: number;
  outcome?: 'started' | 'refused';
}

/** Counts the requests that start while a quiet client's request is waiting. */
interface Overtakers {
  readonly isAloneInLevel: boolean;
  readonly startsByFlow: Map<string, number>;
  total: number;
}

const maxOvertakesPerFlow = 20;

/**
 * Mirrors the waiting and running requests from the results of `arrive` and `finish`. Limits are
 * checked after each call, and fairness after each phase of the traffic. Throws RuleViolation at
 * the first broken rule.
 */
export class RuleChecker {
  readonly #seats: number;
  readonly #levels: Level[];
  readonly #requests = new Map<number, Request>();
  readonly #quiet = new Map<Request, Overtakers>();
  /** Requests started in this phase, by sender name. Busy senders have distinct names. */
  readonly #starts = new Map<string, number>();
  /** Like `#starts`, but also counts the starts after the phase's senders have stopped. */
  readonly #served = new Map<string, number>();
  #phase: Phase | undefined;
  /** A sentence about the previous phase, whose calls rarely fit on the screen. */
  #history = '';
  #running = 0;
  /**
   * Whether a flow ran out of waiting requests in this phase, and so wasn't busy the whole time.
   */
  #hasFlowPaused = false;

  constructor({ seats, levels }: FlowLimits) {
    this.#seats = seats;
    this.#levels = levels.map((it) => ({ ...it, waiting: 0, running: 0, flows: new Map() }));
  }

  /** Checks the fairness of the phase that just ended, and starts the next one. */
  startPhase(phase: Phase | undefined): void {
    if (this.#phase?.busy === 'flows' && !this.#hasFlowPaused)
      this.#checkBusyFlows(this.#phase.senders);
    if (this.#phase?.busy === 'levels') this.#checkBusyLevels(this.#phase.senders);
    if (phase) {
      this.#history = describeHistory(this.#served, phase);
      this.#served.clear();
    }
    this.#starts.clear();
    this.#hasFlowPaused = false;
    this.#phase = phase;
  }

  arrive({ id, level: name, flow }: FlowRequest, now: number, result: unknown): void {
    const level = this.#levels.find((it) => it.name === name)!;
    const sender = this.#phase!.senders.find(
      (it) => it.level === name && flow === (it.hasFlowPerRequest ? `${it.flow}-${id}` : it.flow),
    )!;
    const request = { id, flow, level, sender, arrivedAt: now };
    const isAloneInLevel = level.waiting + level.running === 0;
    if (sender.pause)
      this.#quiet.set(request, { isAloneInLevel, startsByFlow: new Map(), total: 0 });
    this.#requests.set(id, request);
    countWaiting(request, 1);
    this.#checkResult(result, now);
    checkQueueLimits(request);
  }

  finish(id: number, now: number, result: unknown): void {
    this.#requests.get(id)!.level.running--;
    this.#running--;
    const decided = this.#checkResult(result, now);
    this.#hasFlowPaused ||= decided.some(({ level, flow }) => !level.flows.has(flow));
  }

  #checkResult(result: unknown, now: number): Request[] {
    if (!isDecisions(result))
      throw new RuleViolation(
        3,
        `You returned ${formatResult(result)}. Return an array of decisions, each with an id and do: 'start' or 'refuse'. The array can be empty.`,
      );
    const decided = result.map((decision) => this.#apply(decision));
    if (this.#running > this.#seats)
      throw new RuleViolation(
        1,
        `${this.#running} requests are running, but the apiserver only has ${pluralize(this.#seats, 'seat')}.`,
      );
    for (const request of decided)
      if (request.outcome === 'refused') this.#checkRejection(request);
      else this.#checkOvertaking(request, now);
    if (this.#running < this.#seats && this.#levels.some((level) => level.waiting > 0)) {
      const stillWaiting = [...this.#requests.values()].find((request) => !request.outcome)!;
      throw new RuleViolation(
        2,
        `A seat is free, but ${formatRequest(stillWaiting)} is still waiting.`,
      );
    }
    return decided;
  }

  #apply(decision: FlowDecision): Request {
    const request = this.#requests.get(decision.id);
    if (!request)
      throw new RuleViolation(
        3,
        `You returned a decision for request ${decision.id}, which hasn't arrived.`,
      );
    if (request.outcome)
      throw new RuleViolation(
        3,
        `You tried to ${decision.do} ${formatRequest(request)}, but you had already ${request.outcome} it.`,
      );
    request.outcome = decision.do === 'start' ? 'started' : 'refused';
    countWaiting(request, -1);
    this.#quiet.delete(request);
    if (decision.do === 'refuse') checkRejectionResponse(decision);
    else {
      this.#running++;
      request.level.running++;
      increment(this.#starts, request.sender.flow, 1);
      increment(this.#served, request.sender.flow, 1);
    }
    return request;
  }

  #checkRejection(request: Request): void {
    const { level, flow } = request;
    const waitingInFlow = level.flows.get(flow) ?? 0;
    const prefix = `You rejected ${formatRequest(request)}`;
    if (this.#running < this.#seats) throw new RuleViolation(5, `${prefix}, but a seat is free.`);
    if (waitingInFlow < level.maxWaitingPerFlow && level.waiting < level.maxWaiting)
      throw new RuleViolation(
        5,
        `${prefix}, but it could have waited. Without it, its level has ${level.waiting} of ${level.maxWaiting} requests waiting, and its flow has ${waitingInFlow} of ${level.maxWaitingPerFlow}.`,
      );
    const flood = waitingInFlow === 0 && [...level.flows].find(([, count]) => count > 1);
    if (flood)
      throw new RuleViolation(
        7,
        `${prefix}, that flow's only waiting request. ${flood[0]} has ${flood[1]} waiting, so it should lose one instead.`,
      );
  }

  #checkOvertaking(started: Request, now: number): void {
    for (const [quiet, overtakers] of this.#quiet) {
      const { level } = quiet;
      const describeWait = () =>
        `The quiet ${formatRequest(quiet)} arrived at ${quiet.arrivedAt} ms, and is still waiting ${now - quiet.arrivedAt} ms later.`;
      if (
        started.level === level &&
        increment(overtakers.startsByFlow, started.flow, 1) > maxOvertakesPerFlow
      )
        throw new RuleViolation(
          8,
          `${describeWait()} Meanwhile, you've started ${maxOvertakesPerFlow + 1} requests from ${started.flow}. The limit is ${maxOvertakesPerFlow}.${this.#history}`,
        );
      const allShares = sum(this.#levels.map((it) => it.shares));
      const maxOvertakes = Math.floor((10 * allShares) / level.shares);
      if (overtakers.isAloneInLevel && ++overtakers.total > maxOvertakes)
        throw new RuleViolation(
          10,
          `${describeWait()} Meanwhile, you've started ${overtakers.total} other requests. Its level, ${level.name}, has ${level.shares} of ${allShares} shares, so the limit is ${maxOvertakes}.${this.#history}`,
        );
    }
  }

  #checkBusyFlows(senders: readonly Sender[]): void {
    const totalStarts = sum([...this.#starts.values()]);
    const minimum = Math.floor(totalStarts / senders.length / 2);
    for (const sender of senders) {
      const actual = this.#starts.get(sender.flow) ?? 0;
      if (actual < minimum)
        throw new RuleViolation(
          9,
          `${sender.flow} was always busy, but only got ${actual} of ${totalStarts} starts. As one of ${senders.length} busy flows, it must get at least ${minimum}.${explainUnthrottled(sender)}${this.#history}`,
        );
    }
  }

  /** Assumes that each busy level has one sender. */
  #checkBusyLevels(senders: readonly Sender[]): void {
    const timeOf = (it: Sender) => (this.#starts.get(it.flow) ?? 0) * Math.max(1, it.durationMs);
    const sharesOf = (it: Sender) => this.#levels.find(({ name }) => name === it.level)!.shares;
    const allShares = sum(senders.map(sharesOf));
    for (const sender of senders) {
      const actual = Math.floor((100 * timeOf(sender)) / sum(senders.map(timeOf)));
      const fairShare = (100 * sharesOf(sender)) / allShares;
      const minimum = Math.floor((fairShare * 2) / 3);
      if (actual < minimum)
        throw new RuleViolation(
          11,
          `Level ${sender.level} was always busy, but only got ${actual}% of the seat time. It has ${sharesOf(sender)} of the busy levels' ${allShares} shares, so its portion is ${Math.round(fairShare)}%, and it must get at least ${minimum}%.${explainUnthrottled(sender)}${this.#history}`,
        );
    }
  }
}

/** Checks that a value is a valid return value of `arrive` or `finish`. */
export function isDecisions(result: unknown): result is FlowDecision[] {
  return (
    Array.isArray(result) &&
    result.every((it) => typeof it?.id === 'number' && (it.do === 'start' || it.do === 'refuse'))
  );
}

function describeHistory(served: ReadonlyMap<string, number>, next: Phase): string {
  if (served.size === 0) return '';
  const starts = [...served].map(([flow, count]) => `${pluralize(count, 'request')} from ${flow}`);
  const newcomers = next.senders
    .filter(({ flow }) => !served.has(flow))
    .map(({ flow, level }) => `${flow} (${level})`);
  const when = newcomers.length > 0 ? `Before ${formatList(newcomers)} joined in` : 'Earlier';
  const pause = next.afterIdleMs ? `, and then ${next.afterIdleMs / 60_000} minutes passed` : '';
  return ` ${when}, you started ${formatList(starts)}${pause}. The rule holds regardless of history: being idle saves up no turns, and using spare seats costs none.`;
}

function explainUnthrottled({ flow, isUnthrottled }: Sender): string {
  return isUnthrottled
    ? ` ${flow} sends faster than it's served. Check whether an arrival or a rejection delays its next turn.`
    : '';
}

function checkQueueLimits({ level, flow }: Request): void {
  const waitingInFlow = level.flows.get(flow) ?? 0;
  if (level.waiting > level.maxWaiting)
    throw new RuleViolation(
      4,
      `Level ${level.name} has ${pluralize(level.waiting, 'waiting request')}, but maxWaiting is ${level.maxWaiting}.`,
    );
  if (waitingInFlow > level.maxWaitingPerFlow)
    throw new RuleViolation(
      4,
      `${flow} has ${pluralize(waitingInFlow, 'waiting request')}, but maxWaitingPerFlow is ${level.maxWaitingPerFlow}.`,
    );
}

function checkRejectionResponse({ id, code, headers }: FlowDecision & { do: 'refuse' }): void {
  const prefix = `The rejection of request ${id} has`;
  if (code !== 429)
    throw new RuleViolation(6, `${prefix} the code ${formatResult(code)}, but it must be 429.`);
  const seconds = headers?.['Retry-After'];
  if (typeof seconds !== 'string' || !/^[1-9]\d*$/.test(seconds))
    throw new RuleViolation(
      6,
      `${prefix} the headers ${formatResult(headers)}. It needs Retry-After, a whole number of seconds as a string, at least "1".`,
    );
}

function countWaiting({ level, flow }: Request, change: number): void {
  level.waiting += change;
  if (increment(level.flows, flow, change) === 0) level.flows.delete(flow);
}

function increment(counts: Map<string, number>, key: string, change: number): number {
  const count = (counts.get(key) ?? 0) + change;
  counts.set(key, count);
  return count;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((a, b) => a + b, 0);
}

function formatRequest({ id, flow }: Request): string {
  return `request ${id} from ${flow}`;
}
