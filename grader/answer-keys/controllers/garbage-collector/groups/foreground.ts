import { expect, it } from 'vitest';
import { dependents, refer, waiting } from '../objects.ts';
import { broken } from '../world.ts';
import { world } from './graded-world.ts';

/** Owners that wait for their dependents. */
export function testForeground(): void {
  it('an owner waits for a dependent that blocks it, and then it goes (rule 10)', () => {
    const w = world({ set: waiting, pod: { owners: ['!set'] } });
    expect(w.look('set'), 'pod is there').toEqual([]);
    w.remove('pod');
    expect(w.look('set'), 'pod is gone').toEqual(['finalizers of set: none']);
    expect(w.left()).toEqual([]);
  });

  it('it does not wait for a dependent that does not block it (rule 10)', () => {
    const w = world({ set: waiting, pod: { owners: ['^set'] }, x: { owners: ['!other'] } });
    expect(w.look('set')).toEqual(['finalizers of set: none']);
  });

  it('a dependent can block one owner and not the other one (rule 10)', () => {
    const w = world({ a: waiting, b: waiting, pod: { owners: ['!a', 'b'] } });
    expect([w.look('a'), w.look('b')]).toEqual([[], ['finalizers of b: none']]);
  });

  it('another owner can have the same name (rule 10)', () => {
    const w = world({ a: waiting, pod: { owners: ['a', '!secret/a'] } });
    expect(w.look('a'), 'pod blocks only the Secret a').toEqual(['finalizers of a: none']);
  });

  it('one dependent of many is enough to block it (rule 10)', () => {
    const w = world({
      a: waiting,
      x: { owners: ['a'] },
      y: { owners: ['!a'] },
      z: { owners: ['a'] },
    });
    expect(w.look('a')).toEqual([]);
    const others = dependents('bcdfghjklmnp'.split(''), ['a']);
    const many = world({ a: waiting, ...others, q: { owners: ['!a'] } });
    expect(many.look('a'), 'a has 13 dependents, and only q blocks it').toEqual([]);
  });

  it('other finalizers stay (rule 10)', () => {
    const w = world({ a: { isDeleted: true, finalizers: ['x/y', 'foregroundDeletion'] } });
    expect(w.look('a')).toEqual(['finalizers of a: x/y']);
  });

  it('a dependent without dependents is just deleted (rules 9 and 11)', () => {
    const w = world({ set: waiting, pod: { owners: ['!set'] }, x: { owners: ['set'] } });
    expect([w.look('pod'), w.look('x')]).toEqual([['delete pod'], ['delete x']]);
  });

  it('a dependent that has dependents is deleted in the foreground, too (rule 11)', () => {
    const w = world({
      deployment: waiting,
      set: { owners: ['!deployment'] },
      pod: { owners: ['set'] },
    });
    expect(w.look('set')).toEqual(['delete set (Foreground)']);
  });

  it('a dependent that is being deleted is still there (rule 11)', () => {
    const w = world({
      deployment: waiting,
      set: { owners: ['!deployment'] },
      pod: { owners: ['set'], isDeleted: true, finalizers: ['x/y'] },
    });
    expect(w.look('set'), 'something still holds pod').toEqual(['delete set (Foreground)']);
  });

  it('if one owner waits and the other is absent, it is the same (rule 11)', () => {
    const w = world({ b: waiting, set: { owners: ['a', 'b'] }, pod: { owners: ['set'] } });
    expect(w.look('set'), 'a is gone, b waits').toEqual(['delete set (Foreground)']);
  });

  it('if no owner waits, it is not deleted in the foreground (rule 11)', () => {
    const w = world({ set: { owners: ['deployment'] }, pod: { owners: ['!set'] } });
    expect(w.look('set'), 'its owner is gone').toEqual(['delete set']);
  });

  it('if another owner is solid, the object leaves the one that waits (rule 8)', () => {
    const w = world({ a: waiting, b: {}, set: { owners: ['!a', 'b'] }, pod: { owners: ['set'] } });
    expect(w.look('set'), 'a waits, b is solid').toEqual(['owners of set: b']);
  });

  it('each owner counts, wherever its reference stands (rules 8, 9 and 11)', () => {
    const look = (...owners: string[]) =>
      world({ a: waiting, b: {}, set: { owners }, pod: { owners: ['set'] } }).look('set');
    expect(look('gone', 'a', 'b'), 'only b is solid').toEqual(['owners of set: b']);
    expect(look('b', '^a'), 'b is solid, and its controller waits').toEqual(['owners of set: b']);
    expect(look('a', '^gone'), 'a waits, and its controller is gone').toEqual([
      'delete set (Foreground)',
    ]);
  });

  it('two ways lead to one object, and it goes with the second (rules 8 to 11)', () => {
    const w = world({
      a: {},
      b: { owners: ['!a'] },
      c: { owners: ['!a'] },
      d: { owners: ['!b', '!c'] },
    });
    w.settle();
    w.delete('a', 'Foreground');
    w.settle();
    expect(w.left()).toEqual([]);
  });

  it('in a cycle, the object first stops blocking its owners (rule 12)', () => {
    const w = world({ a: { ...waiting, owners: ['!b'] }, b: { owners: ['!a', '!gone', 'lost'] } });
    expect(w.look('b'), 'a waits, and it is both owner and dependent of b').toEqual([
      'owners of b: a, gone, lost',
    ]);
    expect(w.look('b'), 'b blocks nobody any more').toEqual(['delete b (Foreground)']);
  });

  it('a reference that does not block any more keeps its other fields (rule 12)', () => {
    const w = world({ a: { ...waiting, owners: ['!b'] }, b: { owners: ['!^a'] } });
    w.look('b');
    const { metadata } = w.cluster.server.get('configmaps', 'default', 'b');
    expect(metadata.ownerReferences, 'a is the controller of b').toMatchObject([refer('^a')]);
  });

  it('if no owner waits, a cycle does not matter (rules 9 and 12)', () => {
    const w = world({ a: { ...waiting, owners: ['b'] }, b: { owners: ['!gone'] } });
    expect(w.look('b'), 'its only owner is gone, and its dependent a waits').toEqual(['delete b']);
  });

  it('a dependent that does not wait makes no cycle (rule 12)', () => {
    const w = world({ a: waiting, b: { owners: ['!a'] }, c: { owners: ['!b'] } });
    expect(w.look('b'), 'a waits, c does not').toEqual(['delete b (Foreground)']);
  });

  it('one dependent that waits is enough for a cycle (rule 12)', () => {
    const w = world({
      a: { ...waiting, owners: ['b'] },
      b: { owners: ['!a'] },
      c: { owners: ['b'] },
    });
    expect(w.look('b'), 'b has the dependents a, which waits, and c').toEqual(['owners of b: a']);
    const last = world({
      a: waiting,
      b: { owners: ['!a'] },
      c: { owners: ['b'] },
      d: { ...waiting, owners: ['b'] },
    });
    expect(last.look('b'), 'b has the dependents c, and d, which waits').toEqual([
      'owners of b: a',
    ]);
  });

  it('if the apiserver refuses to remove the finalizer, sync throws this (rule 10)', () => {
    const w = world({ a: waiting });
    w.cluster.fail({ verb: 'patch', resource: 'configmaps', error: broken });
    expect(w.refuses('a'), 'true means that sync throws it').toBe(true);
  });

  it('if the apiserver refuses a deletion in the foreground, sync throws this (rules 9 and 11)', () => {
    const w = world({ a: waiting, b: { owners: ['a'] }, c: { owners: ['b'] } });
    w.cluster.fail({ verb: 'delete', resource: 'configmaps', error: broken });
    expect(w.refuses('b'), 'true means that sync throws it').toBe(true);
  });

  it('you delete a Deployment in the foreground: what it owns goes first', () => {
    const w = world({
      deployment: {},
      set: { owners: ['!deployment'] },
      'pod-1': { owners: ['!set'] },
      'pod-2': { owners: ['!set'], finalizers: ['x/y'] },
    });
    w.settle();
    w.delete('deployment', 'Foreground');
    w.settle();
    expect(w.left(), 'something still holds pod-2').toEqual([
      'deployment (being deleted; finalizers: foregroundDeletion)',
      'set (owners: deployment [blockOwnerDeletion]; being deleted; finalizers: foregroundDeletion)',
      'pod-2 (owners: set [blockOwnerDeletion]; being deleted; finalizers: x/y)',
    ]);
    w.remove('pod-2');
    expect(w.settle(), 'pod-2 is gone').toEqual([
      'finalizers of set: none',
      'finalizers of deployment: none',
    ]);
    expect(w.left()).toEqual([]);
  });

  it('a dependent finds another owner: the one that waits can go', () => {
    const w = world({ a: {}, b: {}, pod: { owners: ['!a', '!b'] } });
    w.settle();
    w.delete('a', 'Foreground');
    w.settle();
    expect(w.left()).toEqual(['b', 'pod (owners: b [blockOwnerDeletion])']);
  });

  it('a cycle of three goes as a whole', () => {
    const w = world({ a: { owners: ['!c'] }, b: { owners: ['!a'] }, c: { owners: ['!b'] } });
    w.settle();
    w.delete('a', 'Foreground');
    w.settle();
    expect(w.left()).toEqual([]);
  });
}
