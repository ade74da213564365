import { ApiError } from 'course/kit';
import { describe, it } from 'vitest';
import { createReplicaSet, nameOf, otherOwner, ownedPod, pod, serverError } from '../objects.ts';
import { createWorld, expectSecondSyncToWait } from './create-world.ts';

const nothingExpected =
  'Rules 5 and 8: This is the ordinary case, with no Pods expected before the sync';

/**
 * Tests that the ReplicaSet controller creates each missing Pod exactly once. Its Pod cache lags
 * behind its own writes, so it records expectations: how many creations it has yet to observe. It
 * must not create more Pods until they're satisfied. These tests call `creationObserved` in place
 * of the informer's event handler.
 */
export function testCreating(): void {
  describe('Creating', () => {
    it('creates the missing Pods (rule 5)', () => {
      const world = createWorld({ replicaSets: [createReplicaSet(3)], pods: [ownedPod('a')] });
      world.expectSync();
      world.expectWrites(['create a Pod of web', 'create a Pod of web']);
    });

    it('creates nothing when there are enough Pods (rule 5)', () => {
      const world = createWorld({
        replicaSets: [createReplicaSet(2)],
        pods: [ownedPod('a'), ownedPod('b')],
      });
      world.sync();
      world.expectWrites([]);
    });

    it("doesn't replace a Pod that hasn't started yet (rule 5)", () => {
      const pods = [
        ownedPod('a', { phase: 'Pending', node: '' }),
        ownedPod('b', { phase: 'Pending' }),
      ];
      const world = createWorld({ replicaSets: [createReplicaSet(3)], pods });
      world.sync();
      world.expectWrites(['create a Pod of web']);
    });

    it('counts the actual Pods, whatever the stale status says (rule 5)', () => {
      const pods = [
        ownedPod('a'),
        ownedPod('b', { phase: 'Failed' }),
        ownedPod('c', { owner: otherOwner }),
      ];
      const world = createWorld({
        replicaSets: [createReplicaSet(2, { status: { replicas: 2 } })],
        pods,
      });
      world.sync();
      world.expectWrites(['create a Pod of web'], 'The stale status says 2 replicas');
    });

    it("defaults replicas to 1, and creates nothing when it's 0 (rule 5)", () => {
      const world = createWorld({ replicaSets: [createReplicaSet(undefined)] });
      world.sync();
      world.expectWrites(['create a Pod of web']);
      const none = createWorld({ replicaSets: [createReplicaSet(0)] });
      none.sync();
      none.expectWrites([]);
    });

    it('creates at most burstReplicas Pods per sync (rule 6)', () => {
      const world = createWorld({ replicaSets: [createReplicaSet(9)], burstReplicas: 3 });
      world.sync();
      world.expectWrites(['create a Pod of web', 'create a Pod of web', 'create a Pod of web']);
    });

    it('reports a rejected request in the status, and sync throws the error (rule 7)', () => {
      const world = createWorld({ replicaSets: [createReplicaSet(9)] });
      world.fail({ verb: 'create', resource: 'pods', nth: 2, error: serverError });
      world.expectSyncToThrow(serverError);
      world.expectWrites([
        'create a Pod of web',
        'create a Pod of web, refused with 500',
        'create a Pod of web',
      ]);
      world
        .expect(world.status()?.conditions, 'Compared: status.conditions of web')
        .toMatchObject([
          { type: 'ReplicaFailure', reason: 'FailedCreate', message: 'etcd is away' },
        ]);
    });

    it('makes sync throw on every rejection, including an exceeded quota (rule 7)', () => {
      for (const [code, reason] of [
        [403, 'Forbidden'],
        [409, 'Conflict'],
      ] as const) {
        const error = new ApiError({ code, reason, message: 'not now' });
        const world = createWorld({ replicaSets: [createReplicaSet(1)] });
        world.fail({ verb: 'create', resource: 'pods', error });
        world.expectSyncToThrow(error);
      }
    });
  });

  describe('Expectations', () => {
    it("doesn't create Pods again while the cache hasn't seen them (rules 8 to 10)", () => {
      const world = createWorld({ replicaSets: [createReplicaSet(2)] });
      world.sync();
      world.expectWrites(['create a Pod of web', 'create a Pod of web'], nothingExpected);
      expectSecondSyncToWait(
        world,
        "The first sync created 2 Pods. They haven't reached the cache, so they must still be expected",
        { expect: 9, observe: 10 },
      );
      world.expectations.creationObserved('default/web');
      world.sync();
      world.expectWrites(
        [],
        'Rules 9 and 10: Only 1 of the 2 new Pods is observed before the third sync',
      );
    });

    it("doesn't wait for a ReplicaSet with the same name in another namespace (rules 8 and 9)", () => {
      const world = createWorld({
        replicaSets: [
          createReplicaSet(1),
          createReplicaSet(1, { metadata: { namespace: 'dev', uid: 'u-dev' } }),
        ],
      });
      world.sync('dev/web');
      world.expectWrites(
        ['create a Pod of web'],
        'Rules 5 and 8: This is the ordinary case, with no Pods expected for dev/web before its sync',
      );
      world.expectSatisfied(
        false,
        "Rule 9: The new Pod of dev/web hasn't been observed yet",
        'dev/web',
      );
      world.sync();
      world.expectWrites(['create a Pod of web'], 'Rule 8: Only dev/web is waiting for a Pod');
    });

    it('resumes once all expected Pods have been observed (rules 8 and 9)', () => {
      const world = createWorld({ replicaSets: [createReplicaSet(2)] });
      world.sync();
      world.expectWrites(['create a Pod of web', 'create a Pod of web'], nothingExpected);
      for (let i = 0; i < 2; i++) world.expectations.creationObserved('default/web');
      world.server.delete('pods', 'default', nameOf(world.pods()[0]!));
      world.cluster.deliver();
      world.sync();
      world.expectWrites(
        ['create a Pod of web'],
        'Rules 9 and 8: Both new Pods were observed before that, so nothing should be expected',
      );
    });

    it('expects only the Pods that it creates in this sync (rules 6 and 9)', () => {
      const world = createWorld({ replicaSets: [createReplicaSet(9)], burstReplicas: 2 });
      world.sync();
      world.expectWrites(['create a Pod of web', 'create a Pod of web'], nothingExpected);
      world.expectations.creationObserved('default/web');
      world.expectSatisfied(
        false,
        'Rules 9 and 10: This is the ordinary case: only 1 of the 2 created Pods is observed, so the other stays expected',
      );
      world.expectations.creationObserved('default/web');
      world.expectSatisfied(
        true,
        'Rule 10: Only 2 Pods were created, and the test observes both. Your code still expects more, which will never appear',
      );
    });

    it('sets the expectation before creating, since the watch may beat the response (rule 9)', () => {
      const world = createWorld({ replicaSets: [createReplicaSet(2)] });
      world.afterWrite = () => world.expectations.creationObserved('default/web');
      world.sync();
      world.expectWriteCount(2, 'Rule 5: This is the ordinary count of missing Pods');
      world.expectSatisfied(true, 'Each Pod is observed before the response to its create request');
    });

    it('still claims Pods and writes the status while waiting (rule 8)', () => {
      const world = createWorld({
        replicaSets: [createReplicaSet(2)],
        pods: [pod('a', { labels: { app: 'web' } })],
      });
      world.expectations.expectCreations('default/web', 1);
      world.expectSync();
      const note = 'An earlier creation is still expected';
      world.expectWrites(['change the owner of default/a'], note);
      world.expectCounted(1, note);
    });

    it("checks expectations before listing, since a Pod that arrives during claiming isn't listed (rule 8)", () => {
      const world = createWorld({
        replicaSets: [createReplicaSet(2)],
        pods: [pod('a', { labels: { app: 'web' } })],
      });
      world.expectations.expectCreations('default/web', 1);
      world.cluster.server.place('pods', ownedPod('b'));
      world.afterWrite = (key) => {
        world.cluster.deliver();
        world.expectations.creationObserved('default/web');
        if (key === 'default/a')
          world.log.meanwhile('Pod b, which was expected, reaches the cache');
      };
      world.sync();
      world.expectWrites(
        ['change the owner of default/a'],
        'Pod `b` arrives while sync claims `a` by changing its owner',
      );
    });

    it('stops expecting Pods that were rejected or never requested (rule 10)', () => {
      const world = createWorld({ replicaSets: [createReplicaSet(5)] });
      world.fail({ verb: 'create', resource: 'pods', nth: 2, error: serverError });
      world.sync();
      world.expectWriteCount(
        3,
        'Rules 5 and 7: One call to #control.create stops after 3 requests',
      );
      world.expectSatisfied(
        false,
        'Rules 9 and 10: This is the ordinary case: two Pods were created, so they stay expected until they are observed',
      );
      world.expectations.creationObserved('default/web');
      world.expectSatisfied(
        false,
        'Rules 9 and 10: This is the ordinary case: only 1 of the 2 created Pods is observed, so the other stays expected',
      );
      world.expectations.creationObserved('default/web');
      world.expectSatisfied(
        true,
        'Only 2 Pods were created, and the test observes both. Your code must stop expecting the other 3',
      );
    });

    it("doesn't wait, after a rejection, for Pods that were observed before the response (rules 9 and 10)", () => {
      const world = createWorld({ replicaSets: [createReplicaSet(5)] });
      world.fail({ verb: 'create', resource: 'pods', nth: 2, error: serverError });
      world.afterWrite = () => world.expectations.creationObserved('default/web');
      world.sync();
      world.expectSatisfied(
        true,
        'Rules 10 and 9: Each Pod that is created is observed before the apiserver responds',
      );
    });
  });
}
