import { expect, it } from 'vitest';
import { dependents, type ObjectSpec } from '../objects.ts';
import type { World } from '../world.ts';
import { createWorld } from './create-world.ts';

/** Creates a cluster whose objects are already in the graph and whose queue is empty. */
function createSyncedWorld(objects: Readonly<Record<string, ObjectSpec>>): World {
  const world = createWorld(objects);
  world.sync('nobody');
  world.takeQueue();
  return world;
}

/**
 * Processes pending events and returns the objects that were enqueued, other than the `changed`
 * ones.
 */
function takeEnqueued(world: World, ...changed: string[]): string[] {
  world.sync('nobody');
  return world.takeQueue().filter((name) => !changed.includes(name));
}

/** Tests that a change to an object requeues its owners and dependents. */
export function testNeighbors(): void {
  it('queues the dependents of an object that is gone (rule 6)', () => {
    const world = createSyncedWorld({
      set: {},
      x: { owners: ['set'] },
      y: { owners: ['set'] },
      z: {},
    });
    world.delete('set');
    expect(takeEnqueued(world, 'set')).toEqual(['x', 'y']);
    const names = 'bcdfghjklmnp'.split('');
    const many = createSyncedWorld({ a: {}, ...dependents(names, ['a']) });
    many.delete('a');
    expect(takeEnqueued(many, 'a'), 'a had 12 dependents').toEqual(names);
  });

  it('queues the owners of an object that is gone (rule 6)', () => {
    const world = createSyncedWorld({ a: {}, b: {}, c: {}, x: { owners: ['a', 'b'] } });
    world.delete('x');
    expect(takeEnqueued(world, 'x')).toEqual(['a', 'b']);
  });

  it('queues an owner that an object has just lost (rule 6)', () => {
    const world = createSyncedWorld({ a: {}, b: {}, x: { owners: ['a', 'b'] } });
    world.put('x', { owners: ['b'] });
    expect(takeEnqueued(world, 'x')).toContain('a');
  });

  it('queues the dependents of an object that is being deleted (rule 6)', () => {
    const world = createSyncedWorld({ set: {}, x: { owners: ['set'] } });
    world.delete('set', 'Foreground');
    expect(takeEnqueued(world, 'set')).toEqual(['x']);
  });

  it('records the new owners in the graph (rule 6)', () => {
    const world = createSyncedWorld({ a: {}, b: {}, x: { owners: ['a'] } });
    world.put('x', { owners: ['b'] });
    takeEnqueued(world);
    world.delete('b');
    expect(takeEnqueued(world, 'b'), 'x has moved from owner a to b, and b is gone').toEqual(['x']);
    world.delete('a');
    expect(takeEnqueued(world, 'a'), 'a is gone too').toEqual([]);
  });

  it("stops treating an object as a dependent once it's gone (rule 6)", () => {
    const world = createSyncedWorld({ a: {}, x: { owners: ['a'] } });
    world.delete('x');
    takeEnqueued(world);
    world.delete('a');
    expect(takeEnqueued(world, 'a'), 'x was deleted first, then a').toEqual([]);
  });
}
