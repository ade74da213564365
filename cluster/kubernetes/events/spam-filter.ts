import type { Clock } from 'course/kit';

const burst = 25;
const refillMs = 5 * 60 * 1000;

interface Bucket {
  tokens: number;
  at: number;
}

/**
 * A token bucket that allows 25 events per object and then one every five minutes, so that a
 * repetitive component can't fill up etcd.
 * Upstream: client-go tools/record/events_cache.go, EventSourceObjectSpamFilter.
 */
export class SpamFilter {
  readonly #clock: Clock;
  readonly #buckets = new Map<string, Bucket>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns true and consumes a token if another event for this object is allowed. */
  accepts(objectId: string): boolean {
    const now = this.#clock.now();
    this.#dropFullBuckets(now);
    const { tokens, at } = this.#buckets.get(objectId) ?? { tokens: burst, at: now };
    const refilled = Math.min(burst, tokens + (now - at) / refillMs);
    const accepted = refilled >= 1;
    this.#buckets.set(objectId, { tokens: accepted ? refilled - 1 : refilled, at: now });
    return accepted;
  }

  /** Drops full buckets, which are equivalent to missing ones. */
  #dropFullBuckets(now: number): void {
    for (const [objectId, { tokens, at }] of this.#buckets) {
      if (tokens + (now - at) / refillMs >= burst) this.#buckets.delete(objectId);
    }
  }
}
