import type { OwnerReference, ReplicaSet } from 'course/kit';
import { describe, it } from 'vitest';
import { createReplicaSet, hoursAgo, ownedPod, owner, serverError } from '../objects.ts';
import { createWorld } from './create-world.ts';

/**
 * Tests how the ReplicaSet controller deletes surplus Pods. Its Pod cache lags behind its own
 * writes, so it records expectations: the deletions that it has yet to observe. It must not delete
 * more Pods until they're satisfied. These tests call `deletionObserved` in place of the informer's
 * event handler.
 */
export function testDeleting(): void {
  describe('Deleting', () => {
    it('deletes the surplus Pods, in the order of podsToDelete (rule 13)', () => {
      const pods = [
        ownedPod('a', { ready: hoursAgo(1) }),
        ownedPod('b'),
        ownedPod('c', { phase: 'Pending' }),
      ];
      const world = createWorld({ replicaSets: [createReplicaSet(1)], pods });
      world.expectSync();
      world
        .expect(world.takeWrites().sort(), 'The requests that sync sent')
        .toEqual(['delete default/b', 'delete default/c']);
    });

    it("deletes only the surplus, even if other Pods haven't started either (rule 13)", () => {
      const pods = ['a', 'b', 'c'].map((name) => ownedPod(name, { phase: 'Pending', node: '' }));
      const world = createWorld({ replicaSets: [createReplicaSet(2)], pods });
      world.sync();
      world.expect(world.takeWrites(), 'No Pod has a node').toHaveLength(1);
    });

    it('keeps one Pod when replicas is missing (rules 5 and 13)', () => {
      const world = createWorld({
        replicaSets: [createReplicaSet(undefined)],
        pods: [ownedPod('a'), ownedPod('b', { phase: 'Pending' })],
      });
      world.sync();
      world.expect(world.takeWrites(), 'The requests that sync sent').toEqual(['delete default/b']);
    });

    it('deletes only Pods that it counts (rules 2 and 13)', () => {
      const others = [
        ownedPod('b', { phase: 'Failed' }),
        ownedPod('c', { phase: 'Pending', owner: owner('u-other', 'other') }),
      ];
      const world = createWorld({
        replicaSets: [createReplicaSet(0)],
        pods: [ownedPod('a'), ...others],
      });
      world.sync();
      world.expect(world.takeWrites(), 'The requests that sync sent').toEqual(['delete default/a']);
    });

    it('deletes at most burstReplicas Pods per sync (rule 6)', () => {
      const pods = ['a', 'b', 'c', 'd'].map((name) => ownedPod(name));
      const world = createWorld({ replicaSets: [createReplicaSet(0)], pods, burstReplicas: 2 });
      world.sync();
      world.expect(world.takeWrites(), 'The requests that sync sent').toHaveLength(2);
    });

    it("includes the same Deployment's other Pods when judging how crowded a node is (rule 13)", () => {
      const deployment: OwnerReference[] = [owner('u-deploy', 'web', 'Deployment')];
      const old: ReplicaSet = {
        metadata: { name: 'old', uid: 'u-old', ownerReferences: deployment },
        spec: { selector: { matchLabels: { app: 'old' } } },
      };
      const crowd = [1, 2, 3].map((i) =>
        ownedPod(`old${i}`, { labels: { app: 'old' }, owner: owner('u-old', 'old'), node: 'n2' }),
      );
      const pods = [
        ownedPod('a', { created: hoursAgo(1) }),
        ownedPod('b', { created: hoursAgo(99), node: 'n2' }),
      ];
      const sibling = createReplicaSet(1, { metadata: { ownerReferences: deployment } });
      const world = createWorld({ replicaSets: [sibling, old], pods: [...pods, ...crowd] });
      world.sync();
      world
        .expect(
          world.takeWrites(),
          'old belongs to the same Deployment as web, and its Pods are on the same node as b',
        )
        .toEqual(['delete default/b']);
    });

    it('uses the clock to tell how long a Pod has been ready (rule 13)', () => {
      const pods = [
        ownedPod('old', { uid: 'u1', ready: hoursAgo(-10), created: hoursAgo(-9) }),
        ownedPod('young', { uid: 'u2', ready: hoursAgo(-59), created: hoursAgo(-9) }),
      ];
      const world = createWorld({ replicaSets: [createReplicaSet(1)], pods });
      world.cluster.clock.advance(60 * 3600 * 1000);
      world.sync();
      world
        .expect(
          world.takeWrites(),
          'The controller has run for 60 hours. old has been ready for 50 hours, and young for 1 hour',
        )
        .toEqual(['delete default/young']);
    });

    it("doesn't delete more Pods while earlier deletions are in flight (rules 8 and 14)", () => {
      const pods = ['a', 'b', 'c'].map((name) => ownedPod(name, { created: hoursAgo(1) }));
      const world = createWorld({ replicaSets: [createReplicaSet(2)], pods });
      world.sync();
      const [first = ''] = world.takeWrites();
      world.expect(first, 'The first request that sync sent').toMatch(/^delete/);
      world.sync();
      world
        .expect(world.takeWrites(), 'A second sync; the cache has not seen the deletion')
        .toEqual([]);
      world.expectations.deletionObserved('default/web', first.replace('delete ', ''));
      world.cluster.deliver();
      world.expectSatisfied(true, 'The cache shows the deletion');
      world.sync();
      world.expect(world.takeWrites(), 'A third sync').toEqual([]);
    });

    it('sets the expectation before deleting, since the watch may beat the response (rule 14)', () => {
      const world = createWorld({
        replicaSets: [createReplicaSet(0)],
        pods: [ownedPod('a'), ownedPod('b')],
      });
      world.afterWrite = (key) => world.expectations.deletionObserved('default/web', key);
      world.sync();
      world.expect(world.takeWrites(), 'The requests that sync sent').toHaveLength(2);
      world.expectSatisfied(true, 'Each deletion is observed before the response to its request');
    });

    it('throws when a deletion is rejected, and stops expecting that Pod (rules 7 and 14)', () => {
      const world = createWorld({
        replicaSets: [createReplicaSet(0)],
        pods: [ownedPod('a'), ownedPod('b')],
      });
      world.fail({ verb: 'delete', resource: 'pods', nth: 1, error: serverError });
      world.expectSyncToThrow(serverError);
      const [rejected, succeeded = ''] = world.takeWrites();
      world.expect(rejected ?? '', 'The first request that sync sent').toMatch(/refused with 500$/);
      world.expect(succeeded, 'The second request that sync sent').toMatch(/^delete default/);
      world.expect(world.status()?.conditions).toMatchObject([{ reason: 'FailedDelete' }]);
      world.expectSatisfied(false, 'The other deletion has not been observed yet');
      world.expectations.deletionObserved('default/web', succeeded.replace('delete ', ''));
      world.expectSatisfied(true, 'The other deletion was observed');
    });

    it('stops expecting every rejected deletion, in any namespace (rule 14)', () => {
      const namespace = 'dev';
      const pods = ['a', 'b', 'c'].map((name) => ownedPod(name, { namespace }));
      const world = createWorld({
        replicaSets: [createReplicaSet(0, { metadata: { namespace } })],
        pods,
      });
      for (const nth of [1, 2])
        world.fail({ verb: 'delete', resource: 'pods', nth, error: serverError });
      world.sync('dev/web');
      const [, , succeeded = ''] = world.takeWrites();
      world.expectSatisfied(false, 'The third deletion has not been observed', 'dev/web');
      world.expectations.deletionObserved('dev/web', succeeded.replace('delete ', ''));
      world.expectSatisfied(true, 'The third deletion was observed', 'dev/web');
    });

    it("expects only this sync's deletions, even if the watch beats the response (rules 6 and 14)", () => {
      const pods = ['a', 'b', 'c', 'd'].map((name) => ownedPod(name));
      const world = createWorld({ replicaSets: [createReplicaSet(0)], pods, burstReplicas: 2 });
      world.fail({ verb: 'delete', resource: 'pods', nth: 1, error: serverError });
      world.afterWrite = (key) => world.expectations.deletionObserved('default/web', key);
      world.sync();
      world.expectSatisfied(
        true,
        'It deletes two Pods. One deletion is rejected, and the other reaches the cache before the apiserver responds',
      );
    });

    it("doesn't wait or fail when a Pod is already gone (rule 14)", () => {
      const world = createWorld({ replicaSets: [createReplicaSet(0)], pods: [ownedPod('a')] });
      world.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
      world.expectSync();
      world
        .expect(world.takeWrites(), 'The requests that sync sent')
        .toEqual(['delete default/a, refused with 404']);
      world.expectSatisfied(true, 'The delete request finds no Pod');
    });
  });
}
