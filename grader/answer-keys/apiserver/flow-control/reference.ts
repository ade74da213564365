import type { FlowDecision, FlowLimits, FlowRequest, PriorityLevel } from 'course/kit';

interface Level extends PriorityLevel {
  /** Each flow's waiting requests, oldest first. The first flow goes next. No queue is ever empty. */
  readonly queues: Map<string, number[]>;
  waiting: number;
  running: number;
  /** Seat time per share, in milliseconds. The waiting level that has used the least goes next. */
  used: number;
}

/** Decides which requests run, wait or get rejected. Levels share the seat time, and their flows take turns. */
export class FlowControl {
  readonly #seats: number;
  readonly #levels: Level[];
  readonly #running = new Map<number, Level>();
  #lastNow = 0;

  constructor({ seats, levels }: FlowLimits) {
    this.#seats = seats;
    this.#levels = levels.map((it) => ({
      ...it,
      queues: new Map(),
      waiting: 0,
      running: 0,
      used: 0,
    }));
  }

  /** Called when a request arrives. `now` is in milliseconds. Returns decisions about this request or waiting ones. */
  arrive({ id, level: name, flow }: FlowRequest, now: number): FlowDecision[] {
    this.#countSeatTime(now);
    const level = this.#levels.find((each) => each.name === name)!;
    if (this.#running.size < this.#seats) return [this.#start(id, level)];
    const queue = level.queues.get(flow) ?? [];
    if (queue.length >= level.maxWaitingPerFlow) return [reject(id)];
    queue.push(id);
    level.queues.set(flow, queue);
    level.waiting++;
    return level.waiting > level.maxWaiting ? [reject(takeFromLongest(level))] : [];
  }

  /** Called when a request you started finishes, freeing its seat. Returns decisions about waiting requests. */
  finish(id: number, now: number): FlowDecision[] {
    this.#countSeatTime(now);
    this.#running.get(id)!.running--;
    this.#running.delete(id);
    const level = this.#nextLevel();
    return level ? [this.#start(takeInTurn(level), level)] : [];
  }

  #nextLevel(): Level | undefined {
    return this.#levels.filter((level) => level.waiting > 0).sort((a, b) => a.used - b.used)[0];
  }

  #countSeatTime(now: number): void {
    for (const level of this.#levels) charge(level, level.running * (now - this.#lastNow));
    this.#lastNow = now;
    // Only the lead over the next level matters, so an idle level saves up nothing and history resets when nothing is waiting.
    const minUsed = this.#nextLevel()?.used ?? Number.POSITIVE_INFINITY;
    for (const level of this.#levels) level.used = Math.max(0, level.used - minUsed);
  }

  #start(id: number, level: Level): FlowDecision {
    this.#running.set(id, level);
    level.running++;
    // Even a request that takes no time has to cost something.
    charge(level, 1);
    return { id, do: 'start' };
  }
}

function charge(level: Level, ms: number): void {
  level.used += ms / level.shares;
}

/** Removes the first flow's oldest request and moves that flow to the back. */
function takeInTurn(level: Level): number {
  const [flow, queue] = level.queues.entries().next().value!;
  level.queues.delete(flow);
  if (queue.length > 1) level.queues.set(flow, queue);
  level.waiting--;
  return queue.shift()!;
}

/** Removes the newest request from the flow with the longest queue. */
function takeFromLongest(level: Level): number {
  const [flow, queue] = [...level.queues].reduce((a, b) => (b[1].length >= a[1].length ? b : a));
  if (queue.length === 1) level.queues.delete(flow);
  level.waiting--;
  return queue.pop()!;
}

function reject(id: number): FlowDecision {
  return { id, do: 'refuse', code: 429, headers: { 'Retry-After': '1' } };
}
