import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { ScaleDownWindow } from '#exercise/addons/horizontal-pod-autoscaler';
import { oneOf } from '#lifelike';
import * as reference from '#reference/addons/horizontal-pod-autoscaler';
import { attachCalls, type BatchStep, callAll } from '#suite';
import { expectHighest } from '../expect-highest.ts';
import { minute } from '../objects.ts';

const windowMs = 5 * minute;

/** A controller's initial replica count and the recommendations it makes over time. */
interface History {
  readonly current: number;
  /** The controller's start time, in milliseconds since the epoch. */
  readonly start: number;
  /** The recommended replica counts, each with the delay since the previous one. */
  readonly wishes: readonly (readonly [wanted: number, delayMs: number])[];
}

const anyReplicaCount = oneOf([1, 2, 9, 10, 11, 100]);
const anyHistory: fc.Arbitrary<History> = fc.record({
  current: anyReplicaCount,
  start: oneOf([0, 2 ** 31 - 2 * minute, Date.UTC(2026, 0), 415 * 2 ** 32 - 2 * minute]),
  wishes: fc.array(fc.tuple(anyReplicaCount, oneOf([15_000, minute, windowMs, windowMs + 1])), {
    minLength: 1,
    maxLength: 20,
  }),
});

/** Tests long-lived windows with realistic timestamps (rules 10 and 11). */
export function testRandomRecommendations(): void {
  it('handles random recommendations at random times', async () => {
    const property = fc.property(casesOf(anyHistory, 30), (histories) => {
      for (const [i, results] of replayHistories(histories).entries()) {
        const { current, start } = histories[i]!;
        const model = new reference.ScaleDownWindow(current, start);
        const calls = toCalls(histories[i]!);
        const expected = calls.map((args) => model.highest(...args));
        expectHighest([current, start], calls, results, expected);
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });

  it('discards expired recommendations', () => {
    let reads = 0;
    // A timestamp that counts how often it's read.
    const longAgo = { valueOf: () => ++reads && minute };
    const window = new ScaleDownWindow(1, 0);
    const recommend = (wanted: number, ...times: unknown[]) =>
      callAll(
        times.map((now) => ({ on: window, method: 'highest', args: [wanted, now, windowMs] })),
      );
    attachCalls(() => [
      `highest(8, ${minute}, ${windowMs})`,
      `highest(2, now, ${windowMs})  // 500 times in the next two hours`,
    ]);
    recommend(8, longAgo);
    recommend(2, ...Array.from({ length: 500 }, (_, i) => 10 * minute + i * 15_000));
    reads = 0;
    recommend(2, 140 * minute);
    expect(
      reads,
      "Rule 10: The 8 expired two hours ago, but your window still holds it. Compared: how often the last call read that entry's time",
    ).toBe(0);
  });
}

/** Returns the arguments for each call to `highest`. */
function toCalls({ start, wishes }: History): [wanted: number, now: number, windowMs: number][] {
  let now = start;
  return wishes.map(([wanted, delayMs]) => {
    now += delayMs;
    return [wanted, now, windowMs];
  });
}

/** Replays each history on a new instance of the learner's window and returns the results. */
function replayHistories(histories: readonly History[]): unknown[][] {
  const steps: BatchStep[] = [];
  const offsets = histories.map((history) => {
    const on = steps.push({ new: ScaleDownWindow, args: [history.current, history.start] }) - 1;
    steps.push(...toCalls(history).map((args) => ({ on, method: 'highest', args })));
    return on + 1;
  });
  const results = callAll(steps);
  return offsets.map((offset, i) => results.slice(offset, offset + histories[i]!.wishes.length));
}
