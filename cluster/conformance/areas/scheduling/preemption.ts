import type { Node, Pod, PodSpec } from 'course/kit';
import { isReady } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient, WatchEvent } from '../../conformance-client.ts';
import { isTerminatingOrGone, makePod, pause, startPod } from '../../pods.ts';
import { makeWorkload } from '../../workloads.ts';

/** An extended resource that no real node has, so only these checks use it. */
const extendedResource = 'scheduling.k8s.io/foo';

/** Gives every node this amount of the extended resource for the duration of `action`. */
async function withExtendedResource(
  cluster: ConformanceClient,
  amount: number,
  action: (nodes: readonly Node[]) => Promise<void>,
): Promise<void> {
  const nodes: Node[] = await cluster.list('nodes');
  const setCapacity = async (value: string | null) => {
    const status = {
      capacity: { [extendedResource]: value },
      allocatable: { [extendedResource]: value },
    };
    for (const { metadata } of nodes)
      await cluster.request('PATCH', `${cluster.url('nodes', metadata!.name)}/status`, { status });
  };
  await setCapacity(String(amount));
  await action(nodes).finally(() => setCapacity(null));
}

/** Creates PriorityClasses with the values 1 to `count`. Returns a function that names each one. */
async function createPriorityClasses(
  cluster: ConformanceClient,
  count: number,
): Promise<(value: number) => string> {
  const nameOf = (value: number) => `${cluster.namespace}-p${value}`;
  for (let value = 1; value <= count; value++)
    await cluster.create('priorityclasses', { metadata: { name: nameOf(value) }, value });
  return nameOf;
}

function makePriorityPod(
  name: string,
  amount: number,
  priorityClassName: string,
  spec: Partial<PodSpec> = {},
): Pod {
  const amounts = { [extendedResource]: String(amount) };
  const container = { image: pause, resources: { requests: amounts, limits: amounts } };
  return makePod(name, container, { priorityClassName, ...spec });
}

function pinTo({ metadata }: Node): Partial<PodSpec> {
  return { nodeSelector: { 'kubernetes.io/hostname': metadata!.name! } };
}

/**
 * Puts a Pod on each node. The first has the lowest priority, so it must be the one that a new Pod
 * preempts.
 */
async function verifyPreemption(cluster: ConformanceClient, critical: boolean): Promise<void> {
  const nameOf = await createPriorityClasses(cluster, 3);
  await withExtendedResource(cluster, 3, async (nodes) => {
    for (const [i, node] of nodes.entries())
      await startPod(cluster, makePriorityPod(`pod-${i}`, 2, nameOf(i === 0 ? 1 : 2), pinTo(node)));
    const preemptorClass = critical ? 'system-cluster-critical' : nameOf(3);
    await startPod(cluster, makePriorityPod('urgent', 2, preemptorClass));
    const terminating = await Promise.all(
      nodes.map((_, i) => isTerminatingOrGone(cluster, `pod-${i}`)),
    );
    cluster.expect(terminating, [true, ...nodes.slice(1).map(() => false)]);
  });
}

/** A finalizer keeps the victim around, so that its DisruptionTarget condition can be read. */
async function verifyDisruptionCondition(cluster: ConformanceClient): Promise<void> {
  const nameOf = await createPriorityClasses(cluster, 2);
  await withExtendedResource(cluster, 1, async ([node]) => {
    const victim = makePriorityPod('victim', 1, nameOf(1), pinTo(node!));
    const finalizers = ['example.com/test-finalizer'];
    const url = cluster.url('pods', 'victim');
    await startPod(cluster, victim);
    await cluster.request('PATCH', url, { metadata: { finalizers } });
    try {
      await cluster.create('pods', makePriorityPod('urgent', 1, nameOf(2), pinTo(node!)));
      await cluster.eventually(() => isTerminatingOrGone(cluster, 'victim'), true);
      const { status }: Pod = await cluster.get(url);
      const condition = status?.conditions?.find(({ type }) => type === 'DisruptionTarget');
      cluster.expect(condition?.status, 'True');
    } finally {
      await cluster.request('PATCH', url, { metadata: { finalizers: null } });
    }
  });
}

/**
 * Three ReplicaSets use 200, 300 and 450 of 1000 units. A Pod that needs 500 must preempt the two
 * with the lowest priority, once each.
 */
async function verifyReplicaSetPreemption(cluster: ConformanceClient): Promise<void> {
  const nameOf = await createPriorityClasses(cluster, 4);
  await withExtendedResource(cluster, 1000, async ([node]) => {
    const events = await cluster.watch(cluster.url('pods'));
    for (const [i, amount] of [200, 300, 450].entries()) {
      const name = `rs-${i + 1}`;
      const { spec } = makePriorityPod(name, amount, nameOf(i + 1), pinTo(node!));
      const podSpec = { ...spec, restartPolicy: 'Always' };
      await cluster.create('replicasets', makeWorkload(name, { replicas: 1 }, {}, podSpec));
      await cluster.eventually(() => events.some((each) => isReadyPodOf(each, name)), true);
    }
    await startPod(cluster, makePriorityPod('urgent', 500, nameOf(4), pinTo(node!)));
    const countCreated = () =>
      [1, 2, 3].map(
        (i) =>
          events.filter(
            ({ type, object }) => type === 'ADDED' && object.metadata.labels?.name === `rs-${i}`,
          ).length,
      );
    await cluster.eventually(countCreated, [2, 2, 1]);
    for (const i of [1, 2, 3])
      await cluster.request('DELETE', cluster.url('replicasets', `rs-${i}`));
    cluster.expect(countCreated(), [2, 2, 1]);
  });
}

function isReadyPodOf({ object }: WatchEvent, name: string): boolean {
  return object.metadata.labels?.name === name && isReady(object);
}

async function verifyPriorityClassUpdates(cluster: ConformanceClient): Promise<void> {
  const nameOf = await createPriorityClasses(cluster, 2);
  for (const [value, method] of [
    [1, 'PATCH'],
    [2, 'PUT'],
  ] as const) {
    const url = cluster.url('priorityclasses', nameOf(value));
    const send = async (change: object) => {
      const body = method === 'PUT' ? { ...(await cluster.get(url)), ...change } : change;
      return (await cluster.send(method, url, { body })).status;
    };
    cluster.expect(await send({ value: value * 10 }), 422);
    cluster.expect(await send({ description: 'updated' }), 200);
    const { value: storedValue, description } = await cluster.get(url);
    cluster.expect([storedValue, description], [value, 'updated']);
  }
  const { items } = await cluster.get(cluster.url('priorityclasses'));
  cluster.expect(items.length >= 2, true);
}

/** Upstream: test/e2e/scheduling/preemption.go. */
export const preemptionChecks: readonly ConformanceCheck[] = [
  ...(
    [
      ['validates basic preemption works', (cluster) => verifyPreemption(cluster, false)],
      [
        'validates lower priority pod preemption by critical pod',
        (cluster) => verifyPreemption(cluster, true),
      ],
      [
        'validates pod disruption condition is added to the preempted pod',
        verifyDisruptionCondition,
      ],
      [
        'PreemptionExecutionPath runs ReplicaSets to verify preemption running path',
        verifyReplicaSetPreemption,
      ],
    ] satisfies [string, ConformanceCheck['run']][]
  ).map(([test, run]) => ({
    name: `SchedulerPreemption ${test}`,
    suspect: 'scheduler/preemption' as const,
    serial: true as const,
    run,
  })),
  {
    name: 'SchedulerPreemption PriorityClass endpoints verify PriorityClass endpoints can be operated with different HTTP methods',
    run: verifyPriorityClassUpdates,
  },
];
