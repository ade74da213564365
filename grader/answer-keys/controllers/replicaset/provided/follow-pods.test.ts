import type { Pod, ReplicaSet } from 'course/kit';
import { describe, it } from 'vitest';
import { readyPod } from '#suite';
import {
  createReplicaSet,
  otherOwner,
  ownedPod,
  owner,
  pod,
  secondsAgo,
  startMs,
} from '../objects.ts';
import type { World } from '../world.ts';
import { createReferenceWorld } from './reference-world.ts';

/** Creates a world with the event handlers connected and an empty queue. */
function createIdleWorld(replicaSets: ReplicaSet[], pods: Pod[] = []): World {
  const world = createReferenceWorld({ replicaSets, pods, withHandlers: true });
  world.takeKeys();
  return world;
}

describe('queueing ReplicaSets on informer events', () => {
  const second = createReplicaSet(1, { metadata: { name: 'two', uid: 'u-two' } });

  it('queues an updated ReplicaSet and keeps its expectations', () => {
    const world = createIdleWorld([createReplicaSet(1)]);
    world.expectations.expectCreations('default/web', 1);
    world.server.update('replicasets', createReplicaSet(2));
    world.expect(world.takeKeys()).toEqual(['default/web']);
    world.expect(world.expectations.satisfied('default/web'), 'Satisfied').toBe(false);
  });

  it('clears the expectations of a ReplicaSet that was recreated under the same name', () => {
    const world = createIdleWorld([createReplicaSet(1)]);
    world.expectations.expectCreations('default/web', 1);
    world.server.delete('replicasets', 'default', 'web');
    world.server.place('replicasets', createReplicaSet(1, { metadata: { uid: 'u-new' } }));
    world.cluster.informer('replicasets').relist();
    world.expect(world.takeKeys()).toEqual(['default/web']);
    world.expect(world.expectations.satisfied('default/web'), 'Satisfied').toBe(true);
  });

  it('clears the expectations of a deleted ReplicaSet, even if only a tombstone arrives', () => {
    for (const isDeletionObserved of [true, false]) {
      const world = createIdleWorld([createReplicaSet(1)]);
      world.expectations.expectCreations('default/web', 1);
      world.server.delete('replicasets', 'default', 'web');
      if (!isDeletionObserved) world.cluster.informer('replicasets').relist();
      world.expect(world.takeKeys()).toEqual(['default/web']);
      world.expect(world.expectations.satisfied('default/web'), 'Satisfied').toBe(true);
    }
  });

  it('queues every ReplicaSet that matches a new orphan, without fulfilling an expectation', () => {
    const inOtherNamespace = createReplicaSet(1, { metadata: { namespace: 'far', uid: 'u-far' } });
    const selector = { matchLabels: { app: 'x' } };
    const nonMatching = createReplicaSet(1, {
      metadata: { name: 'x', uid: 'u-x' },
      spec: { selector },
    });
    const world = createIdleWorld([createReplicaSet(1), second, inOtherNamespace, nonMatching]);
    world.expectations.expectCreations('default/web', 1);
    world.server.place('pods', pod('a', { labels: { app: 'web' } }));
    world.expect(world.takeKeys()).toEqual(['default/two', 'default/web']);
    world.expect(world.expectations.satisfied('default/web'), 'Satisfied').toBe(false);
  });

  it('ignores a new matching Pod that has another controller', () => {
    const world = createIdleWorld([createReplicaSet(1)]);
    world.server.place('pods', ownedPod('a', { owner: otherOwner }));
    world.server.place('pods', ownedPod('b', { owner: owner('u-former') }));
    world.server.place('pods', ownedPod('c', { owner: owner('u-web', 'web', 'Else') }));
    world.expect(world.takeKeys()).toEqual([]);
  });

  it("doesn't count a Pod that is already terminating as a creation", () => {
    const world = createIdleWorld([createReplicaSet(1)]);
    world.expectations.expectCreations('default/web', 1);
    world.server.place('pods', ownedPod('a', { deleted: secondsAgo(-30) }));
    world.expect(world.takeKeys()).toEqual(['default/web']);
    world.expect(world.expectations.satisfied('default/web'), 'Satisfied').toBe(false);
  });

  it("ignores the deletion of an orphan or of another controller's Pod", () => {
    const world = createIdleWorld(
      [createReplicaSet(1)],
      [pod('a', { labels: { app: 'web' } }), ownedPod('b', { owner: otherOwner })],
    );
    for (const name of ['a', 'b'])
      world.server.delete('pods', 'default', name, { gracePeriodSeconds: 0 });
    world.expect(world.takeKeys()).toEqual([]);
  });

  it('queues the controller of an updated Pod', () => {
    const world = createIdleWorld([createReplicaSet(1), second], [ownedPod('a')]);
    world.server.updateStatus('pods', readyPod(world.pods()[0]!, startMs));
    world.expect(world.takeKeys()).toEqual(['default/web']);
  });

  it('ignores an unchanged Pod on relist', () => {
    const world = createIdleWorld([createReplicaSet(1)], [ownedPod('a')]);
    world.cluster.informer('pods').relist();
    world.expect(world.takeKeys()).toEqual([]);
  });

  it('queues both ReplicaSets when a Pod changes its controller', () => {
    const world = createIdleWorld([createReplicaSet(1), second], [ownedPod('a')]);
    world.server.update('pods', ownedPod('a', { owner: owner('u-two', 'two') }));
    world.expect(world.takeKeys()).toEqual(['default/two', 'default/web']);
  });

  it('queues the former controller of a released Pod and every ReplicaSet that matches it', () => {
    const world = createIdleWorld([createReplicaSet(1), second], [ownedPod('a')]);
    const { ownerReferences: _, ...metadata } = ownedPod('a').metadata!;
    world.server.update('pods', { ...ownedPod('a'), metadata });
    world.expect(world.takeKeys()).toEqual(['default/two', 'default/web']);
  });

  it("queues matching ReplicaSets when an orphan's labels change, but not when its status does", () => {
    const world = createIdleWorld(
      [createReplicaSet(1), second],
      [pod('a', { labels: { app: 'x' } })],
    );
    world.server.update('pods', pod('a', { labels: { app: 'web' } }));
    world.expect(world.takeKeys()).toEqual(['default/two', 'default/web']);
    world.server.updateStatus('pods', readyPod(world.pods()[0]!, startMs));
    world.expect(world.takeKeys(), 'Its status changes').toEqual([]);
  });
});
