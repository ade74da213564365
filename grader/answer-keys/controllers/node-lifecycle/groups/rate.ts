import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { TaintQueue } from '#exercise/controllers/node-lifecycle';
import { attachCalls, batchAll, callAll, seed } from '#suite';
import { BucketModel, type QueueCall } from '../model.ts';
import { ms } from '../objects.ts';

/** Who gets a turn, and when (rules 8 to 11). */
export function rate(): void {
  type Call = readonly [method: string, ...args: unknown[]];
  const add = (...names: string[]): Call[] => names.map((name) => ['add', name]);
  const next = (seconds: number): Call => ['next', ms(seconds)];
  const rate = (perSecond: number, seconds: number): Call => ['setRate', perSecond, ms(seconds)];

  /** What each `next` of these calls gives. */
  function listNext(...calls: readonly Call[]): unknown[] {
    const steps = calls.map(([method, ...args]) => ({ on: 0, method, args }));
    const values = callAll([{ new: TaintQueue, args: [] }, ...steps]).slice(1);
    return values.filter((_, i) => calls[i]?.[0] === 'next');
  }

  it('releases the first name immediately and the second 10 seconds later', () => {
    const calls = [...add('a', 'b'), next(0), next(0), next(9.999), next(10)];
    expect(listNext(...calls), 'Rules 9 and 10; what each call to next returned').toEqual([
      'a',
      undefined,
      undefined,
      'b',
    ]);
  });

  it('releases names in the order they were added, once each', () => {
    const calls = [...add('c', 'a', 'b', 'c'), next(0), next(10), next(20), next(30)];
    expect(listNext(...calls), 'Rule 8; what each call to next returned').toEqual([
      'c',
      'a',
      'b',
      undefined,
    ]);
  });

  it('lets a released name rejoin at the back', () => {
    const calls = [...add('a', 'b'), next(0), ...add('a'), next(10), next(20)];
    expect(listNext(...calls), 'Rule 8; what each call to next returned').toEqual(['a', 'b', 'a']);
  });

  it("doesn't release a removed name or spend a turn on it", () => {
    const calls = [...add('a', 'b'), ['remove', 'a'], ['remove', 'x'], next(0), next(10)] as Call[];
    expect(listNext(...calls), 'Rule 8; what each call to next returned').toEqual(['b', undefined]);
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
    expect(listNext(...calls), 'Rule 8; what each call to next returned').toEqual([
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
    expect(listNext(...calls), 'Rule 9; what each call to next returned').toEqual([
      'a',
      undefined,
      undefined,
      'c',
    ]);
  });

  it("doesn't use up a turn while no name is waiting", () => {
    const calls = [next(0), next(1), ...add('a'), next(1), ...add('b'), next(10.999), next(11)];
    expect(listNext(...calls), 'Rule 9; what each call to next returned').toEqual([
      undefined,
      undefined,
      'a',
      undefined,
      'b',
    ]);
  });

  it("doesn't accumulate unused turns", () => {
    const calls = [...add('a', 'b', 'c'), next(0), next(500), next(500), next(509), next(510)];
    expect(listNext(...calls), 'Rule 9; what each call to next returned').toEqual([
      'a',
      'b',
      undefined,
      undefined,
      'c',
    ]);
  });

  it('releases nothing at rate 0', () => {
    const calls = [...add('a'), rate(0, 0), next(0), next(100_000)];
    expect(listNext(...calls), 'Rules 9 and 10; what each call to next returned').toEqual([
      undefined,
      undefined,
    ]);
  });

  it('ignores setRate with the same rate', () => {
    const calls = [...add('a', 'b'), rate(0.1, 0), next(0), rate(0.1, 9), next(10)];
    expect(listNext(...calls), 'Rule 11; what each call to next returned').toEqual(['a', 'b']);
  });

  it('keeps an available turn when the rate changes', () => {
    const calls = [...add('a', 'b'), rate(0.01, 5), next(5), next(104.999), next(105)];
    expect(listNext(...calls), 'Rule 11; what each call to next returned').toEqual([
      'a',
      undefined,
      'b',
    ]);
  });

  it('keeps a turn that starts at the exact moment the rate changes', () => {
    const calls = [...add('a', 'b'), next(0), rate(0.01, 10), next(10)];
    expect(listNext(...calls), 'Rule 11; what each call to next returned').toEqual(['a', 'b']);
  });

  it('restarts the wait at the new rate when the rate changes between turns', () => {
    const slower = [...add('a', 'b'), next(0), rate(0.01, 9), next(10), next(108.999), next(109)];
    expect(listNext(...slower), 'Rule 11, slower; what each call to next returned').toEqual([
      'a',
      undefined,
      undefined,
      'b',
    ]);
    const faster = [...add('a', 'b'), rate(0.01, 0), next(0), rate(0.1, 95), next(104), next(105)];
    expect(listNext(...faster), 'Rule 11, faster; what each call to next returned').toEqual([
      'a',
      undefined,
      'b',
    ]);
  });

  it('requires a full wait after rate 0, even if a turn was available before', () => {
    const calls = [
      ...add('a'),
      rate(0, 0),
      rate(0.1, 1000),
      next(1000),
      next(1009.999),
      next(1010),
    ];
    expect(listNext(...calls), 'Rule 11; what each call to next returned').toEqual([
      undefined,
      undefined,
      'a',
    ]);
  });

  it('applies every rate change, even while no name is waiting', () => {
    const why = 'Rule 11; what each call to next returned';
    const begun = [rate(0.01, 0), rate(0.1, 1), ...add('a'), next(1)];
    expect(listNext(...begun), why).toEqual(['a']);
    const twice = [
      ...add('a'),
      next(0),
      rate(0.01, 5),
      rate(0.1, 6),
      ...add('b'),
      next(15),
      next(16),
    ];
    expect(listNext(...twice), why).toEqual(['a', undefined, 'b']);
    const stopped = [
      rate(0, 0),
      ...add('a'),
      rate(0, 50),
      next(60),
      rate(0.01, 100),
      next(199),
      next(200),
    ];
    expect(listNext(...stopped), why).toEqual([undefined, undefined, 'a']);
    const later = [...add('a', 'b'), next(0), rate(0.01, 50), next(50)];
    expect(listNext(...later), why).toEqual(['a', 'b']);
  });

  it('starts a turn exactly on time', () => {
    const calls = [...add('a', 'b'), rate(0.01, 0), next(0), next(99.999), next(100)];
    expect(listNext(...calls), 'Rule 9; what each call to next returned').toEqual([
      'a',
      undefined,
      'b',
    ]);
  });

  it('preserves the order of names that are numbers or function names, or share a prefix', () => {
    const names = ['20', 'constructor', '3', 'n10', 'n1'];
    const calls = [...add(...names), next(0), next(10), next(20), next(30), next(40)];
    expect(listNext(...calls), 'Rule 8; what each call to next returned').toEqual(names);
  });

  it('matches a simple model on random calls', () => {
    const history = fc.array(fc.tuple(fc.constantFrom(0, 1, 5, 10, 95), anyCall), {
      maxLength: 40,
      size: 'max',
    });
    fc.assert(
      fc.property(casesOf(history, 30), (histories) => {
        for (const [i, got] of runAll(histories).entries()) {
          const expected = runModel(histories[i]!);
          const wrong = got.findIndex((each, call) => each !== expected[call]);
          attachCalls(() => tellHistory(histories[i]!.slice(0, wrong + 1)));
          expect(got[wrong], 'Rules 8 to 11: what the last call returned').toBe(expected[wrong]);
        }
      }),
      { seed: seed(), numRuns: 1 },
    );
  });
}

/** Calls, each some seconds after the one before. */
type History = readonly (readonly [seconds: number, call: QueueCall])[];

const anyName = fc.constantFrom('n1', 'n10', 'constructor');
const anyCall: fc.Arbitrary<QueueCall> = fc.oneof(
  fc.tuple(fc.constant('add' as const), anyName),
  fc.tuple(fc.constant('remove' as const), anyName),
  fc.tuple(fc.constant('setRate' as const), fc.constantFrom(0, 10, 100)),
  fc.tuple(fc.constant('next' as const)),
  fc.tuple(fc.constant('next' as const)),
);

function tellHistory(history: History): string[] {
  let now = 0;
  return history.map(([seconds, call]) => {
    now += seconds;
    return `${call[0]}(${argumentsOf(call, ms(now)).join(', ')})  // at ${now} s`;
  });
}

function runModel(history: History): unknown[] {
  const model = new BucketModel();
  return history.map(([seconds, call]) => model.run(call, seconds));
}

/** What each call gives, each history with a queue of its own; only `next` gives something. */
function runAll(histories: readonly History[]): unknown[][] {
  const steps: Parameters<typeof batchAll>[0][number][] = [];
  const begins = histories.map((history) => {
    const on = steps.push({ new: TaintQueue, args: [] }) - 1;
    let now = 0;
    for (const [seconds, call] of history) {
      now += seconds;
      steps.push({ on, method: call[0], args: argumentsOf(call, ms(now)) });
    }
    return on + 1;
  });
  const answers = batchAll(steps);
  return histories.map((history, i) =>
    history.map(([, [method]], call) => {
      const answer = answers[begins[i]! + call]!;
      if (!('value' in answer)) return answer.error;
      return method === 'next' ? answer.value : undefined;
    }),
  );
}

function argumentsOf(call: QueueCall, now: number): unknown[] {
  if (call[0] === 'next') return [now];
  if (call[0] === 'setRate') return [call[1] === 0 ? 0 : 1 / call[1], now];
  return [call[1]];
}
