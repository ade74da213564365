import { describe, expect, it } from 'vitest';
import { TimeBudget, type TimeoutKind, type TimeSample } from './time-budget.ts';

const limits = { test: 3000 };
const busySecond: TimeSample = {
  elapsedMs: 1000,
  test: 1,
  waiting: true,
  cpuMs: 1000,
  asleep: false,
};

/** Records samples until a limit is exceeded. Returns that limit and the number of samples. */
function sampleUntilTimeout(
  getSample: (n: number) => TimeSample,
  wallClockFactor?: number,
): { verdict: TimeoutKind; samples: number } {
  const budget = new TimeBudget({ ...limits, ...(wallClockFactor && { wallClockFactor }) });
  for (let samples = 1; ; samples++) {
    const verdict = budget.record(getSample(samples));
    if (verdict) return { verdict, samples };
    if (samples > 1000) throw new Error('no verdict');
  }
}

describe('TimeBudget', () => {
  it('charges CPU time', () => {
    expect(sampleUntilTimeout(() => busySecond)).toEqual({ verdict: 'test', samples: 3 });
  });

  it('charges time that the code sleeps while the suite waits for it', () => {
    const sleeping = { ...busySecond, elapsedMs: 100, cpuMs: 0, asleep: true };
    expect(sampleUntilTimeout(() => sleeping)).toEqual({ verdict: 'test', samples: 30 });
    expect(sampleUntilTimeout(() => ({ ...sleeping, elapsedMs: 5000 }))).toEqual({
      verdict: 'test',
      samples: 30,
    });
  });

  it("doesn't charge sleep caused by a stalled grader", () => {
    const budget = new TimeBudget({ test: 1000 });
    expect(budget.record({ ...busySecond, cpuMs: 0, asleep: true })).toBeNull();
  });

  it('reports starvation at the wall-clock limit when a busy machine withholds the CPU', () => {
    const starved = { ...busySecond, cpuMs: 50 };
    expect(sampleUntilTimeout(() => starved)).toEqual({ verdict: 'starved', samples: 30 });
  });

  it('waits longer on a busy machine with a higher wall-clock factor', () => {
    const starved = { ...busySecond, cpuMs: 50 };
    expect(sampleUntilTimeout(() => starved, 100)).toEqual({ verdict: 'test', samples: 60 });
  });

  it("doesn't charge time during which the machine was suspended", () => {
    const budget = new TimeBudget(limits);
    const suspended = { ...busySecond, elapsedMs: 60_000, cpuMs: 0, asleep: true };
    expect(budget.record(suspended)).toBeNull();
    expect(budget.record({ ...suspended, test: 2 })).toBeNull();
  });

  it('charges a test no more than its limit, even if the sample is late', () => {
    const budget = new TimeBudget(limits);
    expect(budget.record({ ...busySecond, cpuMs: 20_000 })).toBe('test');
    expect(budget.usedMs).toBe(3000);
    expect(budget.record({ ...busySecond, test: 2 })).toBeNull();
  });

  it("doesn't charge time that the suite itself spends computing", () => {
    const computing = { ...busySecond, waiting: false, asleep: true, cpuMs: 0 };
    expect(sampleUntilTimeout(() => computing)).toEqual({ verdict: 'stuck', samples: 30 });
  });

  it('resets the limit for each test, and adds up their time', () => {
    const budget = new TimeBudget(limits);
    for (let test = 0; test < 20; test++) expect(budget.record({ ...busySecond, test })).toBeNull();
    expect(budget.usedMs).toBe(20_000);
  });
});
