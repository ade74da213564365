import { keyOf, type Pod } from 'course/kit';
import { describe, expect, it } from 'vitest';
import {
  createReplicaSet,
  nameOf,
  ownedPod,
  pod,
  secondsAgo,
  serverError,
  startMs,
} from './objects.ts';
import { isActive, podsToDelete, ReplicaSetController, slowStart, statusOf } from './reference.ts';
import {
  claimCases,
  conditionCases,
  countCases,
  type Origin,
  orderCases,
  slowStartCases,
  syncCases,
  totalOrder,
} from './upstream-cases.ts';
import { World } from './world.ts';

describe('the reference solution passes the upstream Kubernetes tests', () => {
  it('TestActivePodFiltering: excludes finished Pods', () => {
    const phases = ['Succeeded', 'Failed', '', '', ''];
    const pods = phases.map((phase, i) => pod(`pod-${i + 1}`, { phase }));
    expect(pods.filter(isActive).map(nameOf)).toEqual(['pod-3', 'pod-4', 'pod-5']);
  });

  it('TestSortingActivePods: sorts nine Pods the same way from any starting order', () => {
    for (let offset = 0; offset < totalOrder.length; offset++) {
      const rotated = [...totalOrder.slice(offset), ...totalOrder.slice(0, offset)].reverse();
      const order = podsToDelete(rotated, [], rotated.length, startMs).map(nameOf);
      expect(order).toEqual(totalOrder.map(nameOf));
    }
  });

  for (const { origin, first, second } of orderCases)
    it(formatTitle(origin), () => {
      const pods = [
        assignNode(first.pod, 'first', first.rank !== second.rank),
        assignNode(second.pod, 'second', first.rank !== second.rank),
      ];
      const related = [
        ...podsOnSameNode(pods[0]!, first.rank),
        ...podsOnSameNode(pods[1]!, second.rank),
      ];
      const orders = [pods, pods.toReversed()].map((each) =>
        podsToDelete(each, related, 1, startMs).map(nameOf),
      );
      expect(orders).toEqual([[nameOf(first.pod)], [nameOf(first.pod)]]);
    });

  for (const { origin, replicaSet, pods, counts } of countCases)
    it(formatTitle(origin), () => {
      const status = statusOf(replicaSet, pods, startMs);
      const { replicas, fullyLabeledReplicas, readyReplicas, availableReplicas } = status;
      expect([replicas, fullyLabeledReplicas, readyReplicas, availableReplicas]).toEqual(counts);
    });

  for (const { origin, replicas, before, pods, failure, conditions } of conditionCases)
    it(formatTitle(origin), () => {
      const status = { replicas: 0, ...(before && { conditions: before }) };
      const readyPods = Array.from({ length: pods }, (_, i) =>
        ownedPod(`pod${i}`, { ready: true }),
      );
      const after =
        statusOf(createReplicaSet(replicas, { status }), readyPods, startMs, failure).conditions ??
        [];
      expect(after.map(({ lastTransitionTime: _, ...each }) => each)).toEqual(conditions);
    });

  for (const { origin, count, limit, calls, done } of slowStartCases)
    it(formatTitle(origin), () => {
      let callCount = 0;
      const outcome = slowStart(count, () => {
        callCount += 1;
        if (callCount > limit) throw serverError;
      });
      expect([callCount, outcome.done, outcome.error]).toEqual([
        calls,
        done,
        done < count ? serverError : undefined,
      ]);
    });

  for (const { origin, deleted, pods, claimed, patches } of claimCases)
    it(formatTitle(origin), () => {
      const metadata = deleted ? { deletionTimestamp: secondsAgo(1), finalizers: ['x'] } : {};
      const spec = { selector: { matchLabels: { type: 'production' } } };
      const replicaSets = [createReplicaSet(claimed, { metadata, spec })];
      const world = new World(ReplicaSetController, { replicaSets, pods });
      world.sync();
      expect(world.status()?.replicas).toBe(claimed);
      expect(world.takeWrites().filter((each) => each.startsWith('change'))).toHaveLength(patches);
    });

  for (const { origin, replicas, running, quota, creates, deletes } of syncCases)
    it(formatTitle(origin), () => {
      const pods = Array.from({ length: running }, (_, i) => ownedPod(`pod${i}`));
      const world = new World(ReplicaSetController, {
        replicaSets: [createReplicaSet(replicas)],
        pods,
      });
      for (let nth = (quota ?? replicas) + 1; nth <= replicas; nth++)
        world.cluster.fail({ verb: 'create', resource: 'pods', nth, error: serverError });
      world.sync();
      const writes = world.takeWrites();
      expect(writes.filter((each) => each.startsWith('create'))).toHaveLength(creates);
      expect(writes.filter((each) => each.startsWith('delete'))).toHaveLength(deletes);
    });

  it("TestDeleteFinalStateUnknown: a Pod's tombstone enqueues its controller", () => {
    const world = new World(ReplicaSetController, {
      replicaSets: [createReplicaSet(1)],
      pods: [ownedPod('pod0')],
      withHandlers: true,
    });
    while (world.queue.get() !== undefined) world.queue.done('default/web');
    world.cluster.server.delete('pods', 'default', 'pod0', { gracePeriodSeconds: 0 });
    world.cluster.informer('pods').relist();
    expect(world.queue.get()).toBe('default/web');
  });

  it('TestPodControllerLookup: an orphan enqueues only ReplicaSets that match its labels and namespace', () => {
    const labels = { foo: 'bar' };
    const selecting = (name: string, namespace: string) =>
      createReplicaSet(1, {
        metadata: { name, namespace, uid: `u-${name}` },
        spec: { selector: { matchLabels: labels } },
      });
    const replicaSets = [
      { metadata: { name: 'basic', namespace: 'ns' } },
      selecting('foo', 'default'),
      selecting('bar', 'ns'),
    ];
    const world = new World(ReplicaSetController, { replicaSets, withHandlers: true });
    const drainQueue = () => {
      const keys: string[] = [];
      for (let key = world.queue.get(); key !== undefined; key = world.queue.get()) {
        world.queue.done(key);
        keys.push(key);
      }
      return keys;
    };
    drainQueue();
    for (const [each, expected] of [
      [pod('foo1', { namespace: 'ns' }), []],
      [pod('foo2', { namespace: 'elsewhere', labels }), []],
      [pod('foo3', { namespace: 'ns', labels }), ['ns/bar']],
    ] as const) {
      world.cluster.server.place('pods', each);
      world.cluster.deliver();
      expect(drainQueue(), keyOf(each)).toEqual(expected);
    }
  });

  it('TestSyncReplicaSetDormancy: creates no Pods while expectations are pending', () => {
    const world = new World(ReplicaSetController, {
      replicaSets: [createReplicaSet(2)],
      pods: [ownedPod('pod0')],
    });
    const creates = () => {
      world.sync();
      return world.takeWrites().length;
    };
    expect(creates(), 'One is missing').toBe(1);
    expect(creates(), 'It is expected').toBe(0);
    world.expectations.creationObserved('default/web');
    world.cluster.fail({ verb: 'create', resource: 'pods', error: serverError });
    expect(creates(), 'Seen, but not in the cache; the create fails').toBe(1);
    world.cluster.heal();
    expect(creates(), 'The failed one is not expected').toBe(1);
  });
});

/** Moves a scheduled Pod to a node of its own if the ranks differ. */
function assignNode(original: Pod, node: string, ranksDiffer: boolean): Pod {
  if (!ranksDiffer || !original.spec?.nodeName) return original;
  return { ...original, spec: { ...original.spec, nodeName: node } };
}

/** Builds `count` related Pods on the same node. */
function podsOnSameNode({ spec }: Pod, count: number): Pod[] {
  if (!spec?.nodeName) return [];
  return Array.from({ length: count }, (_, i) => pod(`r${i}`, { node: spec.nodeName! }));
}

function formatTitle([file, test, description]: Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}
