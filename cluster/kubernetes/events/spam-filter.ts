import type { Clock } from 'course/kit';

const burst = 25;
const refillMs = 5 * 60 * 1000;

interface Bucket {
  left: number;
  at: number;
}

/**
 * Lets 25 events about one object through, then one in five minutes: a component that repeats itself must not fill etcd.
 * Upstream: client-go tools/record/events_cache.go, EventSourceObjectSpamFilter.
 */
export class SpamFilter {
  readonly #clock: Clock;
  readonly #buckets = new Map<string, Bucket>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether one more event about this object is let through. Asking counts. */
  accepts(about: string): boolean {
    const now = this.#clock.now();
    this.#forgetFull(now);
    const { left, at } = this.#buckets.get(about) ?? { left: burst, at: now };
    const refilled = Math.min(burst, left + (now - at) / refillMs);
    const accepted = refilled >= 1;
    this.#buckets.set(about, { left: accepted ? refilled - 1 : refilled, at: now });
    return accepted;
  }

  /** A full bucket is as good as none. */
  #forgetFull(now: number): void {
    for (const [about, { left, at }] of this.#buckets)
      if (left + (now - at) / refillMs >= burst) this.#buckets.delete(about);
  }
}
