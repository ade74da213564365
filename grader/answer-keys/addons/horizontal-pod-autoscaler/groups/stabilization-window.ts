import { expect, it } from 'vitest';
import { ScaleDownWindow } from '#exercise/addons/horizontal-pod-autoscaler';
import { callAll } from '#suite';
import { expectHighest, type Recommendation, type Start } from '../expect-highest.ts';
import { minute } from '../objects.ts';

/** A call to `highest` and its expected result. The window defaults to five minutes. */
interface Step {
  readonly wanted: number;
  readonly now: number;
  readonly windowMs?: number;
  readonly highest: number;
}

/** Makes the calls on a new window, and checks each result. */
function expectWindow(start: Start, steps: readonly Step[]): void {
  const calls = steps.map(
    ({ wanted, now, windowMs = 5 * minute }): Recommendation => [wanted, now, windowMs],
  );
  const [, ...results] = callAll([
    { new: ScaleDownWindow, args: start },
    ...calls.map((args) => ({ on: 0, method: 'highest', args })),
  ]);
  expectHighest(
    start,
    calls,
    results,
    steps.map(({ highest }) => highest),
  );
}

/**
 * Tests ScaleDownWindow, which delays scaling down by returning the highest replica count
 * recommended within a time window (rules 10 and 11 in the exercise's brief.md).
 * `callAll` runs a batch of steps on the learner's code: `new` constructs an object, and `on: 0`
 * calls a method on the result of step 0.
 */
export function testStabilizationWindow(): void {
  it('scales up immediately, and holds that count for the window', () => {
    expectWindow(
      [2, 0],
      [
        { wanted: 8, now: minute, highest: 8 },
        { wanted: 3, now: 2 * minute, highest: 8 },
        { wanted: 4, now: 3 * minute, highest: 8 },
      ],
    );
    expectWindow(
      [2, 0],
      [
        { wanted: 10, now: minute, highest: 10 },
        { wanted: 9, now: 2 * minute, highest: 10 },
      ],
    );
  });

  it('falls back to the next highest recommendation when one expires', () => {
    expectWindow(
      [1, 0],
      [
        { wanted: 8, now: minute, highest: 8 },
        { wanted: 5, now: 3 * minute, highest: 8 },
        { wanted: 2, now: 6 * minute + 1, highest: 5 },
        { wanted: 2, now: 9 * minute, highest: 2 },
      ],
    );
  });

  it("keeps a recommendation that's exactly as old as the window", () => {
    expectWindow(
      [1, 0],
      [
        { wanted: 8, now: minute, highest: 8 },
        { wanted: 2, now: 6 * minute, highest: 8 },
        { wanted: 2, now: 6 * minute + 1, highest: 2 },
      ],
    );
  });

  it('restarts the wait when a recommendation is repeated', () => {
    expectWindow(
      [1, 0],
      [
        { wanted: 8, now: 0, highest: 8 },
        { wanted: 8, now: 4 * minute, highest: 8 },
        { wanted: 2, now: 6 * minute, highest: 8 },
        { wanted: 2, now: 9 * minute, highest: 8 },
        { wanted: 2, now: 9 * minute + 1, highest: 2 },
      ],
    );
  });

  it('remembers the initial replica count', () => {
    expectWindow(
      [5, 0],
      [
        { wanted: 2, now: 15_000, highest: 5 },
        { wanted: 2, now: 5 * minute, highest: 5 },
        { wanted: 2, now: 5 * minute + 1, highest: 2 },
      ],
    );
  });

  it('remembers when the window was created', () => {
    expectWindow(
      [5, 60 * minute],
      [
        { wanted: 2, now: 65 * minute, highest: 5 },
        { wanted: 2, now: 65 * minute + 1, highest: 2 },
      ],
    );
  });

  it('works at any date', () => {
    // During these windows, a timestamp truncated to 32 bits turns negative or wraps around to 0.
    for (const start of [2 ** 31 - minute, Date.UTC(2026, 0), 415 * 2 ** 32 - minute]) {
      expectWindow(
        [10, start],
        [
          { wanted: 9, now: start + 5 * minute, highest: 10 },
          { wanted: 9, now: start + 5 * minute + 1, highest: 9 },
        ],
      );
    }
  });

  it('expires several recommendations at once, and keeps a lower one behind a higher one', () => {
    expectWindow(
      [9, 0],
      [
        { wanted: 8, now: 1, highest: 9 },
        { wanted: 7, now: 2, highest: 9 },
        { wanted: 2, now: 6 * minute, highest: 2 },
      ],
    );
    expectWindow(
      [9, 0],
      [
        { wanted: 2, now: minute, highest: 9 },
        { wanted: 5, now: 2 * minute, highest: 9 },
        { wanted: 1, now: 6 * minute, highest: 5 },
      ],
    );
  });

  it('counts both of two recommendations made at the same time', () => {
    expectWindow([5, 0], [{ wanted: 2, now: 0, highest: 5 }]);
    expectWindow(
      [1, 0],
      [
        { wanted: 8, now: minute, highest: 8 },
        { wanted: 2, now: minute, highest: 8 },
      ],
    );
  });

  it('keeps separate windows independent', () => {
    const windowMs = 5 * minute;
    const [, , , second] = callAll([
      { new: ScaleDownWindow, args: [1, 0] },
      { new: ScaleDownWindow, args: [1, 0] },
      { on: 0, method: 'highest', args: [9, 0, windowMs] },
      { on: 1, method: 'highest', args: [2, 0, windowMs] },
    ]);
    expect(
      second,
      "Rule 10: Only the first window was given 9. Compared: the second window's result",
    ).toBe(2);
  });

  it('supports other window lengths', () => {
    expectWindow(
      [1, 0],
      [
        { wanted: 9, now: 0, windowMs: 30_000, highest: 9 },
        { wanted: 2, now: 30_000, windowMs: 30_000, highest: 9 },
        { wanted: 2, now: 30_001, windowMs: 30_000, highest: 2 },
      ],
    );
  });

  it('allows the window to shrink', () => {
    expectWindow(
      [9, 0],
      [
        { wanted: 2, now: minute, highest: 9 },
        { wanted: 2, now: 2 * minute, windowMs: minute, highest: 2 },
      ],
    );
  });

  it('handles a long window with hundreds of recommendations', () => {
    const hour = 60 * minute;
    const times = Array.from({ length: 240 }, (_, number) => (number + 1) * 15_000);
    const results = callAll([
      { new: ScaleDownWindow, args: [9, 0] },
      ...times.map((now) => ({ on: 0, method: 'highest', args: [2, now, hour] })),
    ]);
    expect(
      results.at(-1),
      "Rules 10 and 11: The constructor's 9 is exactly as old as the one-hour window. Compared: the result of the last of 240 calls",
    ).toBe(9);
  });

  it('uses only the latest recommendation when the window is 0', () => {
    expectWindow([9, 0], [{ wanted: 2, now: 15_000, windowMs: 0, highest: 2 }]);
  });
}
