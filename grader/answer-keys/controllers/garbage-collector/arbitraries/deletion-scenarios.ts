import type { ClusterObjectsParts, Controller } from 'course/kit';
import * as fc from 'fast-check';
import { World } from '../world.ts';

type ControllerClass = new (parts: ClusterObjectsParts) => Controller;

/**
 * A random ownership graph and a sequence of deletions. The objects are named w0, w1 and so on, and
 * are owned by earlier ones.
 */
export interface DeletionScenario {
  /**
   * Each object's owners, as backward offsets from its index. An offset that goes past w0 refers to
   * a missing owner.
   */
  readonly owners: readonly (readonly number[])[];
  readonly isBlocking: boolean;
  readonly events: readonly Deletion[];
}

/**
 * Deletes the object at index `which`, modulo the number of objects. `Again` immediately recreates
 * it under the same name.
 */
interface Deletion {
  readonly how: 'Background' | 'Foreground' | 'Orphan' | 'Again';
  readonly which: number;
}

const anyDeletion: fc.Arbitrary<Deletion> = fc.record({
  how: fc.constantFrom('Background', 'Foreground', 'Orphan', 'Again'),
  which: fc.nat({ max: 12 }),
});

export const anyDeletionScenario: fc.Arbitrary<DeletionScenario> = fc.record({
  owners: fc.array(fc.uniqueArray(fc.integer({ min: 1, max: 5 }), { maxLength: 3 }), {
    minLength: 2,
    maxLength: 13,
    size: 'max',
  }),
  isBlocking: fc.boolean(),
  events: fc.array(anyDeletion, { minLength: 1, maxLength: 3 }),
});

/**
 * Runs the scenario and returns the objects that remain once the controller settles, at the start
 * and after each deletion. `check` sees each of these snapshots as soon as it's taken.
 */
export function runDeletionScenario(
  Collector: ControllerClass,
  { owners, isBlocking, events }: DeletionScenario,
  check?: (remaining: readonly string[], step: number) => void,
): string[][] {
  const names = owners.map((_, i) => `w${i}`);
  const ownerAt = (index: number) => `${isBlocking ? '!' : ''}${index < 0 ? 'gone' : `w${index}`}`;
  const markFirstAsController = (owner: string, i: number) => (i === 0 ? `^${owner}` : owner);
  const specs = owners.map((offsets, i) => [
    `w${i}`,
    {
      owners: [...new Set(offsets.map((offset) => ownerAt(i - offset)))].map(markFirstAsController),
    },
  ]);
  const world = new World(Collector, Object.fromEntries(specs));
  const snapshots: string[][] = [];
  const settle = (): void => {
    world.settle();
    const remaining = world.remaining();
    check?.(remaining, snapshots.length);
    snapshots.push(remaining);
  };
  settle();
  for (const { how, which } of events) {
    const name = names[which % names.length]!;
    if (!world.has(name)) continue;
    world.delete(name, how === 'Again' ? 'Background' : how);
    if (how === 'Again') {
      world.put(`${name}#2`);
      world.put(`of-${name}#2`, { owners: [`${name}#2`] });
    }
    settle();
  }
  return snapshots;
}
