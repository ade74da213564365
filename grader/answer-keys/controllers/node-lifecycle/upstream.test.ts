import { describe, expect, it } from 'vitest';
import { formatTaints, lease, node, pod, tolerates, toleration } from './objects.ts';
import {
  evictionDelayMs,
  NodeLifecycleController,
  TaintEvictionController,
  TaintQueue,
  withConditionTaints,
  zoneState,
} from './reference.ts';
import {
  conditionCases,
  healthCases,
  minimumCases,
  type Origin,
  podCases,
  queueCases,
  type ReportedStatus,
  zoneCases,
} from './upstream-cases.ts';
import { World } from './world.ts';

const createWorld = () => new World({ NodeLifecycleController, TaintEvictionController });
const longAgo = '2012-01-01T00:00:00Z';

describe('the reference solution passes the upstream Kubernetes tests', () => {
  for (const { origin, nodes, first, later } of zoneCases)
    it(formatTitle(origin), () => {
      const world = createWorld();
      nodes.forEach(([zone], i) => {
        const [name = '', excluded] = zone.split('!');
        world.addNodes({ ...(name && { zone: name }), excluded: excluded === '' }, `node${i}`);
      });
      nodes.forEach(([, reported], i) => void postStatus(world, `node${i}`, reported, 0));
      world.monitor(0);
      expect(zoneStates(world)).toEqual(first);
      nodes.forEach(([, , reported], i) => void postStatus(world, `node${i}`, reported, 3600));
      world.monitor(3600);
      expect(zoneStates(world)).toEqual(later);
    });

  for (const each of healthCases)
    it(formatTitle(each.origin), () => {
      const world = createWorld();
      const { server } = world.cluster;
      const created = each.created === 'now' ? {} : { creationTimestamp: longAgo };
      server.place('nodes', { metadata: { name: 'node0', ...created } });
      world.addPod('pod0', 'node0');
      if (each.status) postStatus(world, 'node0', 'well', 0);
      if (each.lease) server.create('leases', lease('node0', 0));
      world.monitor(0);
      if (each.status === 'posted again') postStatus(world, 'node0', 'well', each.later);
      if (each.lease === 'renewed again') server.update('leases', lease('node0', each.later));
      world.monitor(each.later);
      const ready = world.node('node0').status?.conditions?.find(({ type }) => type === 'Ready');
      expect(ready?.status === 'Unknown' ? ready.reason : undefined).toBe(each.reason);
      if (each.podUpdated !== undefined)
        expect(world.podReady('pod0')).toBe(each.podUpdated ? 'False' : 'True');
    });

  for (const { origin, conditions, expected } of conditionCases)
    it(formatTitle(origin), () => {
      const taints = withConditionTaints(node('node0', { conditions: [...conditions] }));
      expect(formatTaints(taints)).toEqual(expected);
    });

  for (const { origin, seconds, expected } of minimumCases)
    it(formatTitle(origin), () => {
      const tolerations = seconds.map((each, i) => toleration(`t${i}`, each));
      const keys = seconds.length === 0 ? ['t0'] : seconds.map((_, i) => `t${i}`);
      const taints = keys.map((key) => ({ key, effect: 'NoExecute' }));
      const delay = evictionDelayMs(tolerations, taints, tolerates);
      expect(delay).toBe(expected === undefined ? undefined : expected * 1000);
    });

  for (const { origin, steps } of podCases)
    it(formatTitle(origin), () => {
      const world = createWorld();
      world.addNodes({ ready: 'True' }, 'node1');
      world.addPod('pod1', 'node1');
      for (const { at, taints, tolerations, podExists } of steps) {
        if (taints) world.setTaints('node1', ...taints);
        if (tolerations)
          world.cluster.server.update('pods', pod('pod1', 'node1', [...tolerations]));
        world.syncPod('pod1', at);
        expect(world.pods()).toEqual(podExists ? ['pod1'] : []);
      }
    });

  for (const { origin, removed, expected } of queueCases)
    it(formatTitle(origin), () => {
      const queue = new TaintQueue();
      for (const name of ['first', 'second', 'third']) queue.add(name);
      if (removed) queue.remove(removed);
      expect(expected.map((_, i) => queue.next(i * 10_000))).toEqual(expected);
      expect(queue.next(1_000_000)).toBeUndefined();
    });

  it('node_lifecycle_controller_test.go TestApplyNoExecuteTaintsToUnreachableNode', () => {
    const world = createWorld();
    world.addNodes({ ready: 'True' }, 'node0', 'node1');
    world.monitor(0);
    expect(world.tainted('node0', 'node1')).toEqual([]);
    postStatus(world, 'node1', 'well', 51);
    world.monitor(51);
    expect(world.taints('node0')).toEqual(['unreachable:NoExecute']);
    expect(world.tainted('node1')).toEqual([]);
    postStatus(world, 'node0', 'well', 51);
    world.monitor(52);
    expect(world.taints('node0')).toEqual([]);
  });

  it('node_lifecycle_controller_test.go TestApplyNoExecuteTaints', () => {
    const world = createWorld();
    world.addNodes({ ready: 'Unknown', zone: 'a' }, 'node0');
    world.addNodes({ ready: 'True', zone: 'a' }, 'node1');
    world.addNodes({ ready: 'False', zone: 'b' }, 'node2');
    world.monitor(0);
    expect(world.taints('node0')).toEqual(['unreachable:NoExecute']);
    expect(world.taints('node2')).toEqual(['not-ready:NoExecute']);
    postStatus(world, 'node2', 'well', 10);
    world.monitor(10);
    expect(world.taints('node2')).toEqual([]);
  });
});

/** Sets a node's status at the given second. Only `well` includes a heartbeat. */
function postStatus(world: World, name: string, reported: ReportedStatus, seconds: number): void {
  const status = {
    well: node(name, { ready: 'True', heartbeat: seconds }).status,
    unknown: node(name, { ready: 'Unknown' }).status,
    nothing: {},
  }[reported];
  world.cluster.server.updateStatus('nodes', { metadata: { name }, ...(status && { status }) });
}

function zoneStates(world: World): Record<string, string> {
  const statuses: Record<string, (string | undefined)[]> = {};
  for (const { metadata } of world.cluster.server.list('nodes').items) {
    if (metadata.labels?.['node.kubernetes.io/exclude-disruption'] !== undefined) continue;
    const zone = metadata.labels?.['topology.kubernetes.io/zone'] ?? '';
    statuses[zone] = [...(statuses[zone] ?? []), world.ready(metadata.name)];
  }
  return Object.fromEntries(
    Object.entries(statuses).map(([zone, readyStatuses]) => [zone, zoneState(readyStatuses)]),
  );
}

function formatTitle([file, test, description]: Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}
