import { type Clock, queueArguments, type WorkQueue } from 'course/kit';

const baseDelayMs = 5;
const maxDelayMs = 1_000_000;

/**
 * A WorkQueue driven by the given clock. The retry delay starts at 5 ms and doubles with each
 * failure, up to 1000 s.
 * Upstream: client-go util/workqueue.
 */
export class SmallQueue implements WorkQueue {
  readonly #clock: Clock;
  readonly #waiting: string[] = [];
  readonly #processing = new Set<string>();
  /** Keys that were added while they were being processed. */
  readonly #dirty = new Set<string>();
  readonly #delayed = new Map<string, number>();
  readonly #failures = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(key: string): void {
    queueArguments.add(key);
    if (this.#processing.has(key)) this.#dirty.add(key);
    else if (!this.#waiting.includes(key)) this.#waiting.push(key);
  }

  addAfter(key: string, ms: number): void {
    queueArguments.addAfter(key, ms);
    const due = this.#clock.now() + ms;
    if (ms <= 0) this.add(key);
    else this.#delayed.set(key, Math.min(due, this.#delayed.get(key) ?? due));
  }

  addRateLimited(key: string): void {
    queueArguments.addRateLimited(key);
    const failures = this.numRequeues(key);
    this.#failures.set(key, failures + 1);
    this.addAfter(key, Math.min(baseDelayMs * 2 ** failures, maxDelayMs));
  }

  forget(key: string): void {
    this.#failures.delete(key);
  }

  numRequeues(key: string): number {
    return this.#failures.get(key) ?? 0;
  }

  get(): string | undefined {
    this.#enqueueDueKeys();
    const key = this.#waiting.shift();
    if (key !== undefined) this.#processing.add(key);
    return key;
  }

  done(key: string): void {
    queueArguments.done(key);
    this.#processing.delete(key);
    if (this.#dirty.delete(key)) this.add(key);
  }

  length(): number {
    this.#enqueueDueKeys();
    return this.#waiting.length;
  }

  /** Returns the milliseconds until the next delayed key is due, or undefined if there is none. */
  nextDueInMs(): number | undefined {
    this.#enqueueDueKeys();
    if (this.#delayed.size === 0) return undefined;
    return Math.min(...this.#delayed.values()) - this.#clock.now();
  }

  #enqueueDueKeys(): void {
    const now = this.#clock.now();
    const due = [...this.#delayed].filter(([, at]) => at <= now).sort(([, a], [, b]) => a - b);
    for (const [key] of due) {
      this.#delayed.delete(key);
      this.add(key);
    }
  }
}
