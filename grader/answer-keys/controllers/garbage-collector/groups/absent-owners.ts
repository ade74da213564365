import { expect, it } from 'vitest';
import { conflict, serverError } from '../world.ts';
import { expectRemaining, expectSyncToThrow, expectWrites } from './assertions.ts';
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
    expectWrites(world.sync('pod'), 'The only owner of pod is absent').toEqual(['delete pod']);
  });

  it('leaves an object alone if all its owners exist (rule 8)', () => {
    const world = createWorld({ a: {}, b: {}, pod: { owners: ['a', 'b'] } });
    expectWrites(world.sync('pod'), 'Both owners of pod are solid').toEqual([]);
  });

  it('keeps an object that never had an owner (rule 7)', () => {
    const world = createWorld({ pod: {}, x: { owners: [] } });
    expectWrites(world.sync('pod'), 'The object pod has no ownerReferences').toEqual([]);
    expectWrites(world.sync('x'), 'The object x has an empty array of references').toEqual([]);
  });

  it('removes only the dangling references if an owner remains (rule 8)', () => {
    const world = createWorld({ b: {}, d: {}, pod: { owners: ['a', '!b', 'c', 'd'] } });
    expectWrites(
      world.writesOfSync('pod'),
      'The owners b and d are solid, and a and c are absent, so pod stays and needs just one write',
    ).toEqual(['patch pod: owners = b [blockOwnerDeletion], d']);
    expectWrites(world.sync('pod'), 'Both remaining owners are solid').toEqual([]);
  });

  it('treats a controller like any other owner (rule 8)', () => {
    const world = createWorld({ b: {}, x: { owners: ['!^a', 'b'] }, y: { owners: ['a', '!^b'] } });
    expectWrites(world.sync('x'), 'The controller a is absent, but b is solid').toEqual([
      'patch x: owners = b',
    ]);
    expectWrites(world.sync('y'), 'The controller b is solid, but a is absent').toEqual([
      'patch y: owners = b [blockOwnerDeletion] [controller]',
    ]);
  });

  it('deletes an object whose owners are all gone, however many it had (rule 9)', () => {
    const world = createWorld({ pod: { owners: ['a', '!b', 'c'] } });
    expectWrites(world.sync('pod'), 'All three owners are absent').toEqual(['delete pod']);
  });

  it('treats a recreated owner as a different object (rule 7)', () => {
    const world = createWorld({ pod: { owners: ['set'] } });
    world.cluster.server.place('configmaps', { metadata: { name: 'set', uid: 'u-new' } });
    expectWrites(
      world.sync('pod'),
      'Rules 2 and 7: A new object named set has been created, with a different uid',
    ).toEqual(['delete pod']);
  });

  it('recognizes a new owner that reuses the name of a deleted one (rule 7)', () => {
    const world = createWorld({ x: { owners: ['set'] } });
    expectWrites(world.sync('x'), 'Rule 9: The only owner of x is absent').toEqual(['delete x']);
    world.put('set#2');
    world.put('y', { owners: ['set#2'] });
    expectWrites(
      world.sync('y'),
      'Rules 7 and 8: The owner of y, set#2, is a new object named set, and is solid',
    ).toEqual([]);
  });

  it('tries again to remove an absent owner after a write fails (rule 7)', () => {
    const world = createWorld({ b: {}, x: { owners: ['a', 'b'] } });
    world.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error: serverError });
    world.trySync('x');
    expectWrites(
      world.sync('x'),
      'The apiserver rejected the first patch, so x still refers to the absent a',
    ).toEqual(['patch x: owners = b']);
  });

  it("treats an owner that isn't cached yet as existing (rule 7)", () => {
    const world = createWorld({ pod: { owners: ['set'] } });
    world.cluster.deliver();
    world.put('set');
    expectWrites(
      world.sync('pod', 'are late'),
      "The owner set isn't in the cache yet, but findOwner finds it",
    ).toEqual([]);
  });

  it('deletes only the object being synced, not its dependents (rule 9)', () => {
    const world = createWorld({ set: { owners: ['deployment'] }, pod: { owners: ['set'] } });
    expectWrites(
      world.sync('set'),
      'Rules 9 and 11: The owner of set is absent, not waiting. The owner of pod still exists',
    ).toEqual(['delete set']);
  });

  it('throws from sync if the apiserver rejects a write (rule 9)', () => {
    for (const error of [serverError, conflict]) {
      const world = createWorld({ b: {}, x: { owners: ['a'] }, y: { owners: ['a', 'b'] } });
      for (const verb of ['delete', 'patch'] as const)
        world.cluster.fail({ verb, resource: 'configmaps', error });
      expectSyncToThrow(world, 'x', `the deletion of x with ${error.code}`);
      expectSyncToThrow(world, 'y', `the patch of y with ${error.code}`);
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
    expectWrites(world.settle(), 'Rule 8: All owners are solid').toEqual([]);
    world.delete('deployment', 'Background');
    const [first, ...others] = world.settle();
    expect(
      first,
      'Rules 6 and 9: The only owner of set is gone. Compared: your first write after the deletion',
    ).toBe('delete set');
    expect(
      others.sort(),
      'Rules 6, 8 and 9: Of the dependents of set, only shared has another owner. Compared: your writes after deleting set, sorted',
    ).toEqual(['delete pod-1', 'delete pod-2', 'patch shared: owners = other']);
    expectRemaining(world, 'Rules 8 and 9: Only shared has a solid owner').toEqual([
      'other',
      'shared (owners: other)',
    ]);
  });

  it('deletes a whole chain of ten objects', () => {
    const chain = Array.from({ length: 10 }, (_, i) => [`c${i + 1}`, { owners: [`c${i}`] }]);
    const world = createWorld({ c0: {}, ...Object.fromEntries(chain) });
    world.settle();
    world.delete('c0');
    world.settle();
    expectRemaining(
      world,
      'Rules 6 and 9: Each object owns the next, and the first was deleted',
    ).toEqual([]);
  });

  it('keeps two objects that own each other until one is deleted', () => {
    const world = createWorld({ a: { owners: ['!b'] }, b: { owners: ['!a'] } });
    expectWrites(world.settle(), 'Rule 8: Each object has a solid owner').toEqual([]);
    world.delete('a');
    world.settle();
    expectRemaining(world, 'Rules 6 and 9: The only owner of b was deleted').toEqual([]);
  });
}
