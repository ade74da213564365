import { expect, it } from 'vitest';
import { broken, conflict } from '../world.ts';
import { world } from './graded-world.ts';

/** What becomes of an object whose owners are gone. */
export function testAbsentOwners(): void {
  it('an object whose only owner is gone is deleted (rule 9)', () => {
    const w = world({ pod: { owners: ['set'] } });
    expect(w.look('pod')).toEqual(['delete pod']);
  });

  it('an object whose owners are there stays as it is (rule 8)', () => {
    const w = world({ a: {}, b: {}, pod: { owners: ['a', 'b'] } });
    expect(w.look('pod')).toEqual([]);
  });

  it('an object that never had an owner stays (rule 7)', () => {
    const w = world({ pod: {}, x: { owners: [] } });
    expect([w.look('pod'), w.look('x')], 'without references, with an empty list').toEqual([
      [],
      [],
    ]);
  });

  it('if one owner is left, only the references to the others go (rule 8)', () => {
    const w = world({ b: {}, d: {}, pod: { owners: ['a', '!b', 'c', 'd'] } });
    expect(w.look('pod'), 'b and d are there').toEqual([
      'owners of pod: b [blockOwnerDeletion], d',
    ]);
    expect(w.look('pod'), 'at the second look').toEqual([]);
  });

  it('a controller is an owner like any other (rule 8)', () => {
    const w = world({ b: {}, x: { owners: ['!^a', 'b'] }, y: { owners: ['a', '!^b'] } });
    expect(w.look('x'), 'its controller is gone, but b is there').toEqual(['owners of x: b']);
    expect(w.look('y'), 'its controller is there, but a is gone').toEqual([
      'owners of y: b [blockOwnerDeletion] [controller]',
    ]);
  });

  it('if all owners are gone, the object is deleted, however many it had (rule 9)', () => {
    const w = world({ pod: { owners: ['a', '!b', 'c'] } });
    expect(w.look('pod')).toEqual(['delete pod']);
  });

  it('an owner that was made again is another object (rule 7)', () => {
    const w = world({ pod: { owners: ['set'] } });
    w.cluster.server.place('configmaps', { metadata: { name: 'set', uid: 'u-new' } });
    expect(w.look('pod'), 'there is a new set with another uid').toEqual(['delete pod']);
  });

  it('after an owner is gone, a new one can have its name (rule 7)', () => {
    const w = world({ x: { owners: ['set'] } });
    expect(w.look('x'), 'set is gone').toEqual(['delete x']);
    w.put('set#2');
    w.put('y', { owners: ['set#2'] });
    expect(w.look('y'), 'there is a second set, which owns y').toEqual([]);
  });

  it('as long as a change is not written, the cache has the old references (rule 7)', () => {
    const w = world({ b: {}, x: { owners: ['a', 'b'] } });
    w.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error: broken });
    w.refuses('x');
    expect(w.look('x'), 'the first change of x was refused').toEqual(['owners of x: b']);
  });

  it('an owner that the cache has not seen yet is there (rule 7)', () => {
    const w = world({ pod: { owners: ['set'] } });
    w.cluster.deliver();
    w.put('set');
    expect(w.look('pod', 'are late'), 'set is new, and the cache does not have it yet').toEqual([]);
  });

  it('the controller does not decide about dependents of a dependent (rule 9)', () => {
    const w = world({ set: { owners: ['deployment'] }, pod: { owners: ['set'] } });
    expect(w.look('set')).toEqual(['delete set']);
  });

  it('if the apiserver refuses a write, sync throws this (rule 9)', () => {
    for (const error of [broken, conflict]) {
      const w = world({ b: {}, x: { owners: ['a'] }, y: { owners: ['a', 'b'] } });
      for (const verb of ['delete', 'patch'] as const)
        w.cluster.fail({ verb, resource: 'configmaps', error });
      const why = `x has no owner any more, y has one; the apiserver says ${error.code}`;
      expect([w.refuses('x'), w.refuses('y')], why).toEqual([true, true]);
    }
  });

  it('you delete a Deployment: everything below it goes, one level after the other', () => {
    const w = world({
      deployment: {},
      set: { owners: ['!deployment'] },
      other: {},
      'pod-1': { owners: ['!set'] },
      'pod-2': { owners: ['!set'] },
      shared: { owners: ['set', 'other'] },
    });
    expect(w.settle(), 'all owners are there').toEqual([]);
    w.delete('deployment', 'Background');
    const [first, ...others] = w.settle();
    expect(first, 'you have deleted the deployment').toBe('delete set');
    expect(others.sort()).toEqual(['delete pod-1', 'delete pod-2', 'owners of shared: other']);
    expect(w.left()).toEqual(['other', 'shared (owners: other)']);
  });

  it('a chain of ten goes to its end', () => {
    const chain = Array.from({ length: 10 }, (_, i) => [`c${i + 1}`, { owners: [`c${i}`] }]);
    const w = world({ c0: {}, ...Object.fromEntries(chain) });
    w.settle();
    w.delete('c0');
    w.settle();
    expect(w.left()).toEqual([]);
  });

  it('two objects that own each other stay until one is deleted', () => {
    const w = world({ a: { owners: ['!b'] }, b: { owners: ['!a'] } });
    expect(w.settle()).toEqual([]);
    w.delete('a');
    w.settle();
    expect(w.left(), 'you have deleted a').toEqual([]);
  });
}
