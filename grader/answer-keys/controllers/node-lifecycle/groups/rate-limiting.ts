import { it } from 'vitest';
import { timeAt } from '../objects.ts';
import { type Call, expectNext } from './expect-next.ts';

/**
 * Tests `TaintQueue`, a rate-limited queue of node names (rules 8 to 11 of the exercise's brief). A
 * turn is permission to release one name, like a token in a bucket of size 1. The default rate is
 * one turn every 10 seconds. `next(10)` asks for a name at second 10.
 */
export function testRateLimiting(): void {
  const add = (...names: string[]): Call[] => names.map((name) => ['add', name]);
  const next = (seconds: number): Call => ['next', timeAt(seconds)];
  const setRate = (perSecond: number, seconds: number): Call => [
    'setRate',
    perSecond,
    timeAt(seconds),
  ];

  it('releases the first name immediately and the second 10 seconds later', () => {
    const calls = [...add('a', 'b'), next(0), next(0), next(9.999), next(10)];
    expectNext(
      calls,
      ['a', undefined, undefined, 'b'],
      'Rules 9 and 10: The first turn is available at once, and the next 1000 / 0.1 = 10000 ms after it is used',
    );
  });

  it('releases names in the order they were added, once each', () => {
    const calls = [...add('c', 'a', 'b', 'c'), next(0), next(10), next(20), next(30)];
    expectNext(
      calls,
      ['c', 'a', 'b', undefined],
      'Rule 8: The name c was already waiting when it was added again',
    );
  });

  it('lets a released name rejoin at the back', () => {
    const calls = [...add('a', 'b'), next(0), ...add('a'), next(10), next(20)];
    expectNext(
      calls,
      ['a', 'b', 'a'],
      'Rule 8: Once released, a name can be added again, at the back',
    );
  });

  it("doesn't release a removed name or spend a turn on it", () => {
    const calls = [...add('a', 'b'), ['remove', 'a'], ['remove', 'x'], next(0), next(10)] as Call[];
    expectNext(
      calls,
      ['b', undefined],
      'Rule 8: Only b is left, because a was removed and x was never added',
    );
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
    expectNext(
      calls,
      ['n10', 'n2', 'n1', undefined],
      'Rule 8: The name n1 was removed and added again, so the order is n10, n2, n1',
    );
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
    expectNext(
      calls,
      ['a', undefined, undefined, 'c'],
      'Rule 9: Using a turn at 0 s makes the next one start at 10 s, even if the queue empties',
    );
  });

  it("doesn't use up a turn while no name is waiting", () => {
    const calls = [next(0), next(1), ...add('a'), next(1), ...add('b'), next(10.999), next(11)];
    expectNext(
      calls,
      [undefined, undefined, 'a', undefined, 'b'],
      'Rule 9: The first turn stays available until a name is waiting, and the next starts 10 s after that',
    );
  });

  it("doesn't accumulate unused turns", () => {
    const calls = [...add('a', 'b', 'c'), next(0), next(500), next(500), next(509), next(510)];
    expectNext(
      calls,
      ['a', 'b', undefined, undefined, 'c'],
      'Rule 9: Only one turn is available at 500 s, and the next starts at 510 s',
    );
  });

  it('releases nothing at rate 0', () => {
    const calls = [...add('a'), setRate(0, 0), next(0), next(100_000)];
    expectNext(
      calls,
      [undefined, undefined],
      "Rules 10 and 11: At rate 0, even a turn that had started isn't available",
    );
  });

  it('ignores setRate with the same rate', () => {
    const calls = [...add('a', 'b'), setRate(0.1, 0), next(0), setRate(0.1, 9), next(10)];
    expectNext(
      calls,
      ['a', 'b'],
      'Rule 11: The rate is 0.1 throughout, so turns start at 0 s and 10 s',
    );
  });

  it('keeps an available turn when the rate changes', () => {
    const calls = [...add('a', 'b'), setRate(0.01, 5), next(5), next(104.999), next(105)];
    expectNext(
      calls,
      ['a', undefined, 'b'],
      'Rules 11 and 9: The turn at 5 s stays available. The new rate also applies to later turns, so the next starts 1000 / 0.01 ms later, at 105 s',
    );
  });

  it('keeps a turn that starts at the exact moment the rate changes', () => {
    const calls = [...add('a', 'b'), next(0), setRate(0.01, 10), next(10)];
    expectNext(
      calls,
      ['a', 'b'],
      'Rule 11: The second turn starts at 10 s, so it has started when the rate changes',
    );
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
    expectNext(
      slower,
      ['a', undefined, undefined, 'b'],
      'Rule 11: The rate changes between turns, at 9 s. The next turn starts 1000 / 0.01 ms later, at 109 s',
    );
    const faster = [
      ...add('a', 'b'),
      setRate(0.01, 0),
      next(0),
      setRate(0.1, 95),
      next(104),
      next(105),
    ];
    expectNext(
      faster,
      ['a', undefined, 'b'],
      'Rule 11: The rate changes between turns, at 95 s. The next turn starts 1000 / 0.1 ms later, at 105 s',
    );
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
    expectNext(
      calls,
      [undefined, undefined, 'a'],
      'Rule 11: Rate 0 takes the first turn away. The next starts 10 s after the rate changes again, at 1010 s',
    );
  });

  it('applies every rate change, even while no name is waiting', () => {
    const initial = [setRate(0.01, 0), setRate(0.1, 1), ...add('a'), next(1)];
    expectNext(initial, ['a'], 'Rule 11: The first turn stays available through both changes');
    const twice = [
      ...add('a'),
      next(0),
      setRate(0.01, 5),
      setRate(0.1, 6),
      ...add('b'),
      next(15),
      next(16),
    ];
    expectNext(
      twice,
      ['a', undefined, 'b'],
      'Rule 11: The last change is between turns, at 6 s, so the next turn starts at 16 s',
    );
    const stopped = [
      setRate(0, 0),
      ...add('a'),
      setRate(0, 50),
      next(60),
      setRate(0.01, 100),
      next(199),
      next(200),
    ];
    expectNext(
      stopped,
      [undefined, undefined, 'a'],
      'Rule 11: There is no turn at rate 0, or for 100 s after it changes to 0.01',
    );
    const later = [...add('a', 'b'), next(0), setRate(0.01, 50), next(50)];
    expectNext(
      later,
      ['a', 'b'],
      'Rule 11: The second turn started at 10 s, before the rate changed',
    );
  });

  it('starts a turn exactly on time', () => {
    const calls = [...add('a', 'b'), setRate(0.01, 0), next(0), next(99.999), next(100)];
    expectNext(
      calls,
      ['a', undefined, 'b'],
      'Rule 9: At rate 0.01, the second turn starts exactly 100 s after the first is used',
    );
  });

  it('preserves the order of names that are numbers or function names, or share a prefix', () => {
    const names = ['20', 'constructor', '3', 'n10', 'n1'];
    const calls = [...add(...names), next(0), next(10), next(20), next(30), next(40)];
    expectNext(calls, names, 'Rule 8');
  });
}
