import type { Clock } from 'course/kit';

const shortestMs = 1000;
const longestMs = 60_000;
/** Whoever has behaved for so long begins with the shortest wait again. */
const forgivenMs = 300_000;

interface BackOff {
  readonly until: number;
  readonly ms: number;
}

/** Components that have failed wait before their next turn: one second, then twice as long each time, a minute at most. */
export class BackOffs {
  readonly #clock: Clock;
  readonly #all = new Map<string, BackOff>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  fail(component: string): void {
    const now = this.#clock.now();
    const before = this.#all.get(component);
    const isFresh = !before || now - before.until > forgivenMs;
    const ms = isFresh ? shortestMs : Math.min(2 * before.ms, longestMs);
    this.#all.set(component, { until: now + ms, ms });
  }

  waits(component: string): boolean {
    return this.waitingUntil(component) !== undefined;
  }

  /** Milliseconds since 1970; undefined when it does not wait. */
  waitingUntil(component: string): number | undefined {
    const until = this.#all.get(component)?.until ?? 0;
    return until > this.#clock.now() ? until : undefined;
  }
}
