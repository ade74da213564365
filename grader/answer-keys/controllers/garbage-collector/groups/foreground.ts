import { expect, it } from 'vitest';
import { dependents, parseOwner, waiting } from '../objects.ts';
import { serverError } from '../world.ts';
import { expectRemaining, expectSyncToThrow, expectWrites } from './assertions.ts';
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
    expectWrites(world.sync('set'), 'The dependent pod blocks set').toEqual([]);
    world.forceDelete('pod');
    expectWrites(world.sync('set'), 'The only dependent of set is gone').toEqual([
      'patch set: finalizers = none',
    ]);
    expectRemaining(world, 'Nothing holds set any longer').toEqual([]);
  });

  it("doesn't wait for a non-blocking dependent (rule 10)", () => {
    const world = createWorld({
      set: waiting,
      pod: { owners: ['^set'] },
      x: { owners: ['!other'] },
    });
    expectWrites(
      world.sync('set'),
      'The reference from pod to set has no blockOwnerDeletion',
    ).toEqual(['patch set: finalizers = none']);
  });

  it('handles a dependent that blocks one owner but not another (rule 10)', () => {
    const world = createWorld({ a: waiting, b: waiting, pod: { owners: ['!a', 'b'] } });
    expectWrites(world.sync('a'), 'The dependent pod blocks a').toEqual([]);
    expectWrites(world.sync('b'), 'The dependent pod blocks a, but not b').toEqual([
      'patch b: finalizers = none',
    ]);
  });

  it('tells apart two owners with the same name (rule 10)', () => {
    const world = createWorld({ a: waiting, pod: { owners: ['a', '!secret/a'] } });
    expectWrites(
      world.sync('a'),
      'The dependent pod blocks only secret/a, which is also named a but has another uid',
    ).toEqual(['patch a: finalizers = none']);
  });

  it('keeps waiting if just one of many dependents blocks the owner (rule 10)', () => {
    const world = createWorld({
      a: waiting,
      x: { owners: ['a'] },
      y: { owners: ['!a'] },
      z: { owners: ['a'] },
    });
    expectWrites(world.sync('a'), 'Of the three dependents of a, y blocks it').toEqual([]);
    const others = dependents('bcdfghjklmnp'.split(''), ['a']);
    const many = createWorld({ a: waiting, ...others, q: { owners: ['!a'] } });
    expectWrites(many.sync('a'), 'Of the 13 dependents of a, q blocks it').toEqual([]);
  });

  it("keeps the owner's other finalizers (rule 10)", () => {
    const world = createWorld({
      a: { isDeleted: true, finalizers: ['x/y', 'foregroundDeletion'] },
    });
    expectWrites(world.sync('a'), 'The waiting owner a has no dependents').toEqual([
      'patch a: finalizers = x/y',
    ]);
  });

  it('deletes a dependent normally if it has no dependents of its own (rules 9 and 11)', () => {
    const world = createWorld({ set: waiting, pod: { owners: ['!set'] }, x: { owners: ['set'] } });
    for (const name of ['pod', 'x']) {
      const writes = world.sync(name);
      const rule = writes.includes(`delete ${name} (Foreground)`) ? 11 : 9;
      expectWrites(
        writes,
        `Rule ${rule}: The only owner of ${name} is waiting, not solid, and ${name} has no dependents`,
      ).toEqual([`delete ${name}`]);
    }
  });

  it('deletes a dependent in the foreground if it has its own dependents (rule 11)', () => {
    const world = createWorld({
      deployment: waiting,
      set: { owners: ['!deployment'] },
      pod: { owners: ['set'] },
    });
    expectWrites(
      world.writesOfSync('set'),
      "Rules 11 and 12: The only owner of set is waiting. The dependent of set, pod, isn't",
    ).toEqual(['delete set (Foreground)']);
  });

  it('counts a dependent that is being deleted as still existing (rule 11)', () => {
    const world = createWorld({
      deployment: waiting,
      set: { owners: ['!deployment'] },
      pod: { owners: ['set'], isDeleted: true, finalizers: ['x/y'] },
    });
    expectWrites(
      world.sync('set'),
      "Rules 11 and 12: The dependent pod is being deleted, but it still exists and isn't waiting",
    ).toEqual(['delete set (Foreground)']);
  });

  it('deletes in the foreground if one owner is waiting and another is absent (rule 11)', () => {
    const world = createWorld({
      b: waiting,
      set: { owners: ['a', 'b'] },
      pod: { owners: ['set'] },
    });
    expectWrites(
      world.sync('set'),
      'The owner a is absent, b is waiting, and set has a dependent',
    ).toEqual(['delete set (Foreground)']);
  });

  it("doesn't delete in the foreground if no owner is waiting (rule 11)", () => {
    const world = createWorld({ set: { owners: ['deployment'] }, pod: { owners: ['!set'] } });
    expectWrites(world.sync('set'), 'The only owner of set is absent, not waiting').toEqual([
      'delete set',
    ]);
  });

  it('drops the reference to a waiting owner if another owner is solid (rule 8)', () => {
    const world = createWorld({
      a: waiting,
      b: {},
      set: { owners: ['!a', 'b'] },
      pod: { owners: ['set'] },
    });
    expectWrites(world.writesOfSync('set'), 'The owner a is waiting, and b is solid').toEqual([
      'patch set: owners = b',
    ]);
  });

  it('considers every owner, whatever the order of the references (rules 8, 9 and 11)', () => {
    const syncWithOwners = (...owners: string[]) =>
      createWorld({ a: waiting, b: {}, set: { owners }, pod: { owners: ['set'] } }).sync('set');
    expectWrites(syncWithOwners('gone', 'a', 'b'), 'Rule 8: Only the owner b is solid').toEqual([
      'patch set: owners = b',
    ]);
    expectWrites(
      syncWithOwners('b', '^a'),
      'Rule 8: The owner b is solid, and a is waiting',
    ).toEqual(['patch set: owners = b']);
    expectWrites(
      syncWithOwners('a', '^gone'),
      'Rule 11: The owner a is waiting, and the other is absent',
    ).toEqual(['delete set (Foreground)']);
  });

  it('breaks a cycle by first making the references non-blocking (rule 12)', () => {
    const world = createWorld({
      a: { ...waiting, owners: ['!b'] },
      b: { owners: ['!a', '!gone', 'lost'] },
    });
    expectWrites(
      markUnblocked(world.writesOfSync('b')),
      "The waiting `a` is both an owner and a dependent of `b`, so this sync only clears blockOwnerDeletion, and doesn't delete `b`",
    ).toEqual(['patch b: owners = a, gone, lost (blockOwnerDeletion: false)']);
    expectWrites(
      world.sync('b'),
      'No reference of b has blockOwnerDeletion: true any longer',
    ).toEqual(['delete b (Foreground)']);
  });

  it('keeps the other fields of a reference when making it non-blocking (rule 12)', () => {
    const world = createWorld({ a: { ...waiting, owners: ['!b'] }, b: { owners: ['!^a'] } });
    world.sync('b');
    const { metadata } = world.cluster.server.get('configmaps', 'default', 'b');
    expect(
      metadata.ownerReferences,
      'The objects form a cycle, and a is the controller of b. Compared: the ownerReferences of b after the sync',
    ).toMatchObject([parseOwner('^a')]);
  });

  it('ignores a cycle if no owner is waiting (rules 9 and 12)', () => {
    const world = createWorld({ a: { ...waiting, owners: ['b'] }, b: { owners: ['!gone'] } });
    expectWrites(
      world.sync('b'),
      'Rules 12 and 11: The dependent a is waiting, but rule 11 needs a waiting owner, and the only owner of b is absent',
    ).toEqual(['delete b']);
  });

  it("doesn't assume a cycle if no dependent is waiting (rule 12)", () => {
    const world = createWorld({ a: waiting, b: { owners: ['!a'] }, c: { owners: ['!b'] } });
    expectWrites(world.sync('b'), "The owner a is waiting, but the dependent c isn't").toEqual([
      'delete b (Foreground)',
    ]);
  });

  it('assumes a cycle if even one dependent is waiting (rule 12)', () => {
    const world = createWorld({
      a: { ...waiting, owners: ['b'] },
      b: { owners: ['!a'] },
      c: { owners: ['b'] },
    });
    expectWrites(
      markUnblocked(world.sync('b')),
      'Of the dependents of `b`, `a` is waiting, so the reference from `b` to `a` must lose blockOwnerDeletion',
    ).toEqual(['patch b: owners = a (blockOwnerDeletion: false)']);
    const last = createWorld({
      a: waiting,
      b: { owners: ['!a'] },
      c: { owners: ['b'] },
      d: { ...waiting, owners: ['b'] },
    });
    expectWrites(
      markUnblocked(last.sync('b')),
      'Of the dependents of `b`, `d` is waiting, so the reference from `b` to `a` must lose blockOwnerDeletion',
    ).toEqual(['patch b: owners = a (blockOwnerDeletion: false)']);
  });

  it('throws from sync if the apiserver rejects the finalizer removal (rule 10)', () => {
    const world = createWorld({ a: waiting });
    world.cluster.fail({ verb: 'patch', resource: 'configmaps', error: serverError });
    expectSyncToThrow(world, 'a', 'the removal of the finalizer');
  });

  it('throws from sync if the apiserver rejects a foreground deletion (rules 9 and 11)', () => {
    const world = createWorld({ a: waiting, b: { owners: ['a'] }, c: { owners: ['b'] } });
    world.cluster.fail({ verb: 'delete', resource: 'configmaps', error: serverError });
    expectSyncToThrow(world, 'b', 'the deletion of b');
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
    expectRemaining(
      world,
      'Rules 10 and 11: A finalizer holds pod-2, so it still blocks set, which blocks deployment',
    ).toEqual([
      'deployment (being deleted; finalizers: foregroundDeletion)',
      'set (owners: deployment [blockOwnerDeletion]; being deleted; finalizers: foregroundDeletion)',
      'pod-2 (owners: set [blockOwnerDeletion]; being deleted; finalizers: x/y)',
    ]);
    world.forceDelete('pod-2');
    expectWrites(world.settle(), 'Rule 10: The last dependent of set is gone').toEqual([
      'patch set: finalizers = none',
      'patch deployment: finalizers = none',
    ]);
    expectRemaining(world, 'Rule 10: All dependents are gone').toEqual([]);
  });

  it('releases a waiting owner when its dependent moves to another owner', () => {
    const world = createWorld({ a: {}, b: {}, pod: { owners: ['!a', '!b'] } });
    world.settle();
    world.delete('a', 'Foreground');
    world.settle();
    expectRemaining(
      world,
      'Rules 8 and 10: The owner b is solid, so pod drops its reference to a and no longer blocks it',
    ).toEqual(['b', 'pod (owners: b [blockOwnerDeletion])']);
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
    expectRemaining(world, 'Rules 10 and 11: Every object depends on a').toEqual([]);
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
    expectRemaining(world, 'Rule 12: The three objects block each other in a cycle').toEqual([]);
  });
}

/** Spells out that a patch leaves no reference blocking, since it would look like no change. */
function markUnblocked(writes: readonly string[]): string[] {
  return writes.map((write) =>
    /owners = (?!none)[^[]*$/.test(write) ? `${write} (blockOwnerDeletion: false)` : write,
  );
}
