import { expect, it } from 'vitest';
import { ScaleDownWindow } from '#exercise/addons/horizontal-pod-autoscaler';
import { callAll } from '#suite';
import { minute } from '../objects.ts';

/**
 * Feeds `[wanted, now]` recommendations to a new five-minute window and returns the result of each
 * call.
 */
function stabilize(
  current: number,
  ...calls: (readonly [wanted: number, now: number])[]
): unknown[] {
  const steps = calls.map(([wanted, now]) => ({
    on: 0,
    method: 'highest',
    args: [wanted, now, 5 * minute],
  }));
  return callAll([{ new: ScaleDownWindow, args: [current, 0] }, ...steps]).slice(1);
}

/**
 * Tests ScaleDownWindow, which delays scaling down by returning the highest replica count
 * recommended within a time window (rules 10 and 11 in the exercise's brief.md).
 * `callAll` runs a batch of steps on the learner's code: `new` constructs an object, and `on: 0`
 * calls a method on the result of step 0.
 */
export function testStabilizationWindow(): void {
  it('scales up immediately, and holds that count for the window', () => {
    expect(stabilize(2, [8, minute], [3, 2 * minute], [4, 3 * minute]), 'rule 10').toEqual([
      8, 8, 8,
    ]);
    expect(stabilize(2, [10, minute], [9, 2 * minute]), 'rule 10: 10 is more than 9').toEqual([
      10, 10,
    ]);
  });

  it('falls back to the next highest recommendation when one expires', () => {
    expect(
      stabilize(1, [8, minute], [5, 3 * minute], [2, 6 * minute + 1], [2, 9 * minute]),
      'rule 10: 8 has expired after 6 minutes, and 5 after 8 minutes',
    ).toEqual([8, 8, 5, 2]);
  });

  it("keeps a recommendation that's exactly as old as the window", () => {
    expect(stabilize(1, [8, minute], [2, 6 * minute], [2, 6 * minute + 1]), 'rule 10').toEqual([
      8, 8, 2,
    ]);
  });

  it('restarts the wait when a recommendation is repeated', () => {
    expect(
      stabilize(1, [8, 0], [8, 4 * minute], [2, 6 * minute], [2, 9 * minute], [2, 9 * minute + 1]),
      'rule 10: the last 8 was recommended after 4 minutes',
    ).toEqual([8, 8, 8, 8, 2]);
  });

  it('remembers the initial replica count', () => {
    expect(
      stabilize(5, [2, 15_000], [2, 5 * minute], [2, 5 * minute + 1]),
      'rule 11: there were 5 Pods at time 0',
    ).toEqual([5, 5, 2]);
  });

  it('remembers when the window was created', () => {
    const results = callAll([
      { new: ScaleDownWindow, args: [5, 60 * minute] },
      { on: 0, method: 'highest', args: [2, 65 * minute, 5 * minute] },
      { on: 0, method: 'highest', args: [2, 65 * minute + 1, 5 * minute] },
    ]);
    expect(results.slice(1), 'rule 11: there were 5 Pods after 60 minutes').toEqual([5, 2]);
  });

  it('works at any date', () => {
    // During these windows, a timestamp truncated to 32 bits turns negative or wraps around to 0.
    for (const start of [2 ** 31 - minute, Date.UTC(2026, 0), 415 * 2 ** 32 - minute]) {
      const results = callAll([
        { new: ScaleDownWindow, args: [10, start] },
        ...[5 * minute, 5 * minute + 1].map((delayMs) => ({
          on: 0,
          method: 'highest',
          args: [9, start + delayMs, 5 * minute],
        })),
      ]);
      expect(results.slice(1), `rule 10: there were 10 Pods at ${start}`).toEqual([10, 9]);
    }
  });

  it('expires several recommendations at once, and keeps a lower one behind a higher one', () => {
    expect(stabilize(9, [8, 1], [7, 2], [2, 6 * minute]), 'rule 10').toEqual([9, 9, 2]);
    expect(stabilize(9, [2, minute], [5, 2 * minute], [1, 6 * minute]), 'rule 10').toEqual([
      9, 9, 5,
    ]);
  });

  it('counts both of two recommendations made at the same time', () => {
    expect(stabilize(5, [2, 0]), 'rule 11: there were 5 Pods at time 0').toEqual([5]);
    expect(stabilize(1, [8, minute], [2, minute]), 'rule 10').toEqual([8, 8]);
  });

  it('keeps separate windows independent', () => {
    const windowMs = 5 * minute;
    const [, , , second] = callAll([
      { new: ScaleDownWindow, args: [1, 0] },
      { new: ScaleDownWindow, args: [1, 0] },
      { on: 0, method: 'highest', args: [9, 0, windowMs] },
      { on: 1, method: 'highest', args: [2, 0, windowMs] },
    ]);
    expect(second, 'only the first window was given 9').toBe(2);
  });

  it('supports other window lengths', () => {
    const results = callAll([
      { new: ScaleDownWindow, args: [1, 0] },
      { on: 0, method: 'highest', args: [9, 0, 30_000] },
      { on: 0, method: 'highest', args: [2, 30_000, 30_000] },
      { on: 0, method: 'highest', args: [2, 30_001, 30_000] },
    ]);
    expect(results.slice(1), 'rule 10: 30 seconds').toEqual([9, 9, 2]);
  });

  it('allows the window to shrink', () => {
    const results = callAll([
      { new: ScaleDownWindow, args: [9, 0] },
      { on: 0, method: 'highest', args: [2, minute, 5 * minute] },
      { on: 0, method: 'highest', args: [2, 2 * minute, minute] },
    ]);
    expect(results.slice(1), 'rule 10: each call uses its own windowMs').toEqual([9, 2]);
  });

  it('handles a long window with hundreds of recommendations', () => {
    const hour = 60 * minute;
    const times = Array.from({ length: 240 }, (_, number) => (number + 1) * 15_000);
    const results = callAll([
      { new: ScaleDownWindow, args: [9, 0] },
      ...times.map((now) => ({ on: 0, method: 'highest', args: [2, now, hour] })),
    ]);
    expect(results.at(-1), 'rules 10 and 11: there were 9 Pods an hour ago').toBe(9);
  });

  it('uses only the latest recommendation when the window is 0', () => {
    const results = callAll([
      { new: ScaleDownWindow, args: [9, 0] },
      { on: 0, method: 'highest', args: [2, 15_000, 0] },
    ]);
    expect(results.slice(1), 'rule 10: 0 seconds').toEqual([2]);
  });
}
