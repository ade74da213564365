import { ApiError } from 'course/kit';

/** A token bucket per key. It allows `burst` writes at once, then one every `refillMs`. */
export class WriteRateLimiter {
  /** The time at which each key's bucket will be full again. Full buckets have no entry. */
  readonly #fullAt = new Map<string, number>();
  readonly #burst: number;
  readonly #refillMs: number;

  constructor(burst: number, refillMs: number) {
    this.#burst = burst;
    this.#refillMs = refillMs;
  }

  /** Takes a token. Throws a 429 ApiError if the bucket is empty. */
  take(key: string, now: number): void {
    for (const [bucketKey, fullAt] of this.#fullAt) {
      if (fullAt <= now) this.#fullAt.delete(bucketKey);
    }
    const fullAt = (this.#fullAt.get(key) ?? now) + this.#refillMs;
    if (fullAt - now > this.#burst * this.#refillMs) {
      const message = 'Request blocked: your scheduler is writing too many events and conditions.';
      throw new ApiError({ code: 429, reason: 'TooManyRequests', message });
    }
    this.#fullAt.set(key, fullAt);
  }
}
