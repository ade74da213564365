/** A container's raw resource usage, as measured by its machine. */
export interface Usage {
  /** Cumulative since the container started. */
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
}

/** A container's resource usage over a time window. */
export interface Consumption {
  /** In cores. */
  readonly cpu: number;
  readonly memoryBytes: number;
  /** In epoch milliseconds. */
  readonly at: number;
  readonly windowMs: number;
}

interface Sample extends Usage {
  readonly at: number;
}

/**
 * The minimum window for CPU, because shorter ones are too noisy. It's below the sampling interval,
 * so that a sample that comes a little early still starts a new window.
 */
const minWindowMs = 10_000;

/** The most recent measurements of one container. */
export class UsageHistory {
  #base: Sample;
  #last: Sample | undefined;

  /** Starts from zero usage at `startedAt`. */
  constructor(startedAt: number) {
    this.#base = { at: startedAt, cpuSeconds: 0, memoryBytes: 0 };
  }

  add(usage: Usage, at: number): void {
    if (this.#last && at <= this.#last.at) return;
    if (this.#last && this.#last.at - this.#base.at >= minWindowMs) this.#base = this.#last;
    this.#last = { ...usage, at };
  }

  /** Undefined before the first measurement. */
  get consumption(): Consumption | undefined {
    if (!this.#last || this.#last.at <= this.#base.at) return undefined;
    const { at, cpuSeconds, memoryBytes } = this.#last;
    const elapsedMs = at - this.#base.at;
    const cpu = Math.max(0, cpuSeconds - this.#base.cpuSeconds) / (elapsedMs / 1000);
    return { cpu, memoryBytes, at, windowMs: elapsedMs };
  }
}
