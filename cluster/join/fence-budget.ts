import { ApiError } from 'course/kit';

/** A token bucket for each key: `burst` writes at once, and then one in each `refillMs`. */
export class WriteBudget {
  /** When the bucket of a key is full again. A full bucket has no entry. */
  readonly #fullAt = new Map<string, number>();
  readonly #burst: number;
  readonly #refillMs: number;

  constructor(burst: number, refillMs: number) {
    this.#burst = burst;
    this.#refillMs = refillMs;
  }

  /** Throws ApiError 429. */
  spend(key: string, now: number): void {
    for (const [each, fullAt] of this.#fullAt) if (fullAt <= now) this.#fullAt.delete(each);
    const fullAt = (this.#fullAt.get(key) ?? now) + this.#refillMs;
    if (fullAt - now > this.#burst * this.#refillMs) {
      const message = 'Request blocked: your scheduler is writing too many events and conditions.';
      throw new ApiError({ code: 429, reason: 'TooManyRequests', message });
    }
    this.#fullAt.set(key, fullAt);
  }
}
