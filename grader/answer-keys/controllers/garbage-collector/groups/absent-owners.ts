import { expect, it } from 'vitest';
import { broken, conflict } from '../world.ts';
import { world } from './graded-world.ts';

/** What becomes of an object whose owners are gone. */
export function testAbsentOwners(): void {
  it('deletes an object whose only owner is gone (rule 9)', () => {
    const w = world({ pod: { owners: ['set'] } });
    expect(w.look('pod')).toEqual(['delete pod']);
  });

  it('leaves an object alone if all its owners exist (rule 8)', () => {
    const w = world({ a: {}, b: {}, pod: { owners: ['a', 'b'] } });
    expect(w.look('pod')).toEqual([]);
  });

  it('keeps an object that never had an owner (rule 7)', () => {
    const w = world({ pod: {}, x: { owners: [] } });
    expect([w.look('pod'), w.look('x')], 'with no references, then with an empty array').toEqual([
      [],
      [],
    ]);
  });

  it('removes only the dangling references if an owner remains (rule 8)', () => {
    const w = world({ b: {}, d: {}, pod: { owners: ['a', '!b', 'c', 'd'] } });
    expect(w.look('pod'), 'b and d exist').toEqual(['owners of pod: b [blockOwnerDeletion], d']);
    expect(w.look('pod'), 'On the second sync').toEqual([]);
  });

  it('treats a controller like any other owner (rule 8)', () => {
    const w = world({ b: {}, x: { owners: ['!^a', 'b'] }, y: { owners: ['a', '!^b'] } });
    expect(w.look('x'), 'its controller is gone, but b exists').toEqual(['owners of x: b']);
    expect(w.look('y'), 'its controller exists, but a is gone').toEqual([
      'owners of y: b [blockOwnerDeletion] [controller]',
    ]);
  });

  it('deletes an object whose owners are all gone, however many it had (rule 9)', () => {
    const w = world({ pod: { owners: ['a', '!b', 'c'] } });
    expect(w.look('pod')).toEqual(['delete pod']);
  });

  it('treats a recreated owner as a different object (rule 7)', () => {
    const w = world({ pod: { owners: ['set'] } });
    w.cluster.server.place('configmaps', { metadata: { name: 'set', uid: 'u-new' } });
    expect(w.look('pod'), 'there is a new set with a different uid').toEqual(['delete pod']);
  });

  it('recognizes a new owner that reuses the name of a deleted one (rule 7)', () => {
    const w = world({ x: { owners: ['set'] } });
    expect(w.look('x'), 'set is gone').toEqual(['delete x']);
    w.put('set#2');
    w.put('y', { owners: ['set#2'] });
    expect(w.look('y'), 'a second set exists and owns y').toEqual([]);
  });

  it('leaves the cached references unmodified when a write fails (rule 7)', () => {
    const w = world({ b: {}, x: { owners: ['a', 'b'] } });
    w.cluster.fail({ verb: 'patch', resource: 'configmaps', nth: 1, error: broken });
    w.refuses('x');
    expect(w.look('x'), 'the first update of x was rejected').toEqual(['owners of x: b']);
  });

  it("treats an owner that isn't cached yet as existing (rule 7)", () => {
    const w = world({ pod: { owners: ['set'] } });
    w.cluster.deliver();
    w.put('set');
    expect(w.look('pod', 'are late'), 'set is new and not cached yet').toEqual([]);
  });

  it('deletes only the object being synced, not its dependents (rule 9)', () => {
    const w = world({ set: { owners: ['deployment'] }, pod: { owners: ['set'] } });
    expect(w.look('set')).toEqual(['delete set']);
  });

  it('throws from sync if the apiserver rejects a write (rule 9)', () => {
    for (const error of [broken, conflict]) {
      const w = world({ b: {}, x: { owners: ['a'] }, y: { owners: ['a', 'b'] } });
      for (const verb of ['delete', 'patch'] as const)
        w.cluster.fail({ verb, resource: 'configmaps', error });
      const why = `x has no owners left and y has one; the apiserver responds with ${error.code}`;
      expect([w.refuses('x'), w.refuses('y')], why).toEqual([true, true]);
    }
  });

  it('cascades the deletion of a Deployment one level at a time', () => {
    const w = world({
      deployment: {},
      set: { owners: ['!deployment'] },
      other: {},
      'pod-1': { owners: ['!set'] },
      'pod-2': { owners: ['!set'] },
      shared: { owners: ['set', 'other'] },
    });
    expect(w.settle(), 'all owners exist').toEqual([]);
    w.delete('deployment', 'Background');
    const [first, ...others] = w.settle();
    expect(first, 'after you delete the Deployment').toBe('delete set');
    expect(others.sort()).toEqual(['delete pod-1', 'delete pod-2', 'owners of shared: other']);
    expect(w.left()).toEqual(['other', 'shared (owners: other)']);
  });

  it('deletes a whole chain of ten objects', () => {
    const chain = Array.from({ length: 10 }, (_, i) => [`c${i + 1}`, { owners: [`c${i}`] }]);
    const w = world({ c0: {}, ...Object.fromEntries(chain) });
    w.settle();
    w.delete('c0');
    w.settle();
    expect(w.left()).toEqual([]);
  });

  it('keeps two objects that own each other until one is deleted', () => {
    const w = world({ a: { owners: ['!b'] }, b: { owners: ['!a'] } });
    expect(w.settle()).toEqual([]);
    w.delete('a');
    w.settle();
    expect(w.left(), 'after you delete a').toEqual([]);
  });
}
