import type { OwnerReference, ReplicaSet } from 'course/kit';
import { describe, it } from 'vitest';
import { createReplicaSet, hoursAgo, ownedPod, owner, serverError } from '../objects.ts';
import { createWorld, expectSecondSyncToWait } from './create-world.ts';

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
      const writes = world.takeWrites();
      const expected = ['delete default/c', 'delete default/b'];
      // The order decides which Pods go. The requests themselves may be sent in either order.
      if (writes.join() === expected.toReversed().join()) return;
      world.expectEqual(writes, expected, "the sync's requests for Pods");
    });

    it("deletes only the surplus, even if other Pods haven't started either (rule 13)", () => {
      const pods = ['a', 'b', 'c'].map((name) => ownedPod(name, { phase: 'Pending', node: '' }));
      const world = createWorld({ replicaSets: [createReplicaSet(2)], pods });
      world.sync();
      world.expectWriteCount(1, 'No Pod has a node');
    });

    it('keeps one Pod when replicas is missing (rules 5 and 13)', () => {
      const world = createWorld({
        replicaSets: [createReplicaSet(undefined)],
        pods: [ownedPod('a'), ownedPod('b', { phase: 'Pending' })],
      });
      world.sync();
      world.expectWrites(['delete default/b']);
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
      world.expectWrites(['delete default/a'], 'Rules 13 and 2: Only `a` counts as a replica');
    });

    it('deletes at most burstReplicas Pods per sync (rule 6)', () => {
      const pods = ['a', 'b', 'c', 'd'].map((name) => ownedPod(name));
      const world = createWorld({ replicaSets: [createReplicaSet(0)], pods, burstReplicas: 2 });
      world.sync();
      world.expectWriteCount(2);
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
      world.expectWrites(
        ['delete default/b'],
        'Both belong to one Deployment. Pod `a` is alone on n1, and `b` shares n2 with the 3 Pods of ReplicaSet `old`',
      );
    });

    it('uses the clock to tell how long a Pod has been ready (rule 13)', () => {
      const pods = [
        ownedPod('old', { uid: 'u1', ready: hoursAgo(-10), created: hoursAgo(-9) }),
        ownedPod('young', { uid: 'u2', ready: hoursAgo(-59), created: hoursAgo(-9) }),
      ];
      const world = createWorld({ replicaSets: [createReplicaSet(1)], pods });
      world.cluster.clock.advance(60 * 3600 * 1000);
      world.sync();
      world.expectWrites(
        ['delete default/young'],
        'At clock.now(), Pod `old` has been ready for 50 hours, and Pod `young` for 1 hour',
      );
    });

    it("doesn't delete more Pods while earlier deletions are in flight (rules 8 and 14)", () => {
      const pods = ['a', 'b', 'c'].map((name) => ownedPod(name, { created: hoursAgo(1) }));
      const world = createWorld({ replicaSets: [createReplicaSet(2)], pods });
      world.sync();
      const [first = ''] = world.takeWrites();
      world
        .expect(first, "Rule 13. Compared: the sync's first request for a Pod")
        .toMatch(/^delete/);
      expectSecondSyncToWait(
        world,
        "The first sync deleted a Pod. That hasn't reached the cache, so it must still be expected",
        { expect: 14, observe: 14 },
      );
      const podKey = first.replace('delete ', '');
      world.expectations.deletionObserved('default/web', podKey);
      world.cluster.deliver();
      world.expectSatisfied(true, `Rule 14: The test observes the only deletion, of ${podKey}`);
      world.sync();
      world.expectWrites(
        [],
        'Rule 13: By the third sync, the cache shows the deletion, so no Pod is surplus',
      );
    });

    it('sets the expectation before deleting, since the watch may beat the response (rule 14)', () => {
      const world = createWorld({
        replicaSets: [createReplicaSet(0)],
        pods: [ownedPod('a'), ownedPod('b')],
      });
      world.afterWrite = (key) => world.expectations.deletionObserved('default/web', key);
      world.sync();
      world.expectWriteCount(2, 'Rule 13: This is the ordinary count of surplus Pods');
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
      world
        .expect(rejected ?? '', "Rule 13. Compared: the sync's first request for a Pod")
        .toMatch(/refused with 500$/);
      world
        .expect(succeeded, "Rule 13. Compared: the sync's second request for a Pod")
        .toMatch(/^delete default/);
      world
        .expect(world.status()?.conditions, 'Rule 7. Compared: status.conditions of web')
        .toMatchObject([{ reason: 'FailedDelete' }]);
      world.expectSatisfied(
        false,
        "Rule 14: The other deletion is the ordinary case: it succeeds, so it stays expected until it's observed",
      );
      world.expectations.deletionObserved('default/web', succeeded.replace('delete ', ''));
      world.expectSatisfied(
        true,
        'Rule 14: The other deletion succeeds and is then observed, so nothing is left to wait for',
      );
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
      world.expectSatisfied(
        false,
        "The third deletion is the ordinary case: it succeeds, so it stays expected until it's observed",
        'dev/web',
      );
      world.expectations.deletionObserved('dev/web', succeeded.replace('delete ', ''));
      world.expectSatisfied(true, 'The third deletion succeeds, and is then observed', 'dev/web');
    });

    it("expects only this sync's deletions, even if the watch beats the response (rules 6 and 14)", () => {
      const pods = ['a', 'b', 'c', 'd'].map((name) => ownedPod(name));
      const world = createWorld({ replicaSets: [createReplicaSet(0)], pods, burstReplicas: 2 });
      world.fail({ verb: 'delete', resource: 'pods', nth: 1, error: serverError });
      world.afterWrite = (key) => world.expectations.deletionObserved('default/web', key);
      world.sync();
      world.expectSatisfied(
        true,
        'Rules 14 and 6: Each deletion that succeeds is observed before the apiserver responds',
      );
    });

    it("doesn't wait or fail when a Pod is already gone (rule 14)", () => {
      const world = createWorld({ replicaSets: [createReplicaSet(0)], pods: [ownedPod('a')] });
      world.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
      world.expectSync();
      world.expectWrites(['delete default/a, refused with 404']);
      world.expectSatisfied(
        true,
        'The cache still has it, so the request gets a 404, and the Pod is in refused',
      );
    });
  });
}
