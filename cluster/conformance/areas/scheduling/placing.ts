import {
  type ContainerPort,
  type Node,
  type Pod,
  type PodSpec,
  quantityMilliValue,
} from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { makePod, pause } from '../../pods.ts';

/** Says that a Pod has this node, or that the scheduler has found none. */
async function expectPlace(
  cluster: ConformanceClient,
  pod: Pod,
  nodeName: string | undefined,
): Promise<void> {
  await cluster.create('pods', pod);
  const place = async () => {
    const { spec, status }: Pod = await cluster.get(cluster.url('pods', pod.metadata!.name!));
    const tried = status?.conditions?.find(({ type }) => type === 'PodScheduled');
    return spec?.nodeName ?? tried?.reason;
  };
  await cluster.eventually(place, nodeName ?? 'Unschedulable');
}

async function listNodes(cluster: ConformanceClient): Promise<Node[]> {
  return (await cluster.get(cluster.url('nodes'))).items;
}

/** How many thousandths of a processor the containers of a Pod ask for. */
function askedOf({ spec }: Pod): number {
  const asked = (spec?.containers ?? []).map(({ resources }) => resources?.requests?.cpu ?? '0');
  return asked.reduce((sum, cpu) => sum + quantityMilliValue(cpu), 0);
}

function makeWorker(name: string, milliCpu: number, spec: Partial<PodSpec> = {}): Pod {
  const amount = { cpu: `${Math.floor(milliCpu)}m` };
  return makePod(name, { image: pause, resources: { requests: amount, limits: amount } }, spec);
}

/** With 70 % of what each node has left in use, half of a whole node is nowhere free. */
async function fillNodes(cluster: ConformanceClient): Promise<void> {
  const pods: Pod[] = (await cluster.get('/api/v1/pods')).items;
  const sizes: number[] = [];
  for (const { metadata, status } of await listNodes(cluster)) {
    const name = metadata!.name!;
    const size = quantityMilliValue(status?.allocatable?.cpu ?? '0');
    const there = pods.filter(
      (pod) => pod.spec?.nodeName === name && !/Succeeded|Failed/.test(pod.status?.phase ?? ''),
    );
    const used = there.reduce((sum, pod) => sum + askedOf(pod), 0);
    const nodeSelector = { 'kubernetes.io/hostname': name };
    const filler = makeWorker(`filler-${name}`, (size - used) * 0.7, { nodeSelector });
    await expectPlace(cluster, filler, name);
    sizes.push(size);
  }
  const extra = makeWorker('extra', Math.max(...sizes) / 2);
  await expectPlace(cluster, extra, undefined);
}

async function selectNode(cluster: ConformanceClient): Promise<void> {
  const [node] = await listNodes(cluster);
  const url = cluster.url('nodes', node!.metadata!.name);
  const key = `kubernetes.io/e2e-${cluster.namespace}`;
  await cluster.request('PATCH', url, { metadata: { labels: { [key]: '42' } } });
  const pod = makePod('with-labels', { image: pause }, { nodeSelector: { [key]: '42' } });
  await expectPlace(cluster, pod, node!.metadata!.name!).finally(() =>
    cluster.request('PATCH', url, { metadata: { labels: { [key]: null } } }),
  );
}

async function takePort(cluster: ConformanceClient): Promise<void> {
  const [node] = await listNodes(cluster);
  const name = node!.metadata!.name!;
  const hostIP = node!.status!.addresses!.find(({ type }) => type === 'InternalIP')!.address;
  const nodeSelector = { 'kubernetes.io/hostname': name };
  const port: ContainerPort = { containerPort: 8080, hostPort: 54322, protocol: 'TCP' };
  const first = makePod('on-all-addresses', { image: pause, ports: [port] }, { nodeSelector });
  await expectPlace(cluster, first, name);
  const second = { image: pause, ports: [{ ...port, hostIP }] };
  await expectPlace(cluster, makePod('on-one-address', second, { nodeSelector }), undefined);
}

/** Upstream: test/e2e/scheduling/predicates.go. */
export const placingChecks: readonly ConformanceCheck[] = [
  {
    name: 'SchedulerPredicates validates resource limits of pods that are allowed to run',
    suspect: 'scheduler/node-resources-fit',
    serial: true,
    run: fillNodes,
  },
  {
    name: 'SchedulerPredicates validates that NodeSelector is respected if matching',
    suspect: 'scheduler/node-affinity',
    run: selectNode,
  },
  {
    name: 'SchedulerPredicates validates that NodeSelector is respected if not matching',
    suspect: 'scheduler/node-affinity',
    run: (cluster) =>
      expectPlace(
        cluster,
        makePod('restricted', { image: pause }, { nodeSelector: { label: 'nonempty' } }),
        undefined,
      ),
  },
  {
    name: 'SchedulerPredicates validates that there exists conflict between pods with same hostPort and protocol but one using 0.0.0.0 hostIP',
    run: takePort,
  },
];
