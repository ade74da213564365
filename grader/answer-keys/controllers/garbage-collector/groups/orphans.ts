import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { GarbageCollector } from '#exercise/controllers/garbage-collector';
import * as reference from '#reference/controllers/garbage-collector';
import { anyFamily, playFamily } from '../any/families.ts';
import { dependents, orphaning } from '../objects.ts';
import { broken, conflict } from '../world.ts';
import { world } from './graded-world.ts';

/** Owners that leave their dependents behind. */
export function testOrphans(): void {
  it('the dependents forget their owner, and then it goes (rules 13 and 14)', () => {
    const w = world({ set: orphaning, x: { owners: ['!set'] }, y: { owners: ['set'] } });
    const writes = w.look('set');
    expect(writes.slice(0, 2).sort()).toEqual(['owners of x: none', 'owners of y: none']);
    expect(writes.slice(2)).toEqual(['finalizers of set: none']);
    expect(w.left()).toEqual(['x', 'y']);
  });

  it('their other owners stay, even if they are gone (rule 13)', () => {
    const w = world({ a: orphaning, x: { owners: ['!^b', '!a', 'c'] } });
    expect(w.look('a')).toEqual([
      'owners of x: b [blockOwnerDeletion] [controller], c',
      'finalizers of a: none',
    ]);
  });

  it('a dependent that is being deleted forgets its owner, too (rule 13)', () => {
    const w = world({ a: orphaning, x: { owners: ['!^a'], isDeleted: true, finalizers: ['x/y'] } });
    expect(w.look('a')).toEqual(['owners of x: none', 'finalizers of a: none']);
  });

  it('another owner can have the same name (rule 13)', () => {
    const w = world({ a: orphaning, x: { owners: ['a', 'secret/a'] } });
    expect(w.look('a')).toEqual(['owners of x: secret/a', 'finalizers of a: none']);
  });

  it('an owner can leave many orphans, and one whose uid begins alike stays (rule 13)', () => {
    const names = 'bcdfghjklmnp'.split('');
    const w = world({ a: orphaning, ab: {}, ...dependents(names, ['a', 'ab']) });
    w.look('a');
    expect(w.left(), 'a had 12 dependents').toEqual([
      'ab',
      ...names.map((name) => `${name} (owners: ab)`),
    ]);
  });

  it('an owner without dependents just goes (rule 14)', () => {
    const w = world({
      a: { isDeleted: true, finalizers: ['orphan', 'x/y'] },
      x: { owners: ['b'] },
    });
    expect(w.look('a')).toEqual(['finalizers of a: x/y']);
  });

  it('an orphan still goes with its other owner (rules 9 and 13)', () => {
    const w = world({ a: {}, b: {}, x: { owners: ['a', 'b'] }, y: { owners: ['a'] } });
    w.settle();
    w.delete('a', 'Orphan');
    w.settle();
    w.delete('b');
    w.settle();
    expect(w.left()).toEqual(['y']);
  });

  it('if a dependent cannot forget its owner, the owner stays (rule 14)', () => {
    for (const error of [broken, conflict]) {
      const w = world({ a: orphaning, x: { owners: ['a'] } });
      w.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error });
      expect(w.refuses('a'), 'the apiserver refuses the change of x').toBe(true);
      expect(w.left()).toEqual(['a (being deleted; finalizers: orphan)', 'x (owners: a)']);
      expect(w.look('a'), 'the second time').toEqual([
        'owners of x: none',
        'finalizers of a: none',
      ]);
    }
  });

  it('as long as an object has not lost a reference, the cache has it, too (rules 7 and 13)', () => {
    const w = world({ a: orphaning, x: { owners: ['a', 'gone'] } });
    w.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error: broken });
    w.refuses('a');
    expect(w.look('x'), 'x still has the owner a, because its change was refused').toEqual([
      'owners of x: a',
    ]);
  });

  it('if the apiserver refuses to remove the finalizer, sync throws this (rules 9 and 14)', () => {
    const w = world({ a: orphaning });
    w.cluster.fail({ verb: 'patch', resource: 'configmaps', error: broken });
    expect(w.refuses('a'), 'true means that sync throws it').toBe(true);
  });

  it('you delete a Deployment and leave orphans: its ReplicaSet and the Pods stay', () => {
    const w = world({
      deployment: {},
      set: { owners: ['!deployment'] },
      pod: { owners: ['!set'] },
    });
    w.settle();
    w.delete('deployment', 'Orphan');
    w.settle();
    expect(w.left()).toEqual(['set', 'pod (owners: set [blockOwnerDeletion])']);
  });

  it('whatever the family, and whatever you delete', () => {
    const property = fc.property(casesOf(anyFamily, 5), (families) => {
      for (const family of families) {
        const left = playFamily(reference.GarbageCollector, family);
        const why = 'what is left at first, and after each of your deletions';
        expect(playFamily(GarbageCollector, family), why).toEqual(left);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}
