import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { TaintQueue } from '#exercise/controllers/node-lifecycle';
import { attachCalls, batchAll, callAll, seed } from '#suite';
import { BucketModel, type QueueCall } from '../model.ts';
import { timeAt } from '../objects.ts';

/**
 * Tests `TaintQueue`, a rate-limited queue of node names (rules 8 to 11 of the exercise's brief). A
 * turn is permission to release one name, like a token in a bucket of size 1. The default rate is
 * one turn every 10 seconds. `next(10)` asks for a name at second 10.
 */
export function testRateLimiting(): void {
  type Call = readonly [method: string, ...args: unknown[]];
  const add = (...names: string[]): Call[] => names.map((name) => ['add', name]);
  const next = (seconds: number): Call => ['next', timeAt(seconds)];
  const setRate = (perSecond: number, seconds: number): Call => [
    'setRate',
    perSecond,
    timeAt(seconds),
  ];

  /** Makes the calls on a new queue and returns the results of the `next` calls. */
  function nextResults(...calls: readonly Call[]): unknown[] {
    const steps = calls.map(([method, ...args]) => ({ on: 0, method, args }));
    const values = callAll([{ new: TaintQueue, args: [] }, ...steps]).slice(1);
    return values.filter((_, i) => calls[i]?.[0] === 'next');
  }

  it('releases the first name immediately and the second 10 seconds later', () => {
    const calls = [...add('a', 'b'), next(0), next(0), next(9.999), next(10)];
    expect(nextResults(...calls), 'Rules 9 and 10; what each call to next returned').toEqual([
      'a',
      undefined,
      undefined,
      'b',
    ]);
  });

  it('releases names in the order they were added, once each', () => {
    const calls = [...add('c', 'a', 'b', 'c'), next(0), next(10), next(20), next(30)];
    expect(nextResults(...calls), 'Rule 8; what each call to next returned').toEqual([
      'c',
      'a',
      'b',
      undefined,
    ]);
  });

  it('lets a released name rejoin at the back', () => {
    const calls = [...add('a', 'b'), next(0), ...add('a'), next(10), next(20)];
    expect(nextResults(...calls), 'Rule 8; what each call to next returned').toEqual([
      'a',
      'b',
      'a',
    ]);
  });

  it("doesn't release a removed name or spend a turn on it", () => {
    const calls = [...add('a', 'b'), ['remove', 'a'], ['remove', 'x'], next(0), next(10)] as Call[];
    expect(nextResults(...calls), 'Rule 8; what each call to next returned').toEqual([
      'b',
      undefined,
    ]);
  });

  it('removes only the given name, which can then rejoin at the back', () => {
    const calls: Call[] = [
      ...add('n10', 'n1', 'n2'),
      ['remove', 'n1'],
      ...add('n1'),
      next(0),
      next(10),
      next(20),
      next(30),
    ];
    expect(nextResults(...calls), 'Rule 8; what each call to next returned').toEqual([
      'n10',
      'n2',
      'n1',
      undefined,
    ]);
  });

  it('still waits for the next turn after being briefly empty', () => {
    const calls: Call[] = [
      ...add('a'),
      next(0),
      ...add('b'),
      ['remove', 'b'],
      next(1),
      ...add('c'),
      next(9),
      next(10),
    ];
    expect(nextResults(...calls), 'Rule 9; what each call to next returned').toEqual([
      'a',
      undefined,
      undefined,
      'c',
    ]);
  });

  it("doesn't use up a turn while no name is waiting", () => {
    const calls = [next(0), next(1), ...add('a'), next(1), ...add('b'), next(10.999), next(11)];
    expect(nextResults(...calls), 'Rule 9; what each call to next returned').toEqual([
      undefined,
      undefined,
      'a',
      undefined,
      'b',
    ]);
  });

  it("doesn't accumulate unused turns", () => {
    const calls = [...add('a', 'b', 'c'), next(0), next(500), next(500), next(509), next(510)];
    expect(nextResults(...calls), 'Rule 9; what each call to next returned').toEqual([
      'a',
      'b',
      undefined,
      undefined,
      'c',
    ]);
  });

  it('releases nothing at rate 0', () => {
    const calls = [...add('a'), setRate(0, 0), next(0), next(100_000)];
    expect(nextResults(...calls), 'Rules 9 and 10; what each call to next returned').toEqual([
      undefined,
      undefined,
    ]);
  });

  it('ignores setRate with the same rate', () => {
    const calls = [...add('a', 'b'), setRate(0.1, 0), next(0), setRate(0.1, 9), next(10)];
    expect(nextResults(...calls), 'Rule 11; what each call to next returned').toEqual(['a', 'b']);
  });

  it('keeps an available turn when the rate changes', () => {
    const calls = [...add('a', 'b'), setRate(0.01, 5), next(5), next(104.999), next(105)];
    expect(nextResults(...calls), 'Rule 11; what each call to next returned').toEqual([
      'a',
      undefined,
      'b',
    ]);
  });

  it('keeps a turn that starts at the exact moment the rate changes', () => {
    const calls = [...add('a', 'b'), next(0), setRate(0.01, 10), next(10)];
    expect(nextResults(...calls), 'Rule 11; what each call to next returned').toEqual(['a', 'b']);
  });

  it('restarts the wait at the new rate when the rate changes between turns', () => {
    const slower = [
      ...add('a', 'b'),
      next(0),
      setRate(0.01, 9),
      next(10),
      next(108.999),
      next(109),
    ];
    expect(nextResults(...slower), 'Rule 11, slower; what each call to next returned').toEqual([
      'a',
      undefined,
      undefined,
      'b',
    ]);
    const faster = [
      ...add('a', 'b'),
      setRate(0.01, 0),
      next(0),
      setRate(0.1, 95),
      next(104),
      next(105),
    ];
    expect(nextResults(...faster), 'Rule 11, faster; what each call to next returned').toEqual([
      'a',
      undefined,
      'b',
    ]);
  });

  it('requires a full wait after rate 0, even if a turn was available before', () => {
    const calls = [
      ...add('a'),
      setRate(0, 0),
      setRate(0.1, 1000),
      next(1000),
      next(1009.999),
      next(1010),
    ];
    expect(nextResults(...calls), 'Rule 11; what each call to next returned').toEqual([
      undefined,
      undefined,
      'a',
    ]);
  });

  it('applies every rate change, even while no name is waiting', () => {
    const message = 'Rule 11; what each call to next returned';
    const initial = [setRate(0.01, 0), setRate(0.1, 1), ...add('a'), next(1)];
    expect(nextResults(...initial), message).toEqual(['a']);
    const twice = [
      ...add('a'),
      next(0),
      setRate(0.01, 5),
      setRate(0.1, 6),
      ...add('b'),
      next(15),
      next(16),
    ];
    expect(nextResults(...twice), message).toEqual(['a', undefined, 'b']);
    const stopped = [
      setRate(0, 0),
      ...add('a'),
      setRate(0, 50),
      next(60),
      setRate(0.01, 100),
      next(199),
      next(200),
    ];
    expect(nextResults(...stopped), message).toEqual([undefined, undefined, 'a']);
    const later = [...add('a', 'b'), next(0), setRate(0.01, 50), next(50)];
    expect(nextResults(...later), message).toEqual(['a', 'b']);
  });

  it('starts a turn exactly on time', () => {
    const calls = [...add('a', 'b'), setRate(0.01, 0), next(0), next(99.999), next(100)];
    expect(nextResults(...calls), 'Rule 9; what each call to next returned').toEqual([
      'a',
      undefined,
      'b',
    ]);
  });

  it('preserves the order of names that are numbers or function names, or share a prefix', () => {
    const names = ['20', 'constructor', '3', 'n10', 'n1'];
    const calls = [...add(...names), next(0), next(10), next(20), next(30), next(40)];
    expect(nextResults(...calls), 'Rule 8; what each call to next returned').toEqual(names);
  });

  it('matches a simple model on random calls', () => {
    const history = fc.array(fc.tuple(fc.constantFrom(0, 1, 5, 10, 95), anyCall), {
      maxLength: 40,
      size: 'max',
    });
    fc.assert(
      fc.property(casesOf(history, 30), (histories) => {
        for (const [i, actual] of runHistories(histories).entries()) {
          const expected = runModel(histories[i]!);
          const firstMismatch = actual.findIndex((each, call) => each !== expected[call]);
          attachCalls(() => describeHistory(histories[i]!.slice(0, firstMismatch + 1)));
          expect(actual[firstMismatch], 'Rules 8 to 11: what the last call returned').toBe(
            expected[firstMismatch],
          );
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
