import type { Clock } from 'course/kit';

const minDelayMs = 1000;
const maxDelayMs = 60_000;
/** The delay resets after this long without a failure. */
const resetAfterMs = 300_000;

interface BackOff {
  readonly until: number;
  readonly ms: number;
}

/**
 * Delays the next turn of components that have failed. The delay starts at one second and doubles
 * up to a minute.
 */
export class BackOffs {
  readonly #clock: Clock;
  readonly #byComponent = new Map<string, BackOff>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  recordFailure(component: string): void {
    const now = this.#clock.now();
    const previous = this.#byComponent.get(component);
    const shouldReset = !previous || now - previous.until > resetAfterMs;
    const ms = shouldReset ? minDelayMs : Math.min(2 * previous.ms, maxDelayMs);
    this.#byComponent.set(component, { until: now + ms, ms });
  }

  isWaiting(component: string): boolean {
    return this.waitingUntil(component) !== undefined;
  }

  /** Returns when the back-off ends, in epoch milliseconds, or undefined if there is none. */
  waitingUntil(component: string): number | undefined {
    const until = this.#byComponent.get(component)?.until ?? 0;
    return until > this.#clock.now() ? until : undefined;
  }
}
