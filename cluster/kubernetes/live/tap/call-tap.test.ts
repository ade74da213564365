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
const wish = { calls: { own: ['Counter.add', 'echo'], other: ['echo'] }, about: 'scene' };

function openTap() {
  const time = { now: 0 };
  const tap = new CallTap({ clock: { now: () => time.now }, written: () => [] });
  const parts = tap.attach({ own: part, other: part } as unknown as ClusterParts, ['own']);
  const { own, other } = parts as unknown as Record<'own' | 'other', typeof part>;
  return { tap, time, own, other, heard: () => tap.listen(wish).map((text) => JSON.parse(text)) };
}

it('a scene hears the calls of the learner’s file that are about it, with the arguments as they were', () => {
  const { own, other, heard } = openTap();
  const counter = new own.Counter();
  counter.add(['scene, but too early']);
  expect(heard()).toEqual([]);
  counter.add(['scene']);
  counter.add(['default']);
  other.echo('scene');
  expect(heard()).toEqual([
    { exercise: 'own', name: 'Counter.add', args: [['scene']], result: 2, wrote: [] },
  ]);
});

it('a file works as before: with private fields, and with values that are no JSON', () => {
  const { own, heard } = openTap();
  heard();
  expect(own.read(new own.Counter())).toBe(0);
  expect(own.echo(['scene', 1n])).toEqual(['scene', 1n]);
});

it('the tap closes when a scene was killed', () => {
  const { tap, time, own, heard } = openTap();
  heard();
  time.now = 60_000;
  tap.takeWork(false);
  own.echo('scene');
  expect(heard()).toEqual([]);
});

it('calls are counted while something happens, and not in an idle cluster', () => {
  const { tap, time, own, other } = openTap();
  own.echo(1);
  own.echo(2);
  other.echo(3);
  expect(tap.takeWork(true)).toEqual([{ at: 0, exercise: 'own', calls: 2 }]);
  time.now = 60_000;
  own.echo(4);
  expect(tap.takeWork(false)).toEqual([]);
});
