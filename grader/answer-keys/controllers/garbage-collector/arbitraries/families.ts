import type { ClusterObjectsParts, Controller } from 'course/kit';
import fc from 'fast-check';
import { World } from '../world.ts';

type Make = new (parts: ClusterObjectsParts) => Controller;

/** Objects w0, w1, ..., each owned by some that come before it, and what happens to them. */
export interface Family {
  /** For each object, how far before it its owners are. Those before w0 do not exist. */
  readonly owners: readonly (readonly number[])[];
  readonly isBlocking: boolean;
  readonly events: readonly Event[];
}

/** You delete the object with this number, counted round the family. `Again` makes a new one of its name at once. */
interface Event {
  readonly how: 'Background' | 'Foreground' | 'Orphan' | 'Again';
  readonly which: number;
}

const anyEvent: fc.Arbitrary<Event> = fc.record({
  how: fc.constantFrom('Background', 'Foreground', 'Orphan', 'Again'),
  which: fc.nat({ max: 12 }),
});

export const anyFamily: fc.Arbitrary<Family> = fc.record({
  owners: fc.array(fc.uniqueArray(fc.integer({ min: 1, max: 5 }), { maxLength: 3 }), {
    minLength: 2,
    maxLength: 13,
    size: 'max',
  }),
  isBlocking: fc.boolean(),
  events: fc.array(anyEvent, { minLength: 1, maxLength: 3 }),
});

/** What is left at first and after each event, once the controller has nothing more to do. */
export function playFamily(make: Make, { owners, isBlocking, events }: Family): string[][] {
  const names = owners.map((_, i) => `w${i}`);
  const refer = (number: number) => `${isBlocking ? '!' : ''}${number < 0 ? 'gone' : `w${number}`}`;
  const putControllerFirst = (owner: string, i: number) => (i === 0 ? `^${owner}` : owner);
  const facts = owners.map((all, i) => [
    `w${i}`,
    { owners: [...new Set(all.map((before) => refer(i - before)))].map(putControllerFirst) },
  ]);
  const world = new World(make, Object.fromEntries(facts));
  world.settle();
  const lefts = [world.left()];
  for (const { how, which } of events) {
    const name = names[which % names.length]!;
    if (!world.has(name)) continue;
    world.delete(name, how === 'Again' ? 'Background' : how);
    if (how === 'Again') {
      world.put(`${name}#2`);
      world.put(`of-${name}#2`, { owners: [`${name}#2`] });
    }
    world.settle();
    lefts.push(world.left());
  }
  return lefts;
}
