import { type Assertion, expect, it } from 'vitest';
import { dependents, type ObjectSpec } from '../objects.ts';
import type { World } from '../world.ts';
import { createWorld } from './create-world.ts';

/** Creates a cluster whose objects are already in the graph and whose queue is empty. */
function createSyncedWorld(objects: Readonly<Record<string, ObjectSpec>>): World {
  const world = createWorld(objects);
  world.processChanges();
  return world;
}

/** Processes pending changes, and starts an assertion about the neighbors that were queued. */
function expectQueued(world: World, changed: string, note: string): Assertion {
  const queued = world.processChanges().filter((name) => name !== changed);
  return expect(
    queued,
    `${note}. Compared: the newly queued objects other than ${changed}, sorted`,
  );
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
    expectQueued(
      world,
      'set',
      'The dependents of set are x and y, which the earlier calls to #change had to record in the graph',
    ).toEqual(['x', 'y']);
    const names = 'bcdfghjklmnp'.split('');
    const many = createSyncedWorld({ a: {}, ...dependents(names, ['a']) });
    many.delete('a');
    expectQueued(many, 'a', 'The object a had 12 dependents').toEqual(names);
  });

  it('queues the owners of an object that is gone (rule 6)', () => {
    const world = createSyncedWorld({ a: {}, b: {}, c: {}, x: { owners: ['a', 'b'] } });
    world.delete('x');
    expectQueued(world, 'x', 'Before this change, the owners of x were a and b').toEqual([
      'a',
      'b',
    ]);
  });

  it('queues an owner that an object has just lost (rule 6)', () => {
    const world = createSyncedWorld({ a: {}, b: {}, x: { owners: ['a', 'b'] } });
    world.put('x', { owners: ['b'] });
    expectQueued(
      world,
      'x',
      'Before this change, a was an owner of x, so it must be in the queue',
    ).toContain('a');
  });

  it('queues the dependents of an object that is being deleted (rule 6)', () => {
    const world = createSyncedWorld({ set: {}, x: { owners: ['set'] } });
    world.delete('set', 'Foreground');
    expectQueued(world, 'set', 'The only dependent of set is x').toEqual(['x']);
  });

  it('records the new owners in the graph (rule 6)', () => {
    const world = createSyncedWorld({ a: {}, b: {}, x: { owners: ['a'] } });
    world.put('x', { owners: ['b'] });
    world.processChanges();
    world.delete('b');
    expectQueued(world, 'b', 'The object x has moved from the owner a to b').toEqual(['x']);
    world.delete('a');
    expectQueued(world, 'a', 'The object x has moved to b, so a has no dependents').toEqual([]);
  });

  it("stops treating an object as a dependent once it's gone (rule 6)", () => {
    const world = createSyncedWorld({ a: {}, x: { owners: ['a'] } });
    world.delete('x');
    world.processChanges();
    world.delete('a');
    expectQueued(world, 'a', 'The object x was deleted first, so a has no dependents').toEqual([]);
  });
}
