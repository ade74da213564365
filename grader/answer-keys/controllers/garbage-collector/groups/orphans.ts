import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { GarbageCollector } from '#exercise/controllers/garbage-collector';
import * as reference from '#reference/controllers/garbage-collector';
import { anyDeletionScenario, runDeletionScenario } from '../arbitraries/deletion-scenarios.ts';
import { dependents, orphaning } from '../objects.ts';
import { conflict, serverError } from '../world.ts';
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
    const writes = world.sync('set');
    expect(writes.slice(0, 2).sort()).toEqual(['owners of x: none', 'owners of y: none']);
    expect(writes.slice(2)).toEqual(['finalizers of set: none']);
    expect(world.remaining()).toEqual(['x', 'y']);
  });

  it('keeps references to other owners, even absent ones (rule 13)', () => {
    const world = createWorld({ a: orphaning, x: { owners: ['!^b', '!a', 'c'] } });
    expect(world.sync('a')).toEqual([
      'owners of x: b [blockOwnerDeletion] [controller], c',
      'finalizers of a: none',
    ]);
  });

  it('also removes the reference from a dependent that is being deleted (rule 13)', () => {
    const world = createWorld({
      a: orphaning,
      x: { owners: ['!^a'], isDeleted: true, finalizers: ['x/y'] },
    });
    expect(world.sync('a')).toEqual(['owners of x: none', 'finalizers of a: none']);
  });

  it('tells apart two owners with the same name (rule 13)', () => {
    const world = createWorld({ a: orphaning, x: { owners: ['a', 'secret/a'] } });
    expect(world.sync('a')).toEqual(['owners of x: secret/a', 'finalizers of a: none']);
  });

  it('orphans many dependents, and keeps an owner whose uid has the same prefix (rule 13)', () => {
    const names = 'bcdfghjklmnp'.split('');
    const world = createWorld({ a: orphaning, ab: {}, ...dependents(names, ['a', 'ab']) });
    world.sync('a');
    expect(world.remaining(), 'a had 12 dependents').toEqual([
      'ab',
      ...names.map((name) => `${name} (owners: ab)`),
    ]);
  });

  it('releases an owner that has no dependents (rule 14)', () => {
    const world = createWorld({
      a: { isDeleted: true, finalizers: ['orphan', 'x/y'] },
      x: { owners: ['b'] },
    });
    expect(world.sync('a')).toEqual(['finalizers of a: x/y']);
  });

  it('still deletes an orphan along with its other owner (rules 9 and 13)', () => {
    const world = createWorld({ a: {}, b: {}, x: { owners: ['a', 'b'] }, y: { owners: ['a'] } });
    world.settle();
    world.delete('a', 'Orphan');
    world.settle();
    world.delete('b');
    world.settle();
    expect(world.remaining()).toEqual(['y']);
  });

  it("keeps the owner if a dependent can't be updated (rule 14)", () => {
    for (const error of [serverError, conflict]) {
      const world = createWorld({ a: orphaning, x: { owners: ['a'] } });
      world.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error });
      expect(world.syncThrows('a'), 'the apiserver rejects the update of x').toBe(true);
      expect(world.remaining()).toEqual(['a (being deleted; finalizers: orphan)', 'x (owners: a)']);
      expect(world.sync('a'), 'on the second sync').toEqual([
        'owners of x: none',
        'finalizers of a: none',
      ]);
    }
  });

  it('leaves the cached reference in place when removing it fails (rules 7 and 13)', () => {
    const world = createWorld({ a: orphaning, x: { owners: ['a', 'gone'] } });
    world.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error: serverError });
    world.syncThrows('a');
    expect(world.sync('x'), 'x is still owned by a, because its update was rejected').toEqual([
      'owners of x: a',
    ]);
  });

  it('throws from sync if the apiserver rejects the finalizer removal (rules 9 and 14)', () => {
    const world = createWorld({ a: orphaning });
    world.cluster.fail({ verb: 'patch', resource: 'configmaps', error: serverError });
    expect(world.syncThrows('a'), 'whether sync threw the error').toBe(true);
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
    expect(world.remaining()).toEqual(['set', 'pod (owners: set [blockOwnerDeletion])']);
  });

  it('handles random ownership graphs and deletions', () => {
    const property = fc.property(casesOf(anyDeletionScenario, 5), (scenarios) => {
      for (const scenario of scenarios) {
        const expected = runDeletionScenario(reference.GarbageCollector, scenario);
        const message = 'what remains at the start and after each deletion';
        expect(runDeletionScenario(GarbageCollector, scenario), message).toEqual(expected);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}
