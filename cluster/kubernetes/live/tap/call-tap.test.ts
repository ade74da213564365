import { expect, it } from 'vitest';
import type { ClusterParts } from '../../parts.ts';
import { CallTap } from './call-tap.ts';

class Counter {
  #count = 0;
  add(list: unknown[]): number {
    this.#count += list.splice(0).length;
    return this.#count;
  }
  static read(counter: Counter): number {
    return counter.#count;
  }
}

const part = { Counter, read: Counter.read, echo: (value: unknown) => value };
const filter = { calls: { own: ['Counter.add', 'echo'], other: ['echo'] }, about: 'scene' };

function createTap() {
  const time = { now: 0 };
  const tap = new CallTap({ clock: { now: () => time.now }, written: () => [] });
  const parts = tap.attach({ own: part, other: part } as unknown as ClusterParts, ['own']);
  const { own, other } = parts as unknown as Record<'own' | 'other', typeof part>;
  return { tap, time, own, other, poll: () => tap.listen(filter).map((text) => JSON.parse(text)) };
}

it("records matching calls to the learner's file, with their arguments before any mutation", () => {
  const { own, other, poll } = createTap();
  const counter = new own.Counter();
  counter.add(['scene, but too early']);
  expect(poll()).toEqual([]);
  counter.add(['scene']);
  counter.add(['default']);
  other.echo('scene');
  expect(poll()).toEqual([
    { exercise: 'own', name: 'Counter.add', args: [['scene']], result: 2, wrote: [] },
  ]);
});

it("doesn't break private fields or values that can't be serialized", () => {
  const { own, poll } = createTap();
  poll();
  expect(own.read(new own.Counter())).toBe(0);
  expect(own.echo(['scene', 1n])).toEqual(['scene', 1n]);
});

it('stops recording when the scene stops polling', () => {
  const { tap, time, own, poll } = createTap();
  poll();
  time.now = 60_000;
  tap.takeCallCounts(false);
  own.echo('scene');
  expect(poll()).toEqual([]);
});

it('counts calls only while the cluster is active', () => {
  const { tap, time, own, other } = createTap();
  own.echo(1);
  own.echo(2);
  other.echo(3);
  expect(tap.takeCallCounts(true)).toEqual([{ at: 0, exercise: 'own', calls: 2 }]);
  time.now = 60_000;
  own.echo(4);
  expect(tap.takeCallCounts(false)).toEqual([]);
});

const readGoalCalls = (tap: CallTap) =>
  tap.listenForGoal('stop').map((text) => JSON.parse(text).result);

it("keeps a goal's calls without polling, once each, while a scene comes and goes", () => {
  const { tap, time, own, poll } = createTap();
  tap.listenForGoal({ ...filter, about: 'goal' });
  poll();
  for (const text of ['goal a', 'scene', 'scene', 'goal b']) own.echo(text);
  expect(poll().map(({ result }) => result)).toEqual(['scene', 'scene']);
  tap.listen(null);
  time.now = 30 * 60_000;
  tap.takeCallCounts(false);
  own.echo('goal a');
  expect(readGoalCalls(tap)).toEqual(['goal b', 'goal a']);
  own.echo('goal, after it was reached');
  expect(readGoalCalls(tap)).toEqual(['goal b', 'goal a']);
  tap.listenForGoal('clear');
  expect(readGoalCalls(tap)).toEqual([]);
});

it("drops an abandoned goal's oldest calls, and stops recording after an hour", () => {
  const { tap, time, own } = createTap();
  tap.listenForGoal({ ...filter, about: 'goal' });
  for (const name of ['a', 'b', 'c']) own.echo(`goal ${name}`.padEnd(900_000));
  time.now = 61 * 60_000;
  tap.takeCallCounts(false);
  own.echo('goal d');
  expect(readGoalCalls(tap).map((text) => text.trim())).toEqual(['goal b', 'goal c']);
});

it('rethrows an error, and records that call for a goal but not for a scene', () => {
  const { tap, own, poll } = createTap();
  tap.listenForGoal(filter);
  poll();
  expect(() => new own.Counter().add('scene' as never)).toThrow(TypeError);
  expect(poll()).toEqual([]);
  expect(tap.listenForGoal('stop').map((text) => JSON.parse(text))).toEqual([
    { exercise: 'own', name: 'Counter.add', args: ['scene'], thrown: {} },
  ]);
});
