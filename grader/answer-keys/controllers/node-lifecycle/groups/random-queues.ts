import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { TaintQueue } from '#exercise/controllers/node-lifecycle';
import { attachCalls, batchAll, seed } from '#suite';
import { BucketModel, type QueueCall } from '../model.ts';
import { timeAt } from '../objects.ts';

/** Compares `TaintQueue` with a model on random calls (rules 8 to 11). */
export function testRandomQueues(): void {
  it('matches a simple model on random calls', async () => {
    const history = fc.array(fc.tuple(fc.constantFrom(0, 1, 5, 10, 95), anyCall), {
      maxLength: 40,
      size: 'max',
    });
    await fc.assert(
      fc.property(casesOf(history, 30), (histories) => {
        for (const [i, actual] of runHistories(histories).entries()) {
          const expected = runModel(histories[i]!);
          const firstMismatch = actual.findIndex((each, call) => each !== expected[call]);
          attachCalls(() => describeHistory(histories[i]!.slice(0, firstMismatch + 1)));
          expect(
            actual[firstMismatch],
            'Rules 8 to 11. Compared: the result of the last call',
          ).toBe(expected[firstMismatch]);
        }
      }),
      { seed: seed(), numRuns: 1 },
    );
  });
}

/** A sequence of calls, each with the delay since the previous one. */
type History = readonly (readonly [seconds: number, call: QueueCall])[];

const anyName = fc.constantFrom('n1', 'n10', 'constructor');
const anyCall: fc.Arbitrary<QueueCall> = fc.oneof(
  fc.tuple(fc.constant('add' as const), anyName),
  fc.tuple(fc.constant('remove' as const), anyName),
  fc.tuple(fc.constant('setRate' as const), fc.constantFrom(0, 10, 100)),
  fc.tuple(fc.constant('next' as const)),
  fc.tuple(fc.constant('next' as const)),
);

function describeHistory(history: History): string[] {
  let now = 0;
  return history.map(([seconds, call]) => {
    now += seconds;
    return `${call[0]}(${argumentsOf(call, timeAt(now)).join(', ')})  // at ${now} s`;
  });
}

function runModel(history: History): unknown[] {
  const model = new BucketModel();
  return history.map(([seconds, call]) => model.run(call, seconds));
}

/**
 * Runs each history on its own queue and returns the calls' results. Only `next` has a return
 * value.
 */
function runHistories(histories: readonly History[]): unknown[][] {
  const steps: Parameters<typeof batchAll>[0][number][] = [];
  const offsets = histories.map((history) => {
    const on = steps.push({ new: TaintQueue, args: [] }) - 1;
    let now = 0;
    for (const [seconds, call] of history) {
      now += seconds;
      steps.push({ on, method: call[0], args: argumentsOf(call, timeAt(now)) });
    }
    return on + 1;
  });
  const outcomes = batchAll(steps);
  return histories.map((history, i) =>
    history.map(([, [method]], call) => {
      const outcome = outcomes[offsets[i]! + call]!;
      if (!('value' in outcome)) return outcome.error;
      return method === 'next' ? outcome.value : undefined;
    }),
  );
}

/**
 * Returns the arguments for a generated call. A generated `setRate` holds the seconds between
 * turns, which is converted to turns per second.
 */
function argumentsOf(call: QueueCall, now: number): unknown[] {
  if (call[0] === 'next') return [now];
  if (call[0] === 'setRate') return [call[1] === 0 ? 0 : 1 / call[1], now];
  return [call[1]];
}
