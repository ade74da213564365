import { expect, it } from 'vitest';
import { dependents, parseOwner, waiting } from '../objects.ts';
import { serverError } from '../world.ts';
import { createWorld } from './create-world.ts';

/**
 * Tests foreground deletion, in which an owner waits for its dependents. An owner is `waiting`
 * while it's being deleted that way, absent if it isn't listed in `createWorld`, and solid
 * otherwise. The collector releases it by removing its finalizer.
 * An owner's prefix `!` sets blockOwnerDeletion, and `^` marks the controller. `sync` returns the
 * collector's writes. Rule numbers refer to the exercise's brief.md.
 */
export function testForeground(): void {
  it('releases an owner only after its blocking dependent is gone (rule 10)', () => {
    const world = createWorld({ set: waiting, pod: { owners: ['!set'] } });
    expect(world.sync('set'), 'pod still exists').toEqual([]);
    world.forceDelete('pod');
    expect(world.sync('set'), 'pod is gone').toEqual(['finalizers of set: none']);
    expect(world.remaining()).toEqual([]);
  });

  it("doesn't wait for a non-blocking dependent (rule 10)", () => {
    const world = createWorld({
      set: waiting,
      pod: { owners: ['^set'] },
      x: { owners: ['!other'] },
    });
    expect(world.sync('set')).toEqual(['finalizers of set: none']);
  });

  it('handles a dependent that blocks one owner but not another (rule 10)', () => {
    const world = createWorld({ a: waiting, b: waiting, pod: { owners: ['!a', 'b'] } });
    expect([world.sync('a'), world.sync('b')]).toEqual([[], ['finalizers of b: none']]);
  });

  it('tells apart two owners with the same name (rule 10)', () => {
    const world = createWorld({ a: waiting, pod: { owners: ['a', '!secret/a'] } });
    expect(world.sync('a'), 'pod blocks only the Secret a').toEqual(['finalizers of a: none']);
  });

  it('keeps waiting if just one of many dependents blocks the owner (rule 10)', () => {
    const world = createWorld({
      a: waiting,
      x: { owners: ['a'] },
      y: { owners: ['!a'] },
      z: { owners: ['a'] },
    });
    expect(world.sync('a')).toEqual([]);
    const others = dependents('bcdfghjklmnp'.split(''), ['a']);
    const many = createWorld({ a: waiting, ...others, q: { owners: ['!a'] } });
    expect(many.sync('a'), 'a has 13 dependents, and only q blocks it').toEqual([]);
  });

  it("keeps the owner's other finalizers (rule 10)", () => {
    const world = createWorld({
      a: { isDeleted: true, finalizers: ['x/y', 'foregroundDeletion'] },
    });
    expect(world.sync('a')).toEqual(['finalizers of a: x/y']);
  });

  it('deletes a dependent normally if it has no dependents of its own (rules 9 and 11)', () => {
    const world = createWorld({ set: waiting, pod: { owners: ['!set'] }, x: { owners: ['set'] } });
    expect([world.sync('pod'), world.sync('x')]).toEqual([['delete pod'], ['delete x']]);
  });

  it('deletes a dependent in the foreground if it has its own dependents (rule 11)', () => {
    const world = createWorld({
      deployment: waiting,
      set: { owners: ['!deployment'] },
      pod: { owners: ['set'] },
    });
    expect(world.sync('set')).toEqual(['delete set (Foreground)']);
  });

  it('counts a dependent that is being deleted as still existing (rule 11)', () => {
    const world = createWorld({
      deployment: waiting,
      set: { owners: ['!deployment'] },
      pod: { owners: ['set'], isDeleted: true, finalizers: ['x/y'] },
    });
    expect(world.sync('set'), 'a finalizer still holds pod').toEqual(['delete set (Foreground)']);
  });

  it('deletes in the foreground if one owner is waiting and another is absent (rule 11)', () => {
    const world = createWorld({
      b: waiting,
      set: { owners: ['a', 'b'] },
      pod: { owners: ['set'] },
    });
    expect(world.sync('set'), 'a is gone, b is waiting').toEqual(['delete set (Foreground)']);
  });

  it("doesn't delete in the foreground if no owner is waiting (rule 11)", () => {
    const world = createWorld({ set: { owners: ['deployment'] }, pod: { owners: ['!set'] } });
    expect(world.sync('set'), 'its owner is gone').toEqual(['delete set']);
  });

  it('drops the reference to a waiting owner if another owner is solid (rule 8)', () => {
    const world = createWorld({
      a: waiting,
      b: {},
      set: { owners: ['!a', 'b'] },
      pod: { owners: ['set'] },
    });
    expect(world.sync('set'), 'a is waiting, b is solid').toEqual(['owners of set: b']);
  });

  it('considers every owner, whatever the order of the references (rules 8, 9 and 11)', () => {
    const syncWithOwners = (...owners: string[]) =>
      createWorld({ a: waiting, b: {}, set: { owners }, pod: { owners: ['set'] } }).sync('set');
    expect(syncWithOwners('gone', 'a', 'b'), 'only b is solid').toEqual(['owners of set: b']);
    expect(syncWithOwners('b', '^a'), 'b is solid, and its controller is waiting').toEqual([
      'owners of set: b',
    ]);
    expect(syncWithOwners('a', '^gone'), 'a is waiting, and its controller is gone').toEqual([
      'delete set (Foreground)',
    ]);
  });

  it('deletes an object with two paths to it only when the second is gone (rules 8 to 11)', () => {
    const world = createWorld({
      a: {},
      b: { owners: ['!a'] },
      c: { owners: ['!a'] },
      d: { owners: ['!b', '!c'] },
    });
    world.settle();
    world.delete('a', 'Foreground');
    world.settle();
    expect(world.remaining()).toEqual([]);
  });

  it('breaks a cycle by first making the references non-blocking (rule 12)', () => {
    const world = createWorld({
      a: { ...waiting, owners: ['!b'] },
      b: { owners: ['!a', '!gone', 'lost'] },
    });
    expect(world.sync('b'), 'a is waiting, and is both an owner and a dependent of b').toEqual([
      'owners of b: a, gone, lost',
    ]);
    expect(world.sync('b'), 'b no longer blocks any owner').toEqual(['delete b (Foreground)']);
  });

  it('keeps the other fields of a reference when making it non-blocking (rule 12)', () => {
    const world = createWorld({ a: { ...waiting, owners: ['!b'] }, b: { owners: ['!^a'] } });
    world.sync('b');
    const { metadata } = world.cluster.server.get('configmaps', 'default', 'b');
    expect(metadata.ownerReferences, 'a is the controller of b').toMatchObject([parseOwner('^a')]);
  });

  it('ignores a cycle if no owner is waiting (rules 9 and 12)', () => {
    const world = createWorld({ a: { ...waiting, owners: ['b'] }, b: { owners: ['!gone'] } });
    expect(world.sync('b'), 'its only owner is gone, and its dependent a is waiting').toEqual([
      'delete b',
    ]);
  });

  it("doesn't assume a cycle if no dependent is waiting (rule 12)", () => {
    const world = createWorld({ a: waiting, b: { owners: ['!a'] }, c: { owners: ['!b'] } });
    expect(world.sync('b'), 'a is waiting, but c is not').toEqual(['delete b (Foreground)']);
  });

  it('assumes a cycle if even one dependent is waiting (rule 12)', () => {
    const world = createWorld({
      a: { ...waiting, owners: ['b'] },
      b: { owners: ['!a'] },
      c: { owners: ['b'] },
    });
    expect(world.sync('b'), 'the dependents of b are a (waiting) and c').toEqual([
      'owners of b: a',
    ]);
    const last = createWorld({
      a: waiting,
      b: { owners: ['!a'] },
      c: { owners: ['b'] },
      d: { ...waiting, owners: ['b'] },
    });
    expect(last.sync('b'), 'the dependents of b are c and d (waiting)').toEqual(['owners of b: a']);
  });

  it('throws from sync if the apiserver rejects the finalizer removal (rule 10)', () => {
    const world = createWorld({ a: waiting });
    world.cluster.fail({ verb: 'patch', resource: 'configmaps', error: serverError });
    expect(world.syncThrows('a'), 'whether sync threw the error').toBe(true);
  });

  it('throws from sync if the apiserver rejects a foreground deletion (rules 9 and 11)', () => {
    const world = createWorld({ a: waiting, b: { owners: ['a'] }, c: { owners: ['b'] } });
    world.cluster.fail({ verb: 'delete', resource: 'configmaps', error: serverError });
    expect(world.syncThrows('b'), 'whether sync threw the error').toBe(true);
  });

  it('removes the dependents first when a Deployment is deleted in the foreground', () => {
    const world = createWorld({
      deployment: {},
      set: { owners: ['!deployment'] },
      'pod-1': { owners: ['!set'] },
      'pod-2': { owners: ['!set'], finalizers: ['x/y'] },
    });
    world.settle();
    world.delete('deployment', 'Foreground');
    world.settle();
    expect(world.remaining(), 'a finalizer still holds pod-2').toEqual([
      'deployment (being deleted; finalizers: foregroundDeletion)',
      'set (owners: deployment [blockOwnerDeletion]; being deleted; finalizers: foregroundDeletion)',
      'pod-2 (owners: set [blockOwnerDeletion]; being deleted; finalizers: x/y)',
    ]);
    world.forceDelete('pod-2');
    expect(world.settle(), 'pod-2 is gone').toEqual([
      'finalizers of set: none',
      'finalizers of deployment: none',
    ]);
    expect(world.remaining()).toEqual([]);
  });

  it('releases a waiting owner when its dependent moves to another owner', () => {
    const world = createWorld({ a: {}, b: {}, pod: { owners: ['!a', '!b'] } });
    world.settle();
    world.delete('a', 'Foreground');
    world.settle();
    expect(world.remaining()).toEqual(['b', 'pod (owners: b [blockOwnerDeletion])']);
  });

  it('deletes a whole cycle of three objects', () => {
    const world = createWorld({
      a: { owners: ['!c'] },
      b: { owners: ['!a'] },
      c: { owners: ['!b'] },
    });
    world.settle();
    world.delete('a', 'Foreground');
    world.settle();
    expect(world.remaining()).toEqual([]);
  });
}
