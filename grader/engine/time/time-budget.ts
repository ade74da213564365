/** One measurement of a running grading. */
export interface TimeSample {
  /** Wall-clock time since the previous sample. */
  readonly elapsedMs: number;
  /** The number of the current test. */
  readonly test: number;
  /** True while the suite is waiting for the learner's code. */
  readonly waiting: boolean;
  /** CPU time that the learner's processes used since the previous sample. */
  readonly cpuMs: number;
  /** True if neither those processes nor the suite thread are runnable. */
  readonly asleep: boolean;
}

/** Time limits in milliseconds. */
export interface TimeLimits {
  readonly test: number;
  /**
   * On a loaded machine, a test may take this many times its limit in wall-clock time. Defaults to
   * 10.
   */
  readonly wallClockFactor?: number | undefined;
}

/**
 * The limit that was exceeded: the learner's time for one `test`, or wall-clock time because the
 * learner's code got too little CPU (`starved`) or the suite itself hangs (`stuck`).
 */
export type TimeoutKind = 'test' | 'starved' | 'stuck';

export const sampleIntervalMs = 100;
const defaultWallClockFactor = 10;
/**
 * A longer gap between samples means that the machine was suspended, and the learner's code with
 * it.
 */
const maxSampleGapMs = 1000;

/**
 * Charges time to the learner's code. Only time spent computing or sleeping counts, not time spent
 * waiting for a busy CPU, so a file gets the same verdict under any load.
 */
export class TimeBudget {
  /** The time charged in all tests so far. */
  usedMs = 0;
  private test = -1;
  private testMs = 0;
  private wallClockMs = 0;

  constructor(private readonly limits: TimeLimits) {}

  /** Records a sample and returns the limit that has been exceeded, if any. */
  record(rawSample: TimeSample): TimeoutKind | null {
    const sample = { ...rawSample, elapsedMs: Math.min(rawSample.elapsedMs, maxSampleGapMs) };
    if (sample.test !== this.test) this.startTest(sample.test);
    // Time beyond the test's limit isn't charged, because it depends on how quickly we stop the
    // test.
    const charge = Math.min(getChargeMs(sample), this.limits.test - this.testMs);
    this.testMs += charge;
    this.usedMs += charge;
    this.wallClockMs += sample.elapsedMs;
    if (this.testMs >= this.limits.test) return 'test';
    const { test, wallClockFactor = defaultWallClockFactor } = this.limits;
    if (this.wallClockMs < test * wallClockFactor) return null;
    return sample.waiting ? 'starved' : 'stuck';
  }

  private startTest(test: number): void {
    this.test = test;
    this.testMs = 0;
    this.wallClockMs = 0;
  }
}

/**
 * A sample only shows one instant. If it is late, the code may be asleep just because the grader
 * was stalled, so sleep counts for at most one interval.
 */
function getChargeMs({ elapsedMs, waiting, cpuMs, asleep }: TimeSample): number {
  return Math.max(cpuMs, waiting && asleep ? Math.min(elapsedMs, sampleIntervalMs) : 0);
}
