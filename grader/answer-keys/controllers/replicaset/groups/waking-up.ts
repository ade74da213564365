import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as reference from '#reference/controllers/replicaset';
import { anyBeginnings, syncAll } from '../arbitraries/clusters.ts';
import { failed, nameOf, own, web } from '../objects.ts';
import { World } from '../world.ts';
import { world } from './graded-world.ts';

/** What the cache shows is seen; then whole stories. */
export function testWakingUp(): void {
  describe('Event handlers', () => {
    it('fulfills one expected creation and queues a sync when a Pod appears (rule 15)', () => {
      const w = world({ replicaSets: [web(1)], hears: true });
      w.takeKeys();
      w.expectations.expectCreations('default/web', 2);
      for (const [name, isLast] of [
        ['a', false],
        ['b', true],
      ] as const) {
        w.server.place('pods', own(name));
        w.expect(w.takeKeys(), 'The keys in the queue').toEqual(['default/web']);
        w.expectSatisfied(isLast, `Two Pods were expected, and the cache shows ${name}`);
      }
    });

    it('fulfills the expected deletion and queues a sync when a Pod is deleted (rule 16)', () => {
      const w = world({ replicaSets: [web(2)], pods: [own('a'), own('b')], hears: true });
      w.takeKeys();
      w.expectations.expectDeletions('default/web', ['default/a', 'default/b']);
      w.server.delete('pods', 'default', 'a');
      w.expect(w.takeKeys(), 'a is terminating. The keys in the queue').toEqual(['default/web']);
      w.expectSatisfied(false, 'The deletions of a and b were expected, and only a was observed');
      w.server.delete('pods', 'default', 'b', { gracePeriodSeconds: 0 });
      w.expect(w.takeKeys(), 'b disappears immediately. The keys in the queue').toEqual([
        'default/web',
      ]);
      w.expectSatisfied(true, 'Both deletions were observed');
    });

    it('scenario: a ReplicaSet is created, scales up, loses a Pod and scales down, however stale the cache', () => {
      const w = world({ replicaSets: [web(3)], hears: true });
      w.cluster.settle(w.worker);
      w.expect(w.pods().length, 'The number of Pods').toBe(3);
      w.cluster.runPods();
      w.cluster.settle(w.worker);
      w.expect(w.status()).toMatchObject({ replicas: 3, readyReplicas: 3, availableReplicas: 3 });
      w.server.delete('pods', 'default', nameOf(w.pods()[0]!));
      w.cluster.settle(w.worker);
      w.expect(w.pods(), 'One Pod is terminating, and its replacement exists').toHaveLength(4);
      w.cluster.runPods();
      w.server.update('replicasets', web(1));
      w.cluster.settle(w.worker);
      w.cluster.runPods();
      w.cluster.settle(w.worker);
      w.expect(w.pods().length, 'The number of Pods').toBe(1);
      w.expect(w.status()).toMatchObject({ replicas: 1, readyReplicas: 1 });
    });

    it('scenario: a relabeled Pod is replaced, and restoring its label leaves one Pod too many', () => {
      const w = world({ replicaSets: [web(2)], pods: [own('a'), own('b')], hears: true });
      const label = (app: string) => {
        const patch = { metadata: { labels: { app } } };
        w.server.patch('pods', 'default', 'a', { type: 'merge', patch });
        w.cluster.settle(w.worker);
      };
      label('broken');
      w.expect(w.controllers()).toMatchObject({ a: undefined, b: 'u-web' });
      w.expect(w.pods().length, 'The number of Pods').toBe(3);
      label('web');
      w.expect(
        w.pods().filter((each) => !each.metadata.deletionTimestamp).length,
        'The number of Pods that are not being deleted',
      ).toBe(2);
    });

    it('scenario: a new ReplicaSet with a reused name gets its own Pods', () => {
      const w = world({ replicaSets: [web(2)], hears: true });
      w.cluster.settle(w.worker);
      w.server.delete('replicasets', 'default', 'web');
      w.cluster.settle(w.worker);
      w.server.place('replicasets', web(3, { metadata: { uid: 'u-web2' } }));
      w.cluster.settle(w.worker);
      const own = Object.values(w.controllers()).filter((uid) => uid === 'u-web2');
      w.expect(own, "The new ReplicaSet's Pods").toHaveLength(3);
    });

    it('reconciles randomly generated clusters', () => {
      const property = fc.property(anyBeginnings, (beginnings) => {
        for (const beginning of beginnings) {
          const right = syncAll(new World(reference.ReplicaSetController, beginning));
          expect(syncAll(world(beginning))).toEqual(right);
        }
      });
      fc.assert(property, { numRuns: 1 });
    });

    it("scenario: a quota allows four Pods, and the rest follow when it's raised", () => {
      const w = world({ replicaSets: [web(6)], hears: true });
      for (const nth of [5, 6, 7, 8, 9, 10, 11, 12])
        w.fail({ verb: 'create', resource: 'pods', nth, error: failed });
      w.cluster.settle(w.worker);
      w.expect(w.pods().length, 'The number of Pods').toBe(4);
      w.expect(w.status()?.conditions).toMatchObject([{ type: 'ReplicaFailure' }]);
      w.cluster.heal();
      w.cluster.run(5000, w.worker);
      w.expect(w.pods().length, 'The number of Pods').toBe(6);
      w.expect(w.status()?.conditions ?? []).toEqual([]);
    });
  });
}
