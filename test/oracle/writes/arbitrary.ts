import type { Random } from 'course/kit';
import type { Tree } from '../changes.ts';

/** Produces random values. The functions here accept a constant wherever they accept one. */
export type Arbitrary<T = unknown> = (random: Random) => T;

/** How often an optional field is an explicit null. */
const nullChance = 0.04;

export function chance(random: Random, probability: number): boolean {
  return random.next() < probability;
}

export function pick<T>(random: Random, choices: readonly T[]): T {
  return choices[random.intn(choices.length)]!;
}

function sample(random: Random, value: unknown): unknown {
  return typeof value === 'function' ? value(random) : value;
}

export function oneOf(...choices: unknown[]): Arbitrary {
  return (random) => sample(random, pick(random, choices));
}

/** An object with all the `required` fields, and each `optional` one with the given probability. */
export function object(required: Tree, optional: Tree = {}, probability = 0.4): Arbitrary<Tree> {
  return (random) => {
    const result: Tree = {};
    for (const [name, value] of Object.entries(required)) result[name] = sample(random, value);
    for (const [name, value] of Object.entries(optional)) {
      if (!chance(random, probability)) continue;
      result[name] = chance(random, nullChance) ? null : sample(random, value);
    }
    return result;
  };
}

/** An object with some of these fields, or none. */
export function someOf(fields: Tree, probability = 0.5): Arbitrary<Tree> {
  return object({}, fields, probability);
}

/** A list with some of these items, or none, in this order or the reverse. */
export function listOf(...items: unknown[]): Arbitrary<unknown[]> {
  return (random) => {
    const chosen = items.filter(() => chance(random, 0.55)).map((item) => sample(random, item));
    return chance(random, 0.25) ? chosen.toReversed() : chosen;
  };
}

/** Like `listOf`, but never empty. */
export function nonEmptyListOf(...items: unknown[]): Arbitrary<unknown[]> {
  return (random) => {
    const list = listOf(...items)(random);
    return list.length > 0 ? list : [sample(random, items[0])];
  };
}
