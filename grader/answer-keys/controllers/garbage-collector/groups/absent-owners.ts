import { expect, it } from 'vitest';
import { conflict, serverError } from '../world.ts';
import { createWorld } from './create-world.ts';

/**
 * Tests collecting objects whose owners no longer exist. `createWorld` takes the existing objects
 * by name, so an owner that isn't listed is gone. An owner's prefix `!` sets blockOwnerDeletion,
 * and `^` marks the controller. `sync` and `settle` return the collector's writes. Rule numbers
 * refer to the exercise's brief.md.
 */
export function testAbsentOwners(): void {
  it('deletes an object whose only owner is gone (rule 9)', () => {
    const world = createWorld({ pod: { owners: ['set'] } });
    expect(world.sync('pod')).toEqual(['delete pod']);
  });

  it('leaves an object alone if all its owners exist (rule 8)', () => {
    const world = createWorld({ a: {}, b: {}, pod: { owners: ['a', 'b'] } });
    expect(world.sync('pod')).toEqual([]);
  });

  it('keeps an object that never had an owner (rule 7)', () => {
    const world = createWorld({ pod: {}, x: { owners: [] } });
    expect(
      [world.sync('pod'), world.sync('x')],
      'with no references, then with an empty array',
    ).toEqual([[], []]);
  });

  it('removes only the dangling references if an owner remains (rule 8)', () => {
    const world = createWorld({ b: {}, d: {}, pod: { owners: ['a', '!b', 'c', 'd'] } });
    expect(world.sync('pod'), 'b and d exist').toEqual([
      'owners of pod: b [blockOwnerDeletion], d',
    ]);
    expect(world.sync('pod'), 'On the second sync').toEqual([]);
  });

  it('treats a controller like any other owner (rule 8)', () => {
    const world = createWorld({ b: {}, x: { owners: ['!^a', 'b'] }, y: { owners: ['a', '!^b'] } });
    expect(world.sync('x'), 'its controller is gone, but b exists').toEqual(['owners of x: b']);
    expect(world.sync('y'), 'its controller exists, but a is gone').toEqual([
      'owners of y: b [blockOwnerDeletion] [controller]',
    ]);
  });

  it('deletes an object whose owners are all gone, however many it had (rule 9)', () => {
    const world = createWorld({ pod: { owners: ['a', '!b', 'c'] } });
    expect(world.sync('pod')).toEqual(['delete pod']);
  });

  it('treats a recreated owner as a different object (rule 7)', () => {
    const world = createWorld({ pod: { owners: ['set'] } });
    world.cluster.server.place('configmaps', { metadata: { name: 'set', uid: 'u-new' } });
    expect(world.sync('pod'), 'there is a new set with a different uid').toEqual(['delete pod']);
  });

  it('recognizes a new owner that reuses the name of a deleted one (rule 7)', () => {
    const world = createWorld({ x: { owners: ['set'] } });
    expect(world.sync('x'), 'set is gone').toEqual(['delete x']);
    world.put('set#2');
    world.put('y', { owners: ['set#2'] });
    expect(world.sync('y'), 'a second set exists and owns y').toEqual([]);
  });

  it('leaves the cached references unmodified when a write fails (rule 7)', () => {
    const world = createWorld({ b: {}, x: { owners: ['a', 'b'] } });
    world.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error: serverError });
    world.syncThrows('x');
    expect(world.sync('x'), 'the first update of x was rejected').toEqual(['owners of x: b']);
  });

  it("treats an owner that isn't cached yet as existing (rule 7)", () => {
    const world = createWorld({ pod: { owners: ['set'] } });
    world.cluster.deliver();
    world.put('set');
    expect(world.sync('pod', 'are late'), 'set is new and not cached yet').toEqual([]);
  });

  it('deletes only the object being synced, not its dependents (rule 9)', () => {
    const world = createWorld({ set: { owners: ['deployment'] }, pod: { owners: ['set'] } });
    expect(world.sync('set')).toEqual(['delete set']);
  });

  it('throws from sync if the apiserver rejects a write (rule 9)', () => {
    for (const error of [serverError, conflict]) {
      const world = createWorld({ b: {}, x: { owners: ['a'] }, y: { owners: ['a', 'b'] } });
      for (const verb of ['delete', 'patch'] as const)
        world.cluster.fail({ verb, resource: 'configmaps', error });
      const message = `x has no owners left and y has one; the apiserver responds with ${error.code}`;
      expect([world.syncThrows('x'), world.syncThrows('y')], message).toEqual([true, true]);
    }
  });

  it('cascades the deletion of a Deployment one level at a time', () => {
    const world = createWorld({
      deployment: {},
      set: { owners: ['!deployment'] },
      other: {},
      'pod-1': { owners: ['!set'] },
      'pod-2': { owners: ['!set'] },
      shared: { owners: ['set', 'other'] },
    });
    expect(world.settle(), 'all owners exist').toEqual([]);
    world.delete('deployment', 'Background');
    const [first, ...others] = world.settle();
    expect(first, 'after you delete the Deployment').toBe('delete set');
    expect(others.sort()).toEqual(['delete pod-1', 'delete pod-2', 'owners of shared: other']);
    expect(world.remaining()).toEqual(['other', 'shared (owners: other)']);
  });

  it('deletes a whole chain of ten objects', () => {
    const chain = Array.from({ length: 10 }, (_, i) => [`c${i + 1}`, { owners: [`c${i}`] }]);
    const world = createWorld({ c0: {}, ...Object.fromEntries(chain) });
    world.settle();
    world.delete('c0');
    world.settle();
    expect(world.remaining()).toEqual([]);
  });

  it('keeps two objects that own each other until one is deleted', () => {
    const world = createWorld({ a: { owners: ['!b'] }, b: { owners: ['!a'] } });
    expect(world.settle()).toEqual([]);
    world.delete('a');
    world.settle();
    expect(world.remaining(), 'after you delete a').toEqual([]);
  });
}
