import {
  matchesLabelSelector,
  type Node,
  type NodeInfo,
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

/** Affinity comes first: where it fails, it would not help to evict Pods. */
export function filterPodAffinity(pod: Pod, node: Node, snapshot: Snapshot): Status {
  const newcomer = { pod, node };
  const others = placedPods(snapshot);
  if (!isNearFriends(newcomer, others, snapshot)) return breaksAffinity;
  if (others.some((other) => shuns(newcomer, other, snapshot))) return breaksAntiAffinity;
  // The same question with the roles exchanged: that is all the symmetry there is.
  if (others.some((other) => shuns(other, newcomer, snapshot))) return breaksAntiAffinityOfOthers;
  return fits;
}

function isNearFriends({ pod, node }: Placed, others: Placed[], snapshot: Snapshot): boolean {
  const terms = requiredTerms(pod, 'podAffinity');
  const isFriend = (other: Pod) =>
    terms.every((term) => matchesTerm(term, pod, other, snapshot.namespaceLabels));
  const friends = others.filter((other) => isFriend(other.pod));
  const domains = friends.flatMap((friend) =>
    terms.map(({ topologyKey }) => domainOf(friend.node, topologyKey)),
  );
  const here = terms.map(({ topologyKey }) => domainOf(node, topologyKey));
  if (here.includes(undefined)) return false;
  // With no friend in any domain, a Pod that is its own friend can found the group. Otherwise, no Pod ever could.
  const isFirst = isFriend(pod) && domains.every((domain) => domain === undefined);
  return isFirst || here.every((domain) => domains.includes(domain));
}

/** Does the owner want to be apart from the other Pod, and would they share a domain? */
function shuns(owner: Placed, other: Placed, { namespaceLabels }: Snapshot): boolean {
  return requiredTerms(owner.pod, 'podAntiAffinity').some((term) => {
    const domain = domainOf(owner.node, term.topologyKey);
    const isNear = domain !== undefined && domain === domainOf(other.node, term.topologyKey);
    return isNear && matchesTerm(term, owner.pod, other.pod, namespaceLabels);
  });
}

/** Each constraint compares the domain of the node with the emptiest one. */
export function filterTopologySpread(pod: Pod, node: Node, { nodeInfos }: Snapshot): Status {
  const constraints = requiredConstraints(pod);
  const seen = nodeInfos.filter((info) =>
    constraints.every(({ topologyKey }) => domainOf(info.node, topologyKey) !== undefined),
  );
  for (const { topologyKey, labelSelector, maxSkew, minDomains = 1 } of constraints) {
    const here = domainOf(node, topologyKey);
    if (here === undefined) return lacksSpreadLabel;
    const isMeant = ({ metadata }: Pod) => matchesLabelSelector(labelSelector, metadata?.labels);
    const counts = countByDomain(seen, topologyKey, (other) => isMeant(other) && stays(other, pod));
    const min = counts.size < minDomains ? 0 : Math.min(...counts.values());
    const self = isMeant(pod) ? 1 : 0;
    if ((counts.get(here) ?? 0) + self - min > maxSkew) return breaksSpread;
  }
  return fits;
}

/** Is it in the namespace of `pod`, and not on its way out? */
function stays(other: Pod, pod: Pod): boolean {
  return namespaceOf(other) === namespaceOf(pod) && !other.metadata?.deletionTimestamp;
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
 * Settled by: kubernetes v1.32, pkg/scheduler/framework/types.go, AffinityTerm.Matches.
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
