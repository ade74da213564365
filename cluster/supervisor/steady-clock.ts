/** The clocks that a SteadyClock reads, in milliseconds. */
export interface TimeSource {
  /** The host's wall clock, which can be changed. */
  readonly wall: () => number;
  /** A clock that only moves forward. */
  readonly monotonic: () => number;
}

const yearMs = 365 * 24 * 3_600_000;
/** The speed of a clock that's ahead of the wall clock. */
const slewRate = 0.9;

/**
 * A cluster's clock. It follows the host's, but never stops or goes backward: if the host's clock
 * is set back, it runs slightly slower until they agree. Otherwise nothing in the cluster would
 * expire in the meantime.
 */
export class SteadyClock {
  readonly #source: TimeSource;
  #last: number;
  #lastMonotonic: number;

  constructor(source: TimeSource) {
    this.#source = source;
    this.#last = source.wall();
    this.#lastMonotonic = source.monotonic();
  }

  /**
   * Moves forward to a time that the cluster has already reached. A time a year or more ahead is
   * ignored as a mistake.
   */
  advanceTo(time: number): void {
    if (time - this.#last < yearMs) this.#last = Math.max(this.#last, time);
  }

  /** Returns the Unix time in milliseconds. */
  now(): number {
    // Read in this order, or a pause between the two reads would count twice.
    const wall = this.#source.wall();
    const monotonic = this.#source.monotonic();
    this.#last = Math.max(wall, this.#last + (monotonic - this.#lastMonotonic) * slewRate);
    this.#lastMonotonic = monotonic;
    return Math.floor(this.#last);
  }
}

const clock = new SteadyClock({ wall: () => Date.now(), monotonic: () => performance.now() });

/** Makes sure that the cluster's clock isn't behind its last saved write. */
export function resumeClockFrom(lastWrite: number): void {
  clock.advanceTo(lastWrite);
}

/**
 * Returns the time of the cluster in this process. Use it for every timestamp that components
 * compare.
 */
export function clusterNow(): number {
  return clock.now();
}
