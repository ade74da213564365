import {
  matchesLabelSelector,
  type Node,
  type NodeInfo,
  NotImplemented,
  type Pod,
  type PodAffinityTerm,
  type Status,
  type StringMap,
  type TopologySpreadConstraint,
} from 'course/kit';

/** The plugins' view of the cluster, as of when the scheduler started on this Pod. */
export interface Snapshot {
  /** Every node, along with its Pods. */
  readonly nodeInfos: readonly NodeInfo[];
  /** Labels by namespace name. A namespace that isn't listed has no labels. */
  readonly namespaceLabels: Readonly<Record<string, StringMap>>;
}

/**
 * Do Pod affinity and anti-affinity allow `pod` to run on `node`? `node` is one of the snapshot's nodes, though it may
 * be a copy. `pod` isn't on any node yet. Doesn't modify its arguments.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/interpodaffinity, filtering.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
 */
export function filterPodAffinity(pod: Pod, node: Node, snapshot: Snapshot): Status {
  // TODO step 1, Affinity (rules 1 to 3). Later steps add more checks, so return `fits` at the end.
  // TODO step 2, The first Pod (rules 4 and 5).
  // TODO step 3, Anti-affinity (rules 6 and 7).
  // TODO step 4, Anti-affinity of others (rules 8 and 9).
  throw new NotImplemented('step 1: filterPodAffinity');
}

/**
 * Do the spread constraints of `pod` allow it to run on `node`? Takes the same arguments as `filterPodAffinity`.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/podtopologyspread, filtering.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/scheduler/framework/plugins/podtopologyspread/filtering.go
 */
export function filterTopologySpread(pod: Pod, node: Node, snapshot: Snapshot): Status {
  // TODO step 5, Spreading (rules 10 to 13).
  // TODO step 6, What to count (rules 14 and 15): leave out some nodes and some Pods.
  throw new NotImplemented('step 5: filterTopologySpread');
}

// Provided: the statuses that both filters return, and small helpers for Pods and nodes.

const fits: Status = { code: 'Success', reasons: [] };

const breaksAffinity = refuse(
  'UnschedulableAndUnresolvable',
  "node(s) didn't match pod affinity rules",
);
const breaksAntiAffinity = refuse('Unschedulable', "node(s) didn't match pod anti-affinity rules");
const breaksAntiAffinityOfOthers = refuse(
  'Unschedulable',
  "node(s) didn't satisfy existing pods anti-affinity rules",
);
const breaksSpread = refuse(
  'Unschedulable',
  "node(s) didn't match pod topology spread constraints",
);
const lacksSpreadLabel = refuse(
  'UnschedulableAndUnresolvable',
  "node(s) didn't match pod topology spread constraints (missing required label)",
);

function refuse(code: Status['code'], reason: string): Status {
  return { code, reasons: [reason] };
}

/** A Pod and the node it's on. */
interface Placed {
  readonly pod: Pod;
  readonly node: Node;
}

/** Every Pod in the cluster that has a node, along with that node. */
function placedPods({ nodeInfos }: Snapshot): Placed[] {
  return nodeInfos.flatMap(({ node, pods }) => pods.map((pod) => ({ pod, node })));
}

/** A node's domain for a topology key, such as `zone=eu-1`. Undefined if the node doesn't have that label. */
function domainOf(node: Node, topologyKey: string): string | undefined {
  const labels = node.metadata?.labels ?? {};
  return Object.hasOwn(labels, topologyKey) ? `${topologyKey}=${labels[topologyKey]}` : undefined;
}

/** A Pod's required terms. Its preferred terms only affect scoring. */
function requiredTerms(pod: Pod, kind: 'podAffinity' | 'podAntiAffinity'): PodAffinityTerm[] {
  return pod.spec?.affinity?.[kind]?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

/**
 * Does a term of `owner` match the Pod `other`? The labels of `other` must match, and it must be in one of the term's
 * namespaces: that of `owner`, or those that the term lists or selects. The topology key doesn't matter here.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/types.go, AffinityTerm.Matches.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/scheduler/framework/types.go
 */
export function matchesTerm(
  term: PodAffinityTerm,
  owner: Pod,
  other: Pod,
  namespaceLabels: Snapshot['namespaceLabels'],
): boolean {
  const { namespaces = [], namespaceSelector, labelSelector } = term;
  const namespace = namespaceOf(other);
  const own = Object.hasOwn(namespaceLabels, namespace) ? namespaceLabels[namespace] : {};
  const isMeant =
    namespaces.length === 0 && !namespaceSelector
      ? namespace === namespaceOf(owner)
      : namespaces.includes(namespace) || matchesLabelSelector(namespaceSelector, own);
  return isMeant && matchesLabelSelector(labelSelector, other.metadata?.labels);
}

/** A Pod's namespace, or an empty string if it has none. */
function namespaceOf(pod: Pod): string {
  return pod.metadata?.namespace ?? '';
}

/** A Pod's required (`DoNotSchedule`) constraints. `ScheduleAnyway` constraints only affect scoring. */
function requiredConstraints(pod: Pod): TopologySpreadConstraint[] {
  const all = pod.spec?.topologySpreadConstraints ?? [];
  return all.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule');
}

/** Counts the Pods in each domain for which `isCounted` returns true. Nodes without the label aren't in any domain. */
function countByDomain(
  nodeInfos: readonly NodeInfo[],
  topologyKey: string,
  isCounted: (pod: Pod) => boolean,
): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { node, pods } of nodeInfos) {
    const domain = domainOf(node, topologyKey);
    if (domain === undefined) continue;
    counts.set(domain, (counts.get(domain) ?? 0) + pods.filter(isCounted).length);
  }
  return counts;
}
