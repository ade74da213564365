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

/** The plugins' view of the cluster, as of when the scheduler started on this Pod. */
export interface Snapshot {
  /** Every node, along with its Pods. */
  readonly nodeInfos: readonly NodeInfo[];
  /** Labels by namespace name. A namespace that isn't listed has no labels. */
  readonly namespaceLabels: Readonly<Record<string, StringMap>>;
}

/** Affinity is checked first, because evicting Pods wouldn't help where it fails. */
export function filterPodAffinity(pod: Pod, node: Node, snapshot: Snapshot): Status {
  const incoming = { pod, node };
  const others = placedPods(snapshot);
  if (!meetsAffinity(incoming, others, snapshot)) return breaksAffinity;
  if (others.some((other) => repels(incoming, other, snapshot))) return breaksAntiAffinity;
  // Symmetry is just the same check with the roles swapped.
  if (others.some((other) => repels(other, incoming, snapshot))) return breaksAntiAffinityOfOthers;
  return fits;
}

function meetsAffinity({ pod, node }: Placed, others: Placed[], snapshot: Snapshot): boolean {
  const terms = requiredTerms(pod, 'podAffinity');
  const isMatch = (other: Pod) =>
    terms.every((term) => matchesTerm(term, pod, other, snapshot.namespaceLabels));
  const matching = others.filter((other) => isMatch(other.pod));
  const domains = matching.flatMap((match) =>
    terms.map(({ topologyKey }) => domainOf(match.node, topologyKey)),
  );
  const here = terms.map(({ topologyKey }) => domainOf(node, topologyKey));
  if (here.includes(undefined)) return false;
  // If no domain has a matching Pod, one that matches its own terms can start the group. Otherwise, none ever could.
  const isFirst = isMatch(pod) && domains.every((domain) => domain === undefined);
  return isFirst || here.every((domain) => domains.includes(domain));
}

/** Does the owner have anti-affinity to the other Pod, and would they share a domain? */
function repels(owner: Placed, other: Placed, { namespaceLabels }: Snapshot): boolean {
  return requiredTerms(owner.pod, 'podAntiAffinity').some((term) => {
    const domain = domainOf(owner.node, term.topologyKey);
    const isNear = domain !== undefined && domain === domainOf(other.node, term.topologyKey);
    return isNear && matchesTerm(term, owner.pod, other.pod, namespaceLabels);
  });
}

/** Each constraint compares the node's domain with the emptiest one. */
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

/** Is `other` in the same namespace as `pod`, and not being deleted? */
function stays(other: Pod, pod: Pod): boolean {
  return namespaceOf(other) === namespaceOf(pod) && !other.metadata?.deletionTimestamp;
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
