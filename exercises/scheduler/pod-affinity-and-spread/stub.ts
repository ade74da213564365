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

/** What the plugins see of the cluster, as it was when the scheduler took up this Pod. */
export interface Snapshot {
  /** All nodes, each with the Pods that are on it. */
  readonly nodeInfos: readonly NodeInfo[];
  /** The labels of each namespace, by its name. One that is not listed has no labels. */
  readonly namespaceLabels: Readonly<Record<string, StringMap>>;
}

/**
 * Can `pod` run on `node`, if you look at the Pods that want to be together or apart? `node` is one of the snapshot's
 * nodes, perhaps as a copy. `pod` is not on any node yet. Nothing that is handed in is changed.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/interpodaffinity, filtering.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
 */
export function filterPodAffinity(pod: Pod, node: Node, snapshot: Snapshot): Status {
  // TODO step 1, Affinity (rules 1 to 3). The next steps ask more questions about the node, so return `fits` at the end.
  // TODO step 2, The first Pod (rules 4 and 5).
  // TODO step 3, Anti-affinity (rules 6 and 7).
  // TODO step 4, Anti-affinity of others (rules 8 and 9).
  throw new NotImplemented('step 1: filterPodAffinity');
}

/**
 * Can `pod` run on `node`, if its Pods must be spread evenly? The arguments are those of `filterPodAffinity`.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/podtopologyspread, filtering.go.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/scheduler/framework/plugins/podtopologyspread/filtering.go
 */
export function filterTopologySpread(pod: Pod, node: Node, snapshot: Snapshot): Status {
  // TODO step 5, Spreading (rules 10 to 13).
  // TODO step 6, What counts (rules 14 and 15): some nodes and some Pods do not count.
  throw new NotImplemented('step 5: filterTopologySpread');
}

// Given, finished: the answers of both filters, and functions that answer small questions about Pods and nodes.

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

/** A Pod, and the node that it is on. */
interface Placed {
  readonly pod: Pod;
  readonly node: Node;
}

/** All Pods of the cluster that are on a node, each with its node. */
function placedPods({ nodeInfos }: Snapshot): Placed[] {
  return nodeInfos.flatMap(({ node, pods }) => pods.map((pod) => ({ pod, node })));
}

/** The domain of a node by a topology key, such as `zone=eu-1`. Undefined for a node without this label. */
function domainOf(node: Node, topologyKey: string): string | undefined {
  const labels = node.metadata?.labels ?? {};
  return Object.hasOwn(labels, topologyKey) ? `${topologyKey}=${labels[topologyKey]}` : undefined;
}

/** The terms that a Pod insists on. Its preferred terms count only in the score. */
function requiredTerms(pod: Pod, kind: 'podAffinity' | 'podAntiAffinity'): PodAffinityTerm[] {
  return pod.spec?.affinity?.[kind]?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

/**
 * Does a term of `owner` mean the Pod `other`? The labels of `other` must match, and the term must mean its namespace:
 * that of `owner`, or those that the term lists or selects. The topology key does not matter here.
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

/** The namespace of a Pod. It is empty if the Pod names none. */
function namespaceOf(pod: Pod): string {
  return pod.metadata?.namespace ?? '';
}

/** The constraints that a Pod insists on, `DoNotSchedule`. The others, `ScheduleAnyway`, count only in the score. */
function requiredConstraints(pod: Pod): TopologySpreadConstraint[] {
  const all = pod.spec?.topologySpreadConstraints ?? [];
  return all.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule');
}

/** How many Pods each domain has, of those for which `isCounted` gives true. Nodes without the label are in no domain. */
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
