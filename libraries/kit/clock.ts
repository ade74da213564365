/**
 * A source of time, passed in wherever it's needed so that nothing reads the real clock. Functions that take `now` don't
 * need one.
 */
export interface Clock {
  /** Returns whole milliseconds since 1970-01-01T00:00:00Z. The value never decreases. */
  now(): number;
}

/** A clock that moves only when you advance it, for use in tests, simulations and replays. */
export interface ManualClock extends Clock {
  /** Advances the clock. `ms` must be a non-negative integer. */
  advance(ms: number): void;
}

/** Creates a clock set to `start`, which defaults to exactly 2025-01-01T00:00:00Z. */
export function manualClock(start = 1735689600000): ManualClock {
  let now = start;
  return {
    now: () => now,
    advance(ms) {
      if (!Number.isSafeInteger(ms) || ms < 0)
        throw new RangeError(
          `a clock can only advance by a non-negative integer number of milliseconds, not by ${ms}`,
        );
      now += ms;
    },
  };
}
