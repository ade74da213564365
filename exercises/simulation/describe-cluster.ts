import { type Container, isPodReady, type Node, type Pod, quantityMilliValue } from 'course/kit';
import { plural, t } from '../../text/messages.ts';
import type { ClusterPicture, NodePicture, PodPicture } from './cluster-picture.ts';
import { joinClauses } from './join-clauses.ts';

/** What to show in addition to the nodes and their Pods' states. */
export interface DescribeOptions extends Partial<Pick<ClusterPicture, 'parts' | 'call'>> {
  /**
   * Shows the requested CPUs of each node and each Pod. With `briefly`, only unscheduled Pods show
   * theirs.
   */
  readonly showsCpu?: boolean | 'briefly';
  /** Reports whether the learner's code made the decision about this Pod. */
  readonly isMine?: (pod: Pod) => boolean;
  /** Returns the number of requests that the Pod has served. */
  readonly requestsOf?: (pod: Pod) => number | undefined;
}

/**
 * Builds a picture of these nodes and Pods, keeping their order. A node that a Pod refers to but
 * that isn't in `nodes` is shown as not ready.
 */
export function describeCluster(
  nodes: readonly Node[],
  pods: readonly Pod[],
  options: DescribeOptions = {},
): ClusterPicture {
  const { parts = [], call } = options;
  const nodesByName = new Map(nodes.map((node) => [node.metadata?.name ?? '', node]));
  const names = new Set([
    ...nodesByName.keys(),
    ...pods.flatMap(({ spec }) => spec?.nodeName || []),
  ]);
  const podsOn = (name: string) => pods.filter(({ spec }) => (spec?.nodeName ?? '') === name);
  return {
    parts,
    nodes: [...names].map((name) =>
      describeNode(name, nodesByName.get(name), podsOn(name), options),
    ),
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
  const used = sum(pods.filter((pod) => !isFinished(pod)).map(getPeakMillicores)) / 1000;
  const capacity = quantityMilliValue(allocatable?.cpu ?? '0') / 1000;
  return {
    name,
    isReady,
    pods: pods.map((pod) => describePod(pod, isReady, options)),
    ...(options.showsCpu && node && { load: { used, capacity, unit: t('unit::CPUs') } }),
    ...(node?.spec?.unschedulable && { note: t('cordoned') }),
  };
}

function describePod(pod: Pod, isNodeReady: boolean, options: DescribeOptions): PodPicture {
  const requests = options.requestsOf?.(pod);
  const restarts = sum((pod.status?.containerStatuses ?? []).map((each) => each.restartCount));
  const showsCpu = options.showsCpu === 'briefly' ? !pod.spec?.nodeName : options.showsCpu;
  const cpus = showsCpu ? getPeakMillicores(pod) / 1000 : 0;
  const note = joinClauses([
    cpus > 0 && plural('{count} CPU', '{count} CPUs', cpus),
    restarts > 0 && plural('{count} restart', '{count} restarts', restarts),
  ]);
  return {
    name: pod.metadata?.name ?? '',
    state: getPodState(pod, isNodeReady),
    ...(note && { note }),
    ...(requests !== undefined && { requests }),
    ...(options.isMine?.(pod) && { mine: true }),
  };
}

function getPodState(pod: Pod, isNodeReady: boolean): PodPicture['state'] {
  const { phase, containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  if (pod.metadata?.deletionTimestamp || phase === 'Succeeded') return 'leaving';
  if (phase === 'Failed' || !isNodeReady) return 'failing';
  if (!pod.spec?.nodeName) return 'waiting';
  if (isPodReady(pod)) return 'running';
  const hasErrors = [...initContainerStatuses, ...containerStatuses].some(
    ({ state }) =>
      state?.terminated?.exitCode || /BackOff|Err|Invalid/.test(state?.waiting?.reason ?? ''),
  );
  return hasErrors || wasReady(pod) ? 'failing' : 'starting';
}

/**
 * Reports whether the Pod's readiness changed after its containers started, meaning that an unready
 * Pod used to be ready.
 */
function wasReady({ status }: Pod): boolean {
  const { conditions = [], containerStatuses = [] } = status ?? {};
  const since = conditions.find(({ type }) => type === 'Ready')?.lastTransitionTime ?? '';
  const starts = containerStatuses.map(({ state }) => state?.running?.startedAt ?? since);
  return starts.length > 0 && starts.every((start) => start < since);
}

function isFinished({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}

/**
 * Returns the Pod's peak CPU request in millicores, whether that's during initialization or while
 * it runs.
 */
function getPeakMillicores({ spec }: Pod): number {
  const cpuOf = ({ resources }: Container) => quantityMilliValue(resources?.requests?.cpu ?? '0');
  let sidecars = 0;
  let peak = 0;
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
