import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { GarbageCollector } from '#exercise/controllers/garbage-collector';
import * as reference from '#reference/controllers/garbage-collector';
import { anyDeletionScenario, runDeletionScenario } from '../arbitraries/deletion-scenarios.ts';
import { dependents, orphaning } from '../objects.ts';
import { conflict, serverError } from '../world.ts';
import { createWorld } from './create-world.ts';

/** Tests the orphan policy, which deletes an owner but keeps its dependents. */
export function testOrphans(): void {
  it('removes the references from the dependents, then releases the owner (rules 13 and 14)', () => {
    const w = createWorld({ set: orphaning, x: { owners: ['!set'] }, y: { owners: ['set'] } });
    const writes = w.sync('set');
    expect(writes.slice(0, 2).sort()).toEqual(['owners of x: none', 'owners of y: none']);
    expect(writes.slice(2)).toEqual(['finalizers of set: none']);
    expect(w.remaining()).toEqual(['x', 'y']);
  });

  it('keeps references to other owners, even absent ones (rule 13)', () => {
    const w = createWorld({ a: orphaning, x: { owners: ['!^b', '!a', 'c'] } });
    expect(w.sync('a')).toEqual([
      'owners of x: b [blockOwnerDeletion] [controller], c',
      'finalizers of a: none',
    ]);
  });

  it('also removes the reference from a dependent that is being deleted (rule 13)', () => {
    const w = createWorld({
      a: orphaning,
      x: { owners: ['!^a'], isDeleted: true, finalizers: ['x/y'] },
    });
    expect(w.sync('a')).toEqual(['owners of x: none', 'finalizers of a: none']);
  });

  it('tells apart two owners with the same name (rule 13)', () => {
    const w = createWorld({ a: orphaning, x: { owners: ['a', 'secret/a'] } });
    expect(w.sync('a')).toEqual(['owners of x: secret/a', 'finalizers of a: none']);
  });

  it('orphans many dependents, and keeps an owner whose uid has the same prefix (rule 13)', () => {
    const names = 'bcdfghjklmnp'.split('');
    const w = createWorld({ a: orphaning, ab: {}, ...dependents(names, ['a', 'ab']) });
    w.sync('a');
    expect(w.remaining(), 'a had 12 dependents').toEqual([
      'ab',
      ...names.map((name) => `${name} (owners: ab)`),
    ]);
  });

  it('releases an owner that has no dependents (rule 14)', () => {
    const w = createWorld({
      a: { isDeleted: true, finalizers: ['orphan', 'x/y'] },
      x: { owners: ['b'] },
    });
    expect(w.sync('a')).toEqual(['finalizers of a: x/y']);
  });

  it('still deletes an orphan along with its other owner (rules 9 and 13)', () => {
    const w = createWorld({ a: {}, b: {}, x: { owners: ['a', 'b'] }, y: { owners: ['a'] } });
    w.settle();
    w.delete('a', 'Orphan');
    w.settle();
    w.delete('b');
    w.settle();
    expect(w.remaining()).toEqual(['y']);
  });

  it("keeps the owner if a dependent can't be updated (rule 14)", () => {
    for (const error of [serverError, conflict]) {
      const w = createWorld({ a: orphaning, x: { owners: ['a'] } });
      w.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error });
      expect(w.syncThrows('a'), 'the apiserver rejects the update of x').toBe(true);
      expect(w.remaining()).toEqual(['a (being deleted; finalizers: orphan)', 'x (owners: a)']);
      expect(w.sync('a'), 'on the second sync').toEqual([
        'owners of x: none',
        'finalizers of a: none',
      ]);
    }
  });

  it('leaves the cached reference in place when removing it fails (rules 7 and 13)', () => {
    const w = createWorld({ a: orphaning, x: { owners: ['a', 'gone'] } });
    w.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error: serverError });
    w.syncThrows('a');
    expect(w.sync('x'), 'x is still owned by a, because its update was rejected').toEqual([
      'owners of x: a',
    ]);
  });

  it('throws from sync if the apiserver rejects the finalizer removal (rules 9 and 14)', () => {
    const w = createWorld({ a: orphaning });
    w.cluster.fail({ verb: 'patch', resource: 'configmaps', error: serverError });
    expect(w.syncThrows('a'), 'whether sync threw the error').toBe(true);
  });

  it('keeps the ReplicaSet and Pods when a Deployment is deleted with the orphan policy', () => {
    const w = createWorld({
      deployment: {},
      set: { owners: ['!deployment'] },
      pod: { owners: ['!set'] },
    });
    w.settle();
    w.delete('deployment', 'Orphan');
    w.settle();
    expect(w.remaining()).toEqual(['set', 'pod (owners: set [blockOwnerDeletion])']);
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
