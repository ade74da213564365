import { BackOffs } from '../kubernetes/live/back-offs.ts';
import { clusterNow } from './steady-clock.ts';

/** So long after a loss everything is done one by one. */
const carefulMs = 60_000;
/** The same after an exchange that has kept the processor busy for longer than this, so that each has time enough. */
const [longMs, carefulWithLongMs] = [1000, 10_000];

/** What was done when the core was lost. */
export interface Attempt {
  readonly requests: readonly string[];
  readonly turns: readonly string[];
}

/**
 * Finds out on what a core was lost. After a loss, or much work, everything is done one by one for a while. A loss then names who
 * is to blame: a component, which then has to wait, or a request.
 */
export class Suspects {
  readonly #clock = { now: clusterNow };
  readonly #backOffs = new BackOffs(this.#clock);
  #carefulUntil = 0;

  get isCareful(): boolean {
    return this.#clock.now() < this.#carefulUntil;
  }

  /** For how long an exchange has kept the processor busy. */
  noteThought(ms: number): void {
    if (ms > longMs) this.#beCareful(carefulWithLongMs);
  }

  /** Those that may have a turn now. */
  allowed(components: readonly string[]): string[] {
    return components.filter((name) => !this.#backOffs.isWaiting(name));
  }

  waitingUntil(component: string): number | undefined {
    return this.#backOffs.waitingUntil(component);
  }

  /** Who is to blame, if that is known now. */
  noteLoss({ requests, turns }: Attempt): string | undefined {
    const wasCareful = this.isCareful;
    this.#beCareful(carefulMs);
    if (!wasCareful || requests.length + turns.length !== 1) return undefined;
    for (const component of turns) this.#backOffs.recordFailure(component);
    return requests[0] ?? turns[0];
  }

  #beCareful(ms: number): void {
    this.#carefulUntil = Math.max(this.#carefulUntil, this.#clock.now() + ms);
  }
}
