import { type ContainerPort, type Pod, type PodSpec, quantityMilliValue } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { makePod, pause } from '../../pods.ts';

/**
 * Creates a Pod and waits until it's scheduled to `nodeName`, or marked Unschedulable if that is
 * undefined.
 */
async function expectScheduledTo(
  cluster: ConformanceClient,
  pod: Pod,
  nodeName: string | undefined,
): Promise<void> {
  await cluster.create('pods', pod);
  const getNodeOrReason = async () => {
    const { spec, status }: Pod = await cluster.get(cluster.url('pods', pod.metadata!.name!));
    const condition = status?.conditions?.find(({ type }) => type === 'PodScheduled');
    return spec?.nodeName ?? condition?.reason;
  };
  await cluster.eventually(getNodeOrReason, nodeName ?? 'Unschedulable');
}

/** Sums the CPU requests of a Pod's containers, in millicores. */
function getMilliCpuRequest({ spec }: Pod): number {
  const requests = (spec?.containers ?? []).map(({ resources }) => resources?.requests?.cpu ?? '0');
  return requests.reduce((sum, cpu) => sum + quantityMilliValue(cpu), 0);
}

function makeCpuPod(name: string, milliCpu: number, spec: Partial<PodSpec> = {}): Pod {
  const amount = { cpu: `${Math.floor(milliCpu)}m` };
  return makePod(name, { image: pause, resources: { requests: amount, limits: amount } }, spec);
}

/**
 * Fills 70% of each node's remaining CPU, then verifies that a Pod that needs half a node is
 * unschedulable.
 */
async function verifyResourceLimits(cluster: ConformanceClient): Promise<void> {
  const pods: Pod[] = (await cluster.get('/api/v1/pods')).items;
  const sizes: number[] = [];
  for (const { metadata, status } of await cluster.list('nodes')) {
    const { name } = metadata;
    const size = quantityMilliValue(status?.allocatable?.cpu ?? '0');
    const podsOnNode = pods.filter(
      (pod) => pod.spec?.nodeName === name && !/Succeeded|Failed/.test(pod.status?.phase ?? ''),
    );
    const used = podsOnNode.reduce((sum, pod) => sum + getMilliCpuRequest(pod), 0);
    const nodeSelector = { 'kubernetes.io/hostname': name };
    const filler = makeCpuPod(`filler-${name}`, (size - used) * 0.7, { nodeSelector });
    await expectScheduledTo(cluster, filler, name);
    sizes.push(size);
  }
  const extra = makeCpuPod('extra', Math.max(...sizes) / 2);
  await expectScheduledTo(cluster, extra, undefined);
}

async function verifyNodeSelector(cluster: ConformanceClient): Promise<void> {
  const [node] = await cluster.list('nodes');
  const url = cluster.url('nodes', node!.metadata.name);
  const key = `kubernetes.io/e2e-${cluster.namespace}`;
  await cluster.request('PATCH', url, { metadata: { labels: { [key]: '42' } } });
  const pod = makePod('with-labels', { image: pause }, { nodeSelector: { [key]: '42' } });
  await expectScheduledTo(cluster, pod, node!.metadata.name).finally(() =>
    cluster.request('PATCH', url, { metadata: { labels: { [key]: null } } }),
  );
}

async function verifyHostPortConflict(cluster: ConformanceClient): Promise<void> {
  const [node] = await cluster.list('nodes');
  const name = node!.metadata.name;
  const hostIP = node!.status!.addresses!.find(({ type }) => type === 'InternalIP')!.address;
  const nodeSelector = { 'kubernetes.io/hostname': name };
  const port: ContainerPort = { containerPort: 8080, hostPort: 54322, protocol: 'TCP' };
  const first = makePod('on-all-addresses', { image: pause, ports: [port] }, { nodeSelector });
  await expectScheduledTo(cluster, first, name);
  const second = { image: pause, ports: [{ ...port, hostIP }] };
  await expectScheduledTo(cluster, makePod('on-one-address', second, { nodeSelector }), undefined);
}

/** Upstream: test/e2e/scheduling/predicates.go. */
export const predicateChecks: readonly ConformanceCheck[] = [
  {
    name: 'SchedulerPredicates validates resource limits of pods that are allowed to run',
    suspect: 'scheduler/node-resources-fit',
    serial: true,
    run: verifyResourceLimits,
  },
  {
    name: 'SchedulerPredicates validates that NodeSelector is respected if matching',
    suspect: 'scheduler/node-affinity',
    run: verifyNodeSelector,
  },
  {
    name: 'SchedulerPredicates validates that NodeSelector is respected if not matching',
    suspect: 'scheduler/node-affinity',
    run: (cluster) =>
      expectScheduledTo(
        cluster,
        makePod('restricted', { image: pause }, { nodeSelector: { label: 'nonempty' } }),
        undefined,
      ),
  },
  {
    name: 'SchedulerPredicates validates that there exists conflict between pods with same hostPort and protocol but one using 0.0.0.0 hostIP',
    run: verifyHostPortConflict,
  },
];
