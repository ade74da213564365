import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as reference from '#reference/controllers/replicaset';
import { anyBeginnings, syncAll } from '../any/clusters.ts';
import { failed, nameOf, own, web } from '../objects.ts';
import { World } from '../world.ts';
import { world } from './graded-world.ts';

/** What the cache shows is seen; then whole stories. */
export function testWakingUp(): void {
  describe('Waking up', () => {
    it('a new Pod: one less is expected, and a sync is due (rule 15)', () => {
      const w = world({ replicaSets: [web(1)], hears: true });
      w.takeKeys();
      w.expectations.expectCreations('default/web', 2);
      for (const [name, isLast] of [
        ['a', false],
        ['b', true],
      ] as const) {
        w.server.place('pods', own(name));
        w.expect(w.takeKeys(), 'The keys in the queue').toEqual(['default/web']);
        w.expectSatisfied(isLast, `Two were expected, the cache shows ${name}`);
      }
    });

    it('a deleted Pod: it is no longer expected, and a sync is due (rule 16)', () => {
      const w = world({ replicaSets: [web(2)], pods: [own('a'), own('b')], hears: true });
      w.takeKeys();
      w.expectations.expectDeletions('default/web', ['default/a', 'default/b']);
      w.server.delete('pods', 'default', 'a');
      w.expect(w.takeKeys(), 'a shuts down. The keys in the queue').toEqual(['default/web']);
      w.expectSatisfied(false, 'a and b were expected, a was seen');
      w.server.delete('pods', 'default', 'b', { gracePeriodSeconds: 0 });
      w.expect(w.takeKeys(), 'b is gone at once. The keys in the queue').toEqual(['default/web']);
      w.expectSatisfied(true, 'Both were seen');
    });

    it('a ReplicaSet is born, grows, loses a Pod, shrinks, whatever the cache has seen', () => {
      const w = world({ replicaSets: [web(3)], hears: true });
      w.cluster.settle(w.worker);
      w.expect(w.pods().length, 'The number of Pods').toBe(3);
      w.cluster.runPods();
      w.cluster.settle(w.worker);
      w.expect(w.status()).toMatchObject({ replicas: 3, readyReplicas: 3, availableReplicas: 3 });
      w.server.delete('pods', 'default', nameOf(w.pods()[0]!));
      w.cluster.settle(w.worker);
      w.expect(w.pods(), 'One terminates, its successor is there').toHaveLength(4);
      w.cluster.runPods();
      w.server.update('replicasets', web(1));
      w.cluster.settle(w.worker);
      w.cluster.runPods();
      w.cluster.settle(w.worker);
      w.expect(w.pods().length, 'The number of Pods').toBe(1);
      w.expect(w.status()).toMatchObject({ replicas: 1, readyReplicas: 1 });
    });

    it('a Pod is taken out for a look inside: relabelled it is replaced, labelled back it is one too many', () => {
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

    it('a new ReplicaSet of the same name gets what it wants itself', () => {
      const w = world({ replicaSets: [web(2)], hears: true });
      w.cluster.settle(w.worker);
      w.server.delete('replicasets', 'default', 'web');
      w.cluster.settle(w.worker);
      w.server.place('replicasets', web(3, { metadata: { uid: 'u-web2' } }));
      w.cluster.settle(w.worker);
      const own = Object.values(w.controllers()).filter((uid) => uid === 'u-web2');
      w.expect(own, 'Pods of the new one').toHaveLength(3);
    });

    it('whatever is in the cluster', () => {
      const property = fc.property(anyBeginnings, (beginnings) => {
        for (const beginning of beginnings) {
          const right = syncAll(new World(reference.ReplicaSetController, beginning));
          expect(syncAll(world(beginning))).toEqual(right);
        }
      });
      fc.assert(property, { numRuns: 1 });
    });

    it('a quota lets four Pods through; when it is raised, the rest follows', () => {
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
