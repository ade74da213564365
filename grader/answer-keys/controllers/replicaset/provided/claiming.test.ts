import { describe, expect, it } from 'vitest';
import {
  createReplicaSet,
  ownedPod,
  owner,
  pod,
  secondsAgo,
  serverError,
  unexpectedError,
  webOwner,
} from '../objects.ts';
import { createReferenceWorld } from './reference-world.ts';

describe('adopting and releasing Pods', () => {
  it('keeps non-controller owner references when adopting a Pod', () => {
    const { controller: _, ...nonController } = owner('u-plain', 'plain', 'Else');
    const adopted = pod('a', { labels: { app: 'web' } });
    adopted.metadata = { ...adopted.metadata, ownerReferences: [nonController] };
    const world = createReferenceWorld({ replicaSets: [createReplicaSet(1)], pods: [adopted] });
    world.sync();
    // A patch inserts new entries before the existing ones.
    const owners = world.pods()[0]?.metadata.ownerReferences?.map(({ uid }) => uid);
    world.expect(owners).toEqual(['u-web', 'u-plain']);
  });

  it('keeps other owner references when releasing a Pod', () => {
    const { controller: _, ...nonController } = owner('u-plain', 'plain', 'Else');
    const released = ownedPod('a', { labels: { app: 'x' } });
    released.metadata = { ...released.metadata, ownerReferences: [nonController, webOwner] };
    const world = createReferenceWorld({ replicaSets: [createReplicaSet(0)], pods: [released] });
    world.sync();
    world.expect(world.pods()[0]?.metadata.ownerReferences).toEqual([nonController]);
  });

  it('neither adopts nor releases Pods while the ReplicaSet is being deleted', () => {
    const deleted = createReplicaSet(2, {
      metadata: { deletionTimestamp: secondsAgo(1), finalizers: ['x'] },
    });
    const pods = [
      ownedPod('a'),
      ownedPod('b', { labels: {} }),
      pod('c', { labels: { app: 'web' } }),
    ];
    const world = createReferenceWorld({ replicaSets: [deleted], pods });
    world.sync();
    world.expect(world.takeWrites()).toEqual([]);
    world.expect(world.status()?.replicas).toBe(1);
  });

  it("doesn't adopt if the apiserver reports that the ReplicaSet is being deleted", () => {
    const finalizers = ['foregroundDeletion'];
    const world = createReferenceWorld({
      replicaSets: [createReplicaSet(2, { metadata: { finalizers } })],
      pods: [ownedPod('b'), pod('a', { labels: { app: 'web' } })],
    });
    world.server.delete('replicasets', 'default', 'web');
    world.expect(world.syncThrows(), 'sync throws an ApiError').toBe(true);
    world.expect(world.takeWrites()).toEqual([]);
  });

  it('rereads the ReplicaSet once if there are Pods to adopt, and otherwise not at all', () => {
    const orphans = ['b', 'c'].map((name) => pod(name, { labels: { app: 'web' } }));
    for (const [pods, expectedReads] of [
      [[ownedPod('a')], 0],
      [[ownedPod('a'), ...orphans], 1],
    ] as const) {
      const world = createReferenceWorld({ replicaSets: [createReplicaSet(pods.length)], pods });
      world.sync();
      world.expect(world.reads, 'Calls of get').toBe(expectedReads);
    }
  });

  it("doesn't adopt if the ReplicaSet was deleted or recreated under the same name", () => {
    const orphan = pod('a', { labels: { app: 'web' } });
    const gone = createReferenceWorld({ replicaSets: [createReplicaSet(1)], pods: [orphan] });
    gone.server.delete('replicasets', 'default', 'web');
    gone.expect(gone.syncThrows(), 'sync throws an ApiError').toBe(true);
    const recreated = createReferenceWorld({ replicaSets: [createReplicaSet(1)], pods: [orphan] });
    recreated.server.delete('replicasets', 'default', 'web');
    recreated.server.place('replicasets', createReplicaSet(1, { metadata: { uid: 'u-new' } }));
    recreated.expect(recreated.syncThrows(), 'sync throws an ApiError').toBe(true);
    expect([...gone.takeWrites(), ...recreated.takeWrites()], gone.scenario).toEqual([]);
  });

  it('ignores an orphan that was deleted before it could be adopted', () => {
    const orphans = ['a', 'b'].map((name) => pod(name, { labels: { app: 'web' } }));
    const world = createReferenceWorld({ replicaSets: [createReplicaSet(1)], pods: orphans });
    world.server.delete('pods', 'default', 'a');
    world.expect(world.sync()).toEqual({ result: undefined });
    world
      .expect(world.takeWrites().toSorted())
      .toEqual([
        'change the owner of default/a, refused with 404',
        'change the owner of default/b',
      ]);
    world.expect(world.status()?.replicas).toBe(1);
  });

  it("doesn't fail when a Pod to release was deleted or recreated", () => {
    const pods = ['a', 'b'].map((name) => ownedPod(name, { labels: {}, uid: `u-${name}` }));
    const world = createReferenceWorld({ replicaSets: [createReplicaSet(0)], pods });
    for (const name of ['a', 'b'])
      world.server.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
    world.server.place('pods', ownedPod('b', { uid: 'u-new' }));
    world.expect(world.sync()).toEqual({ result: undefined });
    world
      .expect(world.takeWrites().toSorted())
      .toEqual([
        'change the owner of default/a, refused with 404',
        'change the owner of default/b, refused with 422',
      ]);
    world.expect(world.controllers()).toEqual({ b: 'u-web' });
  });

  it('aborts the sync on any other API error, after trying the remaining Pods', () => {
    const orphans = ['a', 'b'].map((name) => pod(name, { labels: { app: 'web' } }));
    const world = createReferenceWorld({ replicaSets: [createReplicaSet(5)], pods: orphans });
    world.fail({ verb: 'patch', resource: 'pods', nth: 1, error: serverError });
    world.expect(world.sync()).toEqual({ refused: serverError });
    const writes = world.takeWrites().map((each) => each.replace(/default.[ab]/, 'a Pod'));
    expect(writes, 'Nothing is created').toEqual([
      'change the owner of a Pod, refused with 500',
      'change the owner of a Pod',
    ]);
    world.expect(world.status(), 'The status is not written').toBeUndefined();
  });

  it('fails when an adoption is rejected as invalid', () => {
    const orphan = pod('a', { labels: { app: 'web' }, uid: 'u-a' });
    const world = createReferenceWorld({ replicaSets: [createReplicaSet(1)], pods: [orphan] });
    world.server.delete('pods', 'default', 'a');
    world.server.place('pods', pod('a', { uid: 'u-new' }));
    world.expect(world.syncThrows(), 'sync throws an ApiError').toBe(true);
    world.expect(world.controllers()).toEqual({ a: undefined });
  });

  it("rethrows an error that isn't an ApiError", () => {
    const world = createReferenceWorld({
      replicaSets: [createReplicaSet(1)],
      pods: [pod('a', { labels: { app: 'web' } })],
    });
    world.fail({ verb: 'patch', resource: 'pods', error: unexpectedError });
    expect(() => world.sync()).toThrow('a bug');
  });
});
