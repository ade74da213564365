import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { GarbageCollector } from '#exercise/controllers/garbage-collector';
import * as reference from '#reference/controllers/garbage-collector';
import { anyDeletionScenario, runDeletionScenario } from '../arbitraries/deletion-scenarios.ts';
import { dependents, orphaning } from '../objects.ts';
import { conflict, serverError } from '../world.ts';
import { expectRemaining, expectSyncToThrow, expectWrites } from './assertions.ts';
import { createWorld } from './create-world.ts';

/**
 * Tests the orphan policy, which deletes an owner but keeps its dependents. The collector removes
 * their references to it, then releases it by removing its finalizer.
 * An owner's prefix `!` sets blockOwnerDeletion, and `^` marks the controller. `sync` returns the
 * collector's writes. Rule numbers refer to the exercise's brief.md.
 */
export function testOrphans(): void {
  it('removes the references from the dependents, then releases the owner (rules 13 and 14)', () => {
    const world = createWorld({ set: orphaning, x: { owners: ['!set'] }, y: { owners: ['set'] } });
    const writes = world.writesOfSync('set');
    const patches = ['patch x: owners = none', 'patch y: owners = none'];
    if (writes[0] === patches[1]) patches.reverse();
    const rule = patches.every((patch) => writes.includes(patch)) ? 14 : 13;
    expect(
      writes,
      `Rule ${rule}: Both \`x\` and \`y\` must lose their reference, in either order, before \`set\` is released. Compared: your writes to the apiserver, in order`,
    ).toEqual([...patches, 'patch set: finalizers = none']);
    expectRemaining(world, 'Only set was deleted').toEqual(['x', 'y']);
  });

  it('keeps references to other owners, even absent ones (rule 13)', () => {
    const world = createWorld({ a: orphaning, x: { owners: ['!^b', '!a', 'c'] } });
    expectWrites(world.sync('a'), 'Only the reference to a should go').toEqual([
      'patch x: owners = b [blockOwnerDeletion] [controller], c',
      'patch a: finalizers = none',
    ]);
  });

  it('also removes the reference from a dependent that is being deleted (rule 13)', () => {
    const world = createWorld({
      a: orphaning,
      x: { owners: ['!^a'], isDeleted: true, finalizers: ['x/y'] },
    });
    expectWrites(
      world.sync('a'),
      'The dependent x is being deleted, but still refers to a',
    ).toEqual(['patch x: owners = none', 'patch a: finalizers = none']);
  });

  it('tells apart two owners with the same name (rule 13)', () => {
    const world = createWorld({ a: orphaning, x: { owners: ['a', 'secret/a'] } });
    expectWrites(
      world.sync('a'),
      'The other owner, secret/a, is also named a but has another uid',
    ).toEqual(['patch x: owners = secret/a', 'patch a: finalizers = none']);
  });

  it('orphans many dependents, and keeps an owner whose uid has the same prefix (rule 13)', () => {
    const names = 'bcdfghjklmnp'.split('');
    const world = createWorld({ a: orphaning, ab: {}, ...dependents(names, ['a', 'ab']) });
    world.sync('a');
    expectRemaining(
      world,
      'All 12 dependents are owned by both a (uid u-a) and ab (uid u-ab)',
    ).toEqual(['ab', ...names.map((name) => `${name} (owners: ab)`)]);
  });

  it('releases an owner that has no dependents (rule 14)', () => {
    const world = createWorld({
      a: { isDeleted: true, finalizers: ['orphan', 'x/y'] },
      x: { owners: ['b'] },
    });
    expectWrites(world.sync('a'), 'No object refers to a').toEqual(['patch a: finalizers = x/y']);
  });

  it('still deletes an orphan along with its other owner (rules 9 and 13)', () => {
    const world = createWorld({ a: {}, b: {}, x: { owners: ['a', 'b'] }, y: { owners: ['a'] } });
    world.settle();
    world.delete('a', 'Orphan');
    world.settle();
    world.delete('b');
    world.settle();
    expectRemaining(world, 'Once a is gone, x should be owned by b alone, and y by nobody').toEqual(
      ['y'],
    );
  });

  it("keeps the owner if a dependent can't be updated (rule 14)", () => {
    for (const error of [serverError, conflict]) {
      const world = createWorld({ a: orphaning, x: { owners: ['a'] } });
      world.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error });
      expectSyncToThrow(world, 'a', 'the patch of x');
      expectRemaining(world, 'The patch of x was rejected, so x still refers to a').toEqual([
        'a (being deleted; finalizers: orphan)',
        'x (owners: a)',
      ]);
      expectWrites(
        world.sync('a'),
        'The first patch of x was rejected, so x still refers to a',
      ).toEqual(['patch x: owners = none', 'patch a: finalizers = none']);
    }
  });

  it('still counts a reference after removing it fails (rules 7 and 13)', () => {
    const world = createWorld({ a: orphaning, x: { owners: ['a', 'gone'] } });
    world.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error: serverError });
    world.trySync('a');
    expectWrites(
      world.sync('x'),
      'Rule 7: The first patch of x was rejected, so x still refers to the solid owner a',
    ).toEqual(['patch x: owners = a']);
  });

  it('throws from sync if the apiserver rejects the finalizer removal (rules 9 and 14)', () => {
    const world = createWorld({ a: orphaning });
    world.cluster.fail({ verb: 'patch', resource: 'configmaps', error: serverError });
    expectSyncToThrow(world, 'a', 'the removal of the finalizer');
  });

  it('keeps the ReplicaSet and Pods when a Deployment is deleted with the orphan policy', () => {
    const world = createWorld({
      deployment: {},
      set: { owners: ['!deployment'] },
      pod: { owners: ['!set'] },
    });
    world.settle();
    world.delete('deployment', 'Orphan');
    world.settle();
    expectRemaining(world, 'Rules 13 and 14: Only set referred to deployment').toEqual([
      'set',
      'pod (owners: set [blockOwnerDeletion])',
    ]);
  });

  it('handles random ownership graphs and deletions', async () => {
    const property = fc.property(casesOf(anyDeletionScenario, 5), (scenarios) => {
      for (const scenario of scenarios) {
        const expected = runDeletionScenario(reference.GarbageCollector, scenario);
        runDeletionScenario(GarbageCollector, scenario, (remaining, step) =>
          expect(remaining, 'Rules 8 to 14. Compared: The objects that still exist').toEqual(
            expected[step],
          ),
        );
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
