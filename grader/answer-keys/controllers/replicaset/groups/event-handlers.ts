import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import * as reference from '#reference/controllers/replicaset';
import { anyInitialStates, syncAll } from '../arbitraries/clusters.ts';
import { createReplicaSet, nameOf, ownedPod, serverError } from '../objects.ts';
import { World } from '../world.ts';
import { createWorld } from './create-world.ts';

/**
 * Tests the ReplicaSet controller's informer event handlers, then runs end-to-end scenarios. A
 * handler queues the Pod's ReplicaSet and fulfills its expectations, which are the creations and
 * deletions that the controller has requested but not yet observed. `settle` runs the controller
 * until it's idle, and `runPods` stands in for the kubelets.
 */
export function testEventHandlers(): void {
  describe('Event handlers', () => {
    it('fulfills one expected creation and queues a sync when a Pod appears (rule 15)', () => {
      const world = createWorld({ replicaSets: [createReplicaSet(1)], withHandlers: true });
      world.takeKeys();
      world.expectations.expectCreations('default/web', 2);
      world.log.restart('expectations.expectCreations("default/web", 2)');
      for (const [name, isLast] of [
        ['a', false],
        ['b', true],
      ] as const) {
        world.server.place('pods', ownedPod(name));
        world
          .expect(
            world.takeKeys(`the cache sees the new Pod default/${name}`),
            'Compared: the keys that were added to the queue',
          )
          .toEqual(['default/web']);
        world.expectSatisfied(
          isLast,
          `Two creations were expected, and ${isLast ? 'both have' : 'one has'} reached the cache`,
        );
      }
    });

    it('fulfills the expected deletion and queues a sync when a Pod is deleted (rule 16)', () => {
      const world = createWorld({
        replicaSets: [createReplicaSet(2)],
        pods: [ownedPod('a'), ownedPod('b')],
        withHandlers: true,
      });
      world.takeKeys();
      world.expectations.expectDeletions('default/web', ['default/a', 'default/b']);
      world.log.restart('expectations.expectDeletions("default/web", ["default/a", "default/b"])');
      world.server.delete('pods', 'default', 'a');
      world
        .expect(
          world.takeKeys('the cache sees the deletion of default/a'),
          'Compared: the keys that were added to the queue',
        )
        .toEqual(['default/web']);
      world.expectSatisfied(
        false,
        'The deletions of `a` and `b` were expected, and only that of `a` has reached the cache',
      );
      world.server.delete('pods', 'default', 'b', { gracePeriodSeconds: 0 });
      world
        .expect(
          world.takeKeys('the cache sees the deletion of default/b'),
          'Compared: the keys that were added to the queue for Pod `b`',
        )
        .toEqual(['default/web']);
      world.expectSatisfied(
        true,
        'Both deletions were expected and have reached the cache, so #podDeleted must have called deletionObserved for each',
      );
    });

    it('scenario: a ReplicaSet is created, scales up, loses a Pod and scales down, however stale the cache', () => {
      const world = createWorld({ replicaSets: [createReplicaSet(3)], withHandlers: true });
      world.cluster.settle(world.worker);
      expectPodCount(world, 3);
      world.cluster.runPods();
      world.cluster.settle(world.worker);
      world
        .expect(world.status(), 'Compared: the status of web once its Pods are running')
        .toMatchObject({ replicas: 3, readyReplicas: 3, availableReplicas: 3 });
      world.server.delete('pods', 'default', nameOf(world.pods()[0]!));
      world.cluster.settle(world.worker);
      expectPodCount(world, 4, 'That Pod is still terminating, and needs a replacement');
      world.cluster.runPods();
      world.server.update('replicasets', createReplicaSet(1));
      world.cluster.settle(world.worker);
      world.cluster.runPods();
      world.cluster.settle(world.worker);
      expectPodCount(world, 1, 'It now wants 1');
      world
        .expect(world.status(), 'Compared: the status of web once its Pods are running')
        .toMatchObject({ replicas: 1, readyReplicas: 1 });
    });

    it('scenario: a relabeled Pod is replaced, and restoring its label leaves one Pod too many', () => {
      const world = createWorld({
        replicaSets: [createReplicaSet(2)],
        pods: [ownedPod('a'), ownedPod('b')],
        withHandlers: true,
      });
      const setAppLabel = (app: string) => {
        const patch = { metadata: { labels: { app } } };
        world.server.patch('pods', 'default', 'a', { type: 'merge', patch });
        world.cluster.settle(world.worker);
      };
      setAppLabel('broken');
      const note = 'Its labels no longer match';
      world
        .expect(world.controllers(), `Rule 3: ${note}. Compared: the uid of each Pod's controller`)
        .toMatchObject({ a: undefined, b: 'u-web' });
      expectPodCount(world, 3, note);
      setAppLabel('web');
      world
        .expect(
          world.pods().filter((each) => !each.metadata.deletionTimestamp).length,
          "Pod `a` lost its label, was replaced, and now matches again. Compared: the number of Pods that aren't being deleted",
        )
        .toBe(2);
    });

    it('scenario: a new ReplicaSet with a reused name gets its own Pods', () => {
      const world = createWorld({ replicaSets: [createReplicaSet(2)], withHandlers: true });
      world.cluster.settle(world.worker);
      world.server.delete('replicasets', 'default', 'web');
      world.cluster.settle(world.worker);
      world.server.place('replicasets', createReplicaSet(3, { metadata: { uid: 'u-web2' } }));
      world.cluster.settle(world.worker);
      const ownedPods = Object.values(world.controllers()).filter((uid) => uid === 'u-web2');
      world.expectEqual(
        ownedPods.length,
        3,
        "the number of the new ReplicaSet's Pods",
        'Rule 2: The new web has another uid, and wants 3',
      );
    });

    it('reconciles randomly generated clusters', async () => {
      const property = fc.property(anyInitialStates, (initialStates) => {
        for (const initialState of initialStates) {
          const expected = syncAll(new World(reference.ReplicaSetController, initialState));
          for (const [i, { message, value }] of syncAll(createWorld(initialState)).entries())
            if (value !== expected[i]!.value) expect(value, message).toBe(expected[i]!.value);
        }
      });
      await fc.assert(property, { numRuns: 1 });
    });

    it("scenario: a quota allows four Pods, and the rest follow when it's raised", () => {
      const world = createWorld({ replicaSets: [createReplicaSet(6)], withHandlers: true });
      const conditions = 'Rule 7. Compared: status.conditions of web';
      const rejections = 'The apiserver rejects requests 5 to 12 to create Pods';
      for (const nth of [5, 6, 7, 8, 9, 10, 11, 12])
        world.cluster.fail({ verb: 'create', resource: 'pods', nth, error: serverError });
      world.cluster.settle(world.worker);
      expectPodCount(world, 4, rejections);
      world
        .expect(world.status()?.conditions, conditions)
        .toMatchObject([{ type: 'ReplicaFailure' }]);
      world.cluster.heal();
      world.cluster.run(5000, world.worker);
      expectPodCount(world, 6, `Rules 7 and 10: ${rejections}, and then recovers`);
      world.expect(world.status()?.conditions ?? [], conditions).toEqual([]);
    });
  });
}

function expectPodCount(world: World, count: number, note?: string): void {
  world.expectEqual(world.pods().length, count, 'the number of Pods once the queue is empty', note);
}
