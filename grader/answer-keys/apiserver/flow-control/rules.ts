// The rules of the brief, judged after each call.
import type { FlowDecision, FlowLimits, FlowRequest, PriorityLevel } from 'course/kit';
import { countNoun } from '../../../../text/words.ts';
import { formatAnswer, type Phase, type Sender } from './load.ts';

/** A failed assertion without values to compare: its sentence says all. */
export class BrokenRule extends Error {
  override readonly name = 'AssertionError';

  constructor(rule: number, sentence: string, options?: ErrorOptions) {
    super(`Rule ${rule}: ${sentence}`, options);
  }
}

interface Level extends PriorityLevel {
  waiting: number;
  running: number;
  /** How many requests of each flow wait. */
  readonly flows: Map<string, number>;
}

interface Request {
  readonly id: number;
  readonly flow: string;
  readonly level: Level;
  readonly sender: Sender;
  readonly arrivedAt: number;
  fate?: 'started' | 'refused';
}

/** What has started while the request of a quiet client waits. */
interface Overtakers {
  readonly isAloneInLevel: boolean;
  readonly ofItsLevel: Map<string, number>;
  all: number;
}

const mostOfOneFlow = 20;

/** Follows the calls of one load and their answers. Throws BrokenRule at the first that breaks a rule. */
export class Judge {
  readonly #seats: number;
  readonly #levels: Level[];
  readonly #requests = new Map<number, Request>();
  readonly #quiet = new Map<Request, Overtakers>();
  /** In this phase, by the name of the sender. Busy senders have different names. */
  readonly #starts = new Map<string, number>();
  #phase: Phase | undefined;
  #running = 0;
  /** Has a flow run out of waiting requests in this phase? Then it was not busy all the time. */
  #hasFlowPaused = false;

  constructor({ seats, levels }: FlowLimits) {
    this.#seats = seats;
    this.#levels = levels.map((it) => ({ ...it, waiting: 0, running: 0, flows: new Map() }));
  }

  /** Judges the phase that ends, and begins the next. */
  begin(phase: Phase | undefined): void {
    if (this.#phase?.busy === 'flows' && !this.#hasFlowPaused)
      this.#judgeBusyFlows(this.#phase.senders);
    if (this.#phase?.busy === 'levels') this.#judgeBusyLevels(this.#phase.senders);
    this.#starts.clear();
    this.#hasFlowPaused = false;
    this.#phase = phase;
  }

  arrive({ id, level: name, flow }: FlowRequest, now: number, answer: unknown): void {
    const level = this.#levels.find((it) => it.name === name)!;
    const sender = this.#phase!.senders.find(
      (it) => it.level === name && flow === (it.hasManyNames ? `${it.flow}-${id}` : it.flow),
    )!;
    const request = { id, flow, level, sender, arrivedAt: now };
    const isAloneInLevel = level.waiting + level.running === 0;
    if (sender.pause) this.#quiet.set(request, { isAloneInLevel, ofItsLevel: new Map(), all: 0 });
    this.#requests.set(id, request);
    countWaiting(request, 1);
    this.#judgeAnswer(answer, now);
    judgeLimits(request);
  }

  finish(id: number, now: number, answer: unknown): void {
    this.#requests.get(id)!.level.running--;
    this.#running--;
    const decided = this.#judgeAnswer(answer, now);
    this.#hasFlowPaused ||= decided.some(({ level, flow }) => !level.flows.has(flow));
  }

  #judgeAnswer(answer: unknown, now: number): Request[] {
    if (!isDecisions(answer))
      throw new BrokenRule(
        3,
        `You returned ${formatAnswer(answer)}. Return an array of decisions, each with an id and do: 'start' or 'refuse'. The array can be empty.`,
      );
    const decided = answer.map((decision) => this.#apply(decision));
    if (this.#running > this.#seats)
      throw new BrokenRule(
        1,
        `${this.#running} requests are running, but the apiserver only has ${countNoun(this.#seats, 'seat')}.`,
      );
    for (const request of decided)
      if (request.fate === 'refused') this.#judgeRefusal(request);
      else this.#judgeOvertaking(request, now);
    if (this.#running < this.#seats && this.#levels.some((level) => level.waiting > 0)) {
      const left = [...this.#requests.values()].find((request) => !request.fate)!;
      throw new BrokenRule(2, `A seat is free, but ${nameOf(left)} is still waiting.`);
    }
    return decided;
  }

  #apply(decision: FlowDecision): Request {
    const request = this.#requests.get(decision.id);
    if (!request)
      throw new BrokenRule(
        3,
        `You returned a decision for request ${decision.id}, which hasn't arrived.`,
      );
    if (request.fate)
      throw new BrokenRule(
        3,
        `You tried to ${decision.do} ${nameOf(request)}, but you had already ${request.fate} it.`,
      );
    request.fate = decision.do === 'start' ? 'started' : 'refused';
    countWaiting(request, -1);
    this.#quiet.delete(request);
    if (decision.do === 'refuse') judgeHttp(decision);
    else {
      this.#running++;
      request.level.running++;
      add(this.#starts, request.sender.flow, 1);
    }
    return request;
  }

  #judgeRefusal(request: Request): void {
    const { level, flow } = request;
    const ofFlow = level.flows.get(flow) ?? 0;
    const refusal = `You rejected ${nameOf(request)}`;
    if (this.#running < this.#seats) throw new BrokenRule(5, `${refusal}, but a seat is free.`);
    if (ofFlow < level.maxWaitingPerFlow && level.waiting < level.maxWaiting)
      throw new BrokenRule(
        5,
        `${refusal}, but it could have waited. Without it, its level has ${level.waiting} of ${level.maxWaiting} requests waiting, and its flow has ${ofFlow} of ${level.maxWaitingPerFlow}.`,
      );
    const flood = ofFlow === 0 && [...level.flows].find(([, count]) => count > 1);
    if (flood)
      throw new BrokenRule(
        7,
        `${refusal}, that flow's only waiting request. ${flood[0]} has ${flood[1]} waiting, so it should lose one instead.`,
      );
  }

  #judgeOvertaking(started: Request, now: number): void {
    for (const [quiet, seen] of this.#quiet) {
      const { level } = quiet;
      const wait = () =>
        `The quiet ${nameOf(quiet)} is still waiting after ${now - quiet.arrivedAt} ms.`;
      if (started.level === level && add(seen.ofItsLevel, started.flow, 1) > mostOfOneFlow)
        throw new BrokenRule(
          8,
          `${wait()} Since it arrived, you've started ${mostOfOneFlow + 1} requests from ${started.flow}. The limit is ${mostOfOneFlow}.`,
        );
      const allShares = sum(this.#levels.map((it) => it.shares));
      const most = Math.floor((10 * allShares) / level.shares);
      if (seen.isAloneInLevel && ++seen.all > most)
        throw new BrokenRule(
          10,
          `${wait()} Since it arrived, you've started ${seen.all} other requests. Its level, ${level.name}, has ${level.shares} of ${allShares} shares, so the limit is ${most}.`,
        );
    }
  }

  #judgeBusyFlows(senders: readonly Sender[]): void {
    const all = sum([...this.#starts.values()]);
    const least = Math.floor(all / senders.length / 2);
    for (const sender of senders) {
      const got = this.#starts.get(sender.flow) ?? 0;
      if (got < least)
        throw new BrokenRule(
          9,
          `${sender.flow} was always busy, but only got ${got} of ${all} starts. As one of ${senders.length} busy flows, it must get at least ${least}.${explainUnthrottled(sender)}`,
        );
    }
  }

  /** Each busy level has one sender. */
  #judgeBusyLevels(senders: readonly Sender[]): void {
    const timeOf = (it: Sender) => (this.#starts.get(it.flow) ?? 0) * Math.max(1, it.takesMs);
    const sharesOf = (it: Sender) => this.#levels.find(({ name }) => name === it.level)!.shares;
    const allShares = sum(senders.map(sharesOf));
    for (const sender of senders) {
      const got = Math.floor((100 * timeOf(sender)) / sum(senders.map(timeOf)));
      const part = (100 * sharesOf(sender)) / allShares;
      const least = Math.floor((part * 2) / 3);
      if (got < least)
        throw new BrokenRule(
          11,
          `Level ${sender.level} was always busy, but only got ${got}% of the seat time. It has ${sharesOf(sender)} of the busy levels' ${allShares} shares, so its portion is ${Math.round(part)}%, and it must get at least ${least}%.${explainUnthrottled(sender)}`,
        );
    }
  }
}

/** Is it what `arrive` and `finish` must return? */
export function isDecisions(answer: unknown): answer is FlowDecision[] {
  return (
    Array.isArray(answer) &&
    answer.every((it) => typeof it?.id === 'number' && (it.do === 'start' || it.do === 'refuse'))
  );
}

function explainUnthrottled({ flow, isUnthrottled }: Sender): string {
  return isUnthrottled
    ? ` ${flow} sends faster than it's served. Check whether an arrival or a rejection delays its next turn.`
    : '';
}

function judgeLimits({ level, flow }: Request): void {
  const ofFlow = level.flows.get(flow) ?? 0;
  if (level.waiting > level.maxWaiting)
    throw new BrokenRule(
      4,
      `Level ${level.name} has ${countNoun(level.waiting, 'waiting request')}, but maxWaiting is ${level.maxWaiting}.`,
    );
  if (ofFlow > level.maxWaitingPerFlow)
    throw new BrokenRule(
      4,
      `${flow} has ${countNoun(ofFlow, 'waiting request')}, but maxWaitingPerFlow is ${level.maxWaitingPerFlow}.`,
    );
}

function judgeHttp({ id, code, headers }: FlowDecision & { do: 'refuse' }): void {
  const refusal = `The rejection of request ${id} has`;
  if (code !== 429)
    throw new BrokenRule(6, `${refusal} the code ${formatAnswer(code)}, but it must be 429.`);
  const seconds = headers?.['Retry-After'];
  if (typeof seconds !== 'string' || !/^[1-9]\d*$/.test(seconds))
    throw new BrokenRule(
      6,
      `${refusal} the headers ${formatAnswer(headers)}. It needs Retry-After, a whole number of seconds as a string, at least "1".`,
    );
}

function countWaiting({ level, flow }: Request, change: number): void {
  level.waiting += change;
  if (add(level.flows, flow, change) === 0) level.flows.delete(flow);
}

function add(counts: Map<string, number>, key: string, change: number): number {
  const count = (counts.get(key) ?? 0) + change;
  counts.set(key, count);
  return count;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((a, b) => a + b, 0);
}

function nameOf({ id, flow }: Request): string {
  return `request ${id} from ${flow}`;
}
