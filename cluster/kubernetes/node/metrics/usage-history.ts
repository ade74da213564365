/** What a container uses, as its machine measures it. */
export interface Usage {
  /** Since its start. */
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
}

/** What a container used over a time. */
export interface Consumption {
  /** Cores: 0.5 is half of one. */
  readonly cpu: number;
  readonly memoryBytes: number;
  /** In milliseconds since 1970. */
  readonly at: number;
  readonly windowMs: number;
}

interface Sample extends Usage {
  readonly at: number;
}

/** CPU is measured over at least so long, because a shorter time says little. */
const windowMs = 15_000;

/** The latest measurements of one container. */
export class UsageHistory {
  #base: Sample;
  #last: Sample | undefined;

  /** Before its start, at `startedAt`, it had used nothing. */
  constructor(startedAt: number) {
    this.#base = { at: startedAt, cpuSeconds: 0, memoryBytes: 0 };
  }

  add(usage: Usage, at: number): void {
    if (this.#last && at <= this.#last.at) return;
    if (this.#last && this.#last.at - this.#base.at >= windowMs) this.#base = this.#last;
    this.#last = { ...usage, at };
  }

  /** Undefined before the first measurement. */
  get consumption(): Consumption | undefined {
    if (!this.#last || this.#last.at <= this.#base.at) return undefined;
    const { at, cpuSeconds, memoryBytes } = this.#last;
    const passedMs = at - this.#base.at;
    const cpu = Math.max(0, cpuSeconds - this.#base.cpuSeconds) / (passedMs / 1000);
    return { cpu, memoryBytes, at, windowMs: passedMs };
  }
}
