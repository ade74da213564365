import { ApiError } from 'course/kit';
import { describe, it } from 'vitest';
import { createReplicaSet, nameOf, otherOwner, ownedPod, pod, serverError } from '../objects.ts';
import { createWorld } from './create-world.ts';

/** Tests that the controller creates each missing Pod exactly once. */
export function testCreating(): void {
  describe('Creating', () => {
    it('creates the missing Pods (rule 5)', () => {
      const w = createWorld({ replicaSets: [createReplicaSet(3)], pods: [ownedPod('a')] });
      w.expectSync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toEqual([
        'create a Pod of web',
        'create a Pod of web',
      ]);
    });

    it('creates nothing when there are enough Pods (rule 5)', () => {
      const w = createWorld({
        replicaSets: [createReplicaSet(2)],
        pods: [ownedPod('a'), ownedPod('b')],
      });
      w.sync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toEqual([]);
    });

    it("doesn't replace a Pod that hasn't started yet (rule 5)", () => {
      const pods = [
        ownedPod('a', { phase: 'Pending', node: '' }),
        ownedPod('b', { phase: 'Pending' }),
      ];
      const w = createWorld({ replicaSets: [createReplicaSet(3)], pods });
      w.sync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toEqual(['create a Pod of web']);
    });

    it('counts the actual Pods, whatever the stale status says (rule 5)', () => {
      const pods = [
        ownedPod('a'),
        ownedPod('b', { phase: 'Failed' }),
        ownedPod('c', { owner: otherOwner }),
      ];
      const w = createWorld({
        replicaSets: [createReplicaSet(2, { status: { replicas: 2 } })],
        pods,
      });
      w.sync();
      w.expect(w.takeWrites(), 'The stale status says 2 replicas').toEqual(['create a Pod of web']);
    });

    it("defaults replicas to 1, and creates nothing when it's 0 (rule 5)", () => {
      const w = createWorld({ replicaSets: [createReplicaSet(undefined)] });
      w.sync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toEqual(['create a Pod of web']);
      const none = createWorld({ replicaSets: [createReplicaSet(0)] });
      none.sync();
      none.expect(none.takeWrites(), 'The requests that sync sent').toEqual([]);
    });

    it('creates at most burstReplicas Pods per sync (rule 6)', () => {
      const w = createWorld({ replicaSets: [createReplicaSet(9)], burstReplicas: 3 });
      w.sync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toEqual([
        'create a Pod of web',
        'create a Pod of web',
        'create a Pod of web',
      ]);
    });

    it('reports a rejected request in the status, and sync throws the error (rule 7)', () => {
      const w = createWorld({ replicaSets: [createReplicaSet(9)] });
      w.fail({ verb: 'create', resource: 'pods', nth: 2, error: serverError });
      w.expectSyncToThrow(serverError);
      w.expect(w.takeWrites(), 'The requests that sync sent').toEqual([
        'create a Pod of web',
        'create a Pod of web, refused with 500',
        'create a Pod of web',
      ]);
      w.expect(w.status()?.conditions).toMatchObject([
        { type: 'ReplicaFailure', reason: 'FailedCreate', message: 'etcd is away' },
      ]);
    });

    it('makes sync throw on every rejection, including an exceeded quota (rule 7)', () => {
      for (const [code, reason] of [
        [403, 'Forbidden'],
        [409, 'Conflict'],
      ] as const) {
        const error = new ApiError({ code, reason, message: 'not now' });
        const w = createWorld({ replicaSets: [createReplicaSet(1)] });
        w.fail({ verb: 'create', resource: 'pods', error });
        w.expectSyncToThrow(error);
      }
    });
  });

  describe('Expectations', () => {
    it("doesn't create Pods again while the cache hasn't seen them (rules 8 to 10)", () => {
      const w = createWorld({ replicaSets: [createReplicaSet(2)] });
      w.sync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toEqual([
        'create a Pod of web',
        'create a Pod of web',
      ]);
      w.sync();
      w.expect(
        w.takeWrites(),
        'A second sync. Both Pods were created, but neither has reached the cache, so both must still be expected',
      ).toEqual([]);
      w.expectations.creationObserved('default/web');
      w.sync();
      w.expect(w.takeWrites(), 'A third sync; one creation was observed').toEqual([]);
    });

    it("doesn't wait for a ReplicaSet with the same name in another namespace (rules 8 and 9)", () => {
      const w = createWorld({
        replicaSets: [
          createReplicaSet(1),
          createReplicaSet(1, { metadata: { namespace: 'dev', uid: 'u-dev' } }),
        ],
      });
      w.sync('dev/web');
      w.expect(w.takeWrites(), 'The requests for dev/web').toEqual(['create a Pod of web']);
      w.expectSatisfied(false, 'Its Pod has not been observed', 'dev/web');
      w.sync();
      w.expect(w.takeWrites(), 'The requests for default/web').toEqual(['create a Pod of web']);
    });

    it('resumes once all expected Pods have been observed (rules 8 and 9)', () => {
      const w = createWorld({ replicaSets: [createReplicaSet(2)] });
      w.sync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toEqual([
        'create a Pod of web',
        'create a Pod of web',
      ]);
      for (let i = 0; i < 2; i++) w.expectations.creationObserved('default/web');
      w.server.delete('pods', 'default', nameOf(w.pods()[0]!));
      w.cluster.deliver();
      w.sync();
      w.expect(w.takeWrites(), 'Both new Pods were observed, then one was deleted').toEqual([
        'create a Pod of web',
      ]);
    });

    it('expects only the Pods that it creates in this sync (rules 6 and 9)', () => {
      const w = createWorld({ replicaSets: [createReplicaSet(9)], burstReplicas: 2 });
      w.sync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toEqual([
        'create a Pod of web',
        'create a Pod of web',
      ]);
      w.expectations.creationObserved('default/web');
      w.expectSatisfied(false, 'One of the two was observed');
      w.expectations.creationObserved('default/web');
      w.expectSatisfied(true, 'Both new Pods were observed');
    });

    it('sets the expectation before creating, since the watch may beat the response (rule 9)', () => {
      const w = createWorld({ replicaSets: [createReplicaSet(2)] });
      w.afterWrite = () => w.expectations.creationObserved('default/web');
      w.sync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toHaveLength(2);
      w.expectSatisfied(true, 'Each Pod is observed before the response to its create request');
    });

    it("checks expectations before listing, since a Pod that arrives during claiming isn't listed (rule 8)", () => {
      const w = createWorld({
        replicaSets: [createReplicaSet(2)],
        pods: [pod('a', { labels: { app: 'web' } })],
      });
      w.expectations.expectCreations('default/web', 1);
      w.server.place('pods', ownedPod('b'));
      w.afterWrite = () => {
        w.cluster.deliver();
        w.expectations.creationObserved('default/web');
      };
      w.sync();
      w.expect(w.takeWrites(), 'b is expected, and is observed while a is being adopted').toEqual([
        'change the owner of default/a',
      ]);
    });

    it('still claims Pods and writes the status while waiting (rule 8)', () => {
      const w = createWorld({
        replicaSets: [createReplicaSet(2)],
        pods: [pod('a', { labels: { app: 'web' } })],
      });
      w.expectations.expectCreations('default/web', 1);
      w.expectSync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toEqual([
        'change the owner of default/a',
      ]);
      w.expect(w.status()?.replicas, 'The number of Pods in its status').toBe(1);
    });

    it('stops expecting Pods that were rejected or never requested (rule 10)', () => {
      const w = createWorld({ replicaSets: [createReplicaSet(5)] });
      w.fail({ verb: 'create', resource: 'pods', nth: 2, error: serverError });
      w.sync();
      w.expect(w.takeWrites(), 'The requests that sync sent').toHaveLength(3);
      w.expectSatisfied(false, 'Two Pods were created, and neither has been observed');
      w.expectations.creationObserved('default/web');
      w.expectSatisfied(false, 'One of the two was observed');
      w.expectations.creationObserved('default/web');
      w.expectSatisfied(true, 'Both new Pods were observed');
    });

    it("doesn't wait, after a rejection, for Pods that were observed before the response (rules 9 and 10)", () => {
      const w = createWorld({ replicaSets: [createReplicaSet(5)] });
      w.fail({ verb: 'create', resource: 'pods', nth: 2, error: serverError });
      w.afterWrite = () => w.expectations.creationObserved('default/web');
      w.sync();
      w.expectSatisfied(
        true,
        'Two Pods were created, and both reached the cache before the apiserver responded',
      );
    });
  });
}
