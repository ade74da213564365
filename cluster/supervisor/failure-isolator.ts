import { BackOffs } from '../kubernetes/live/back-offs.ts';
import { clusterNow } from './steady-clock.ts';

/** How long work runs one item at a time after the core crashes. */
const isolateAfterCrashMs = 60_000;
// An exchange that uses more CPU time than the first value switches to one item at a time for the
// second, so that each item gets the full timeout.
const slowExchangeMs = 1000;
const isolateAfterSlowMs = 10_000;

/** The work in progress when the core crashed. */
export interface Attempt {
  readonly requests: readonly string[];
  readonly turns: readonly string[];
}

/**
 * Finds out what crashed the core. After a crash or a slow exchange, work runs one item at a time
 * for a while. Another crash then identifies the culprit: a request, or a component, which is
 * backed off.
 */
export class FailureIsolator {
  readonly #clock = { now: clusterNow };
  readonly #backOffs = new BackOffs(this.#clock);
  #isolateUntil = 0;

  get isIsolating(): boolean {
    return this.#clock.now() < this.#isolateUntil;
  }

  /** Records the CPU time of an exchange. */
  recordCpuTime(ms: number): void {
    if (ms > slowExchangeMs) this.#isolateFor(isolateAfterSlowMs);
  }

  /** Returns the components that aren't being backed off. */
  allowed(components: readonly string[]): string[] {
    return components.filter((name) => !this.#backOffs.isWaiting(name));
  }

  waitingUntil(component: string): number | undefined {
    return this.#backOffs.waitingUntil(component);
  }

  /** Records a crash, and returns the culprit if it's now known. */
  recordCrash({ requests, turns }: Attempt): string | undefined {
    const wasIsolating = this.isIsolating;
    this.#isolateFor(isolateAfterCrashMs);
    if (!wasIsolating || requests.length + turns.length !== 1) return undefined;
    for (const component of turns) this.#backOffs.recordFailure(component);
    return requests[0] ?? turns[0];
  }

  #isolateFor(ms: number): void {
    this.#isolateUntil = Math.max(this.#isolateUntil, this.#clock.now() + ms);
  }
}
