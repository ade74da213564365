import { type Container, isPodReady, type Node, type Pod, quantityMilliValue } from 'course/kit';
import { countNoun } from '../../text/words.ts';
import type { ClusterPicture, NodePicture, PodPicture } from './cluster-picture.ts';

/** What a picture shows beside the nodes and the states of their Pods. */
export interface DescribeOptions extends Partial<Pick<ClusterPicture, 'parts' | 'call'>> {
  /** Each node shows how many of its CPUs are requested, and each Pod how many it requests; `briefly`, only each Pod that waits. */
  readonly showsCpu?: boolean | 'briefly';
  /** Has the learner's file decided about this Pod? */
  readonly isMine?: (pod: Pod) => boolean;
  /** How many requests the Pod has answered. */
  readonly requestsOf?: (pod: Pod) => number | undefined;
}

/** The picture of these objects, in their order. A node that only a Pod names is shown as one that is not ready. */
export function describeCluster(
  nodes: readonly Node[],
  pods: readonly Pod[],
  options: DescribeOptions = {},
): ClusterPicture {
  const { parts = [], call } = options;
  const known = new Map(nodes.map((node) => [node.metadata?.name ?? '', node]));
  const names = new Set([...known.keys(), ...pods.flatMap(({ spec }) => spec?.nodeName || [])]);
  const podsOn = (name: string) => pods.filter(({ spec }) => (spec?.nodeName ?? '') === name);
  return {
    parts,
    nodes: [...names].map((name) => describeNode(name, known.get(name), podsOn(name), options)),
    waiting: podsOn('').map((pod) => describePod(pod, true, options)),
    ...(call && { call }),
  };
}

function describeNode(
  name: string,
  node: Node | undefined,
  pods: readonly Pod[],
  options: DescribeOptions,
): NodePicture {
  const { conditions = [], allocatable } = node?.status ?? {};
  const isReady = conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
  const used = sum(pods.filter((pod) => !hasEnded(pod)).map(milliCpuOf)) / 1000;
  const capacity = quantityMilliValue(allocatable?.cpu ?? '0') / 1000;
  return {
    name,
    isReady,
    pods: pods.map((pod) => describePod(pod, isReady, options)),
    ...(options.showsCpu && node && { load: { used, capacity, unit: 'CPUs' } }),
    ...(node?.spec?.unschedulable && { note: 'cordoned' }),
  };
}

function describePod(pod: Pod, isNodeReady: boolean, options: DescribeOptions): PodPicture {
  const requests = options.requestsOf?.(pod);
  const restarts = sum((pod.status?.containerStatuses ?? []).map((each) => each.restartCount));
  const showsCpu = options.showsCpu === 'briefly' ? !pod.spec?.nodeName : options.showsCpu;
  const cpus = showsCpu ? milliCpuOf(pod) / 1000 : 0;
  const note = [cpus > 0 && countNoun(cpus, 'CPU'), restarts > 0 && countNoun(restarts, 'restart')]
    .filter(Boolean)
    .join(', ');
  return {
    name: pod.metadata?.name ?? '',
    state: stateOf(pod, isNodeReady),
    ...(note && { note }),
    ...(requests !== undefined && { requests }),
    ...(options.isMine?.(pod) && { mine: true }),
  };
}

function stateOf(pod: Pod, isNodeReady: boolean): PodPicture['state'] {
  const { phase, containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  if (pod.metadata?.deletionTimestamp || phase === 'Succeeded') return 'leaving';
  if (phase === 'Failed' || !isNodeReady) return 'failing';
  if (!pod.spec?.nodeName) return 'waiting';
  if (isPodReady(pod)) return 'running';
  const isTroubled = [...initContainerStatuses, ...containerStatuses].some(
    ({ state }) =>
      state?.terminated?.exitCode || /BackOff|Err|Invalid/.test(state?.waiting?.reason ?? ''),
  );
  return isTroubled || wasReady(pod) ? 'failing' : 'starting';
}

/** It has stopped being ready since its containers started. */
function wasReady({ status }: Pod): boolean {
  const { conditions = [], containerStatuses = [] } = status ?? {};
  const since = conditions.find(({ type }) => type === 'Ready')?.lastTransitionTime ?? '';
  const starts = containerStatuses.map(({ state }) => state?.running?.startedAt ?? since);
  return starts.length > 0 && starts.every((start) => start < since);
}

function hasEnded({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}

/** The most that the Pod needs at one time: while it starts, or while it runs. */
function milliCpuOf({ spec }: Pod): number {
  const cpuOf = ({ resources }: Container) => quantityMilliValue(resources?.requests?.cpu ?? '0');
  let [sidecars, peak] = [0, 0];
  for (const container of spec?.initContainers ?? []) {
    peak = Math.max(peak, sidecars + cpuOf(container));
    if (container.restartPolicy === 'Always') sidecars += cpuOf(container);
  }
  const running = sidecars + sum((spec?.containers ?? []).map(cpuOf));
  return Math.max(peak, running) + quantityMilliValue(spec?.overhead?.cpu ?? '0');
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, each) => all + each, 0);
}
