import type { Node, Pod, PodSpec } from 'course/kit';
import { isReady } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient, WatchEvent } from '../../conformance-client.ts';
import { isTerminatingOrGone, makePod, pause, startPod } from '../../pods.ts';

/** Something that no real node has, so that only these checks use it. */
const resource = 'scheduling.k8s.io/foo';

/** Does something while each node has so much of the resource. */
async function withResource(
  cluster: ConformanceClient,
  amount: number,
  act: (nodes: readonly Node[]) => Promise<void>,
): Promise<void> {
  const nodes: Node[] = (await cluster.get(cluster.url('nodes'))).items;
  const give = async (value: string | null) => {
    const status = { capacity: { [resource]: value }, allocatable: { [resource]: value } };
    for (const { metadata } of nodes)
      await cluster.request('PATCH', `${cluster.url('nodes', metadata!.name)}/status`, { status });
  };
  await give(String(amount));
  await act(nodes).finally(() => give(null));
}

/** Makes classes with the values 1, 2 and so on, and removes them afterwards. Their names end with their values. */
async function withClasses(
  cluster: ConformanceClient,
  count: number,
  act: (nameOf: (value: number) => string) => Promise<void>,
): Promise<void> {
  const nameOf = (value: number) => `${cluster.namespace}-p${value}`;
  const values = Array.from({ length: count }, (_, i) => i + 1);
  for (const value of values)
    await cluster.create('priorityclasses', { metadata: { name: nameOf(value) }, value });
  await act(nameOf).finally(async () => {
    for (const value of values)
      await cluster.request('DELETE', cluster.url('priorityclasses', nameOf(value)));
  });
}

function makeUser(
  name: string,
  amount: number,
  priorityClassName: string,
  spec: Partial<PodSpec> = {},
): Pod {
  const amounts = { [resource]: String(amount) };
  const container = { image: pause, resources: { requests: amounts, limits: amounts } };
  return makePod(name, container, { priorityClassName, ...spec });
}

function on({ metadata }: Node): Partial<PodSpec> {
  return { nodeSelector: { 'kubernetes.io/hostname': metadata!.name! } };
}

/** Each node has a Pod; the first one is the least important, so it must go for the new Pod. */
async function pushOut(cluster: ConformanceClient, critical: boolean): Promise<void> {
  await withClasses(cluster, 3, (nameOf) =>
    withResource(cluster, 3, async (nodes) => {
      for (const [i, node] of nodes.entries())
        await startPod(cluster, makeUser(`pod-${i}`, 2, nameOf(i === 0 ? 1 : 2), on(node)));
      const urgent = critical ? 'system-cluster-critical' : nameOf(3);
      await startPod(cluster, makeUser('urgent', 2, urgent));
      const leaving = await Promise.all(
        nodes.map((_, i) => isTerminatingOrGone(cluster, `pod-${i}`)),
      );
      cluster.expect(leaving, [true, ...nodes.slice(1).map(() => false)]);
    }),
  );
}

/** The finalizer keeps the victim, so that people can see why it had to go. */
async function tellWhy(cluster: ConformanceClient): Promise<void> {
  await withClasses(cluster, 2, (nameOf) =>
    withResource(cluster, 1, async ([node]) => {
      const victim = makeUser('victim', 1, nameOf(1), on(node!));
      const finalizers = ['example.com/test-finalizer'];
      await startPod(cluster, { ...victim, metadata: { ...victim.metadata, finalizers } });
      await cluster.create('pods', makeUser('urgent', 1, nameOf(2), on(node!)));
      await cluster.eventually(() => isTerminatingOrGone(cluster, 'victim'), true);
      const url = cluster.url('pods', 'victim');
      const { status }: Pod = await cluster.get(url);
      const reason = status?.conditions?.find(({ type }) => type === 'DisruptionTarget');
      await cluster.request('PATCH', url, { metadata: { finalizers: null } });
      cluster.expect(reason?.status, 'True');
    }),
  );
}

/** 200, 300 and 450 of 1000 are in use. For 500 more, the two least important ones go, once each. */
async function pushOutReplicas(cluster: ConformanceClient): Promise<void> {
  await withClasses(cluster, 4, (nameOf) =>
    withResource(cluster, 1000, async ([node]) => {
      const changes = await cluster.watch(cluster.url('pods'));
      for (const [i, amount] of [200, 300, 450].entries()) {
        const name = `rs-${i + 1}`;
        const { metadata, spec } = makeUser(name, amount, nameOf(i + 1), on(node!));
        const template = { metadata, spec: { ...spec, restartPolicy: 'Always' } };
        const selector = { matchLabels: metadata!.labels };
        await cluster.create('replicasets', {
          metadata: { name },
          spec: { replicas: 1, selector, template },
        });
        await cluster.eventually(() => changes.some((each) => isReadyOf(each, name)), true);
      }
      await startPod(cluster, makeUser('urgent', 500, nameOf(4), on(node!)));
      const countMade = () =>
        [1, 2, 3].map(
          (i) =>
            changes.filter(
              ({ type, object }) => type === 'ADDED' && object.metadata.labels?.name === `rs-${i}`,
            ).length,
        );
      await cluster.eventually(countMade, [2, 2, 1]);
      for (const i of [1, 2, 3])
        await cluster.request('DELETE', cluster.url('replicasets', `rs-${i}`));
      cluster.expect(countMade(), [2, 2, 1]);
    }),
  );
}

function isReadyOf({ object }: WatchEvent, name: string): boolean {
  return object.metadata.labels?.name === name && isReady(object);
}

async function changeClasses(cluster: ConformanceClient): Promise<void> {
  await withClasses(cluster, 2, async (nameOf) => {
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
      const { value: left, description } = await cluster.get(url);
      cluster.expect([left, description], [value, 'updated']);
    }
    const { items } = await cluster.get(cluster.url('priorityclasses'));
    cluster.expect(items.length >= 2, true);
  });
}

/** Upstream: test/e2e/scheduling/preemption.go. */
export const preemptionChecks: readonly ConformanceCheck[] = [
  ...(
    [
      ['validates basic preemption works', (cluster) => pushOut(cluster, false)],
      [
        'validates lower priority pod preemption by critical pod',
        (cluster) => pushOut(cluster, true),
      ],
      ['validates pod disruption condition is added to the preempted pod', tellWhy],
      [
        'PreemptionExecutionPath runs ReplicaSets to verify preemption running path',
        pushOutReplicas,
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
    run: changeClasses,
  },
];
