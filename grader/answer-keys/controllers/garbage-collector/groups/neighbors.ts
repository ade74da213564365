import { expect, it } from 'vitest';
import { dependents, type ObjectSpec } from '../objects.ts';
import type { World } from '../world.ts';
import { createWorld } from './create-world.ts';

/** Creates a cluster whose objects are already in the graph and whose queue is empty. */
function createSyncedWorld(objects: Readonly<Record<string, ObjectSpec>>): World {
  const w = createWorld(objects);
  w.sync('nobody');
  w.takeQueue();
  return w;
}

/**
 * Processes pending events and returns the objects that were enqueued, other than the `changed`
 * ones.
 */
function takeEnqueued(w: World, ...changed: string[]): string[] {
  w.sync('nobody');
  return w.takeQueue().filter((name) => !changed.includes(name));
}

/** Tests that a change to an object requeues its owners and dependents. */
export function testNeighbors(): void {
  it('queues the dependents of an object that is gone (rule 6)', () => {
    const w = createSyncedWorld({ set: {}, x: { owners: ['set'] }, y: { owners: ['set'] }, z: {} });
    w.delete('set');
    expect(takeEnqueued(w, 'set')).toEqual(['x', 'y']);
    const names = 'bcdfghjklmnp'.split('');
    const many = createSyncedWorld({ a: {}, ...dependents(names, ['a']) });
    many.delete('a');
    expect(takeEnqueued(many, 'a'), 'a had 12 dependents').toEqual(names);
  });

  it('queues the owners of an object that is gone (rule 6)', () => {
    const w = createSyncedWorld({ a: {}, b: {}, c: {}, x: { owners: ['a', 'b'] } });
    w.delete('x');
    expect(takeEnqueued(w, 'x')).toEqual(['a', 'b']);
  });

  it('queues an owner that an object has just lost (rule 6)', () => {
    const w = createSyncedWorld({ a: {}, b: {}, x: { owners: ['a', 'b'] } });
    w.put('x', { owners: ['b'] });
    expect(takeEnqueued(w, 'x')).toContain('a');
  });

  it('queues the dependents of an object that is being deleted (rule 6)', () => {
    const w = createSyncedWorld({ set: {}, x: { owners: ['set'] } });
    w.delete('set', 'Foreground');
    expect(takeEnqueued(w, 'set')).toEqual(['x']);
  });

  it('records the new owners in the graph (rule 6)', () => {
    const w = createSyncedWorld({ a: {}, b: {}, x: { owners: ['a'] } });
    w.put('x', { owners: ['b'] });
    takeEnqueued(w);
    w.delete('b');
    expect(takeEnqueued(w, 'b'), 'x has moved from owner a to b, and b is gone').toEqual(['x']);
    w.delete('a');
    expect(takeEnqueued(w, 'a'), 'a is gone too').toEqual([]);
  });

  it("stops treating an object as a dependent once it's gone (rule 6)", () => {
    const w = createSyncedWorld({ a: {}, x: { owners: ['a'] } });
    w.delete('x');
    takeEnqueued(w);
    w.delete('a');
    expect(takeEnqueued(w, 'a'), 'x was deleted first, then a').toEqual([]);
  });
}
