import type { LabelSelector, NodeInfo, Pod, PodAffinityTerm, StringMap } from 'course/kit';
import type { Snapshot } from '#exercise/scheduler/pod-affinity-and-spread';

// A model of the scheduler's Pod affinity and topology spread filters, which gives the expected
// results in random tests. It groups the nodes into domains (nodes with the same value for a
// topology key, such as a zone), then examines each domain's Pods.

type NamespaceLabels = Readonly<Record<string, StringMap>>;

/** Groups nodes into domains by a label's value. Nodes without the label are left out. */
function groupByDomain(nodeInfos: readonly NodeInfo[], key: string): Map<string, NodeInfo[]> {
  const domains = new Map<string, NodeInfo[]>();
  for (const info of nodeInfos)
    for (const [name, value] of Object.entries(info.node.metadata?.labels ?? {}))
      if (name === key) domains.set(value, [...(domains.get(value) ?? []), info]);
  return domains;
}

function nodesInSameDomain(
  snapshot: Snapshot,
  candidate: NodeInfo,
  key: string,
): NodeInfo[] | undefined {
  return [...groupByDomain(snapshot.nodeInfos, key).values()].find((group) =>
    group.includes(candidate),
  );
}

/**
 * Matches a label selector. It supports only the operators that the random tests use: `In`,
 * `Exists` and `DoesNotExist`.
 */
function selects(selector: LabelSelector | undefined, labels: StringMap = {}): boolean {
  const violates = ({
    key,
    operator,
    values = [],
  }: {
    key: string;
    operator: string;
    values?: string[];
  }) =>
    operator === 'DoesNotExist'
      ? key in labels
      : !(key in labels) || (operator === 'In' && !values.includes(labels[key]!));
  const differs = ([key, value]: [string, string]) => labels[key] !== value;
  return (
    selector !== undefined &&
    !Object.entries(selector.matchLabels ?? {}).some(differs) &&
    !(selector.matchExpressions ?? []).some(violates)
  );
}

function termMatches(
  namespaceLabels: NamespaceLabels,
  term: PodAffinityTerm,
  owner: Pod,
  other: Pod,
): boolean {
  const defaultNamespaces =
    term.namespaces?.length || term.namespaceSelector ? [] : [owner.metadata!.namespace!];
  const { namespace = '', labels } = other.metadata!;
  const isListed = [...defaultNamespaces, ...(term.namespaces ?? [])].includes(namespace);
  const isInScope = isListed || selects(term.namespaceSelector, namespaceLabels[namespace]);
  return isInScope && selects(term.labelSelector, labels);
}

function requiredTerms(pod: Pod, kind: 'podAffinity' | 'podAntiAffinity'): PodAffinityTerm[] {
  return pod.spec?.affinity?.[kind]?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
}

/**
 * Returns the first check that fails on this node (affinity, anti-affinity, or other Pods'
 * anti-affinity), or undefined.
 */
export function findAffinityViolation(pod: Pod, candidate: NodeInfo, snapshot: Snapshot) {
  const namespaceLabels = snapshot.namespaceLabels;
  const affinityTerms = requiredTerms(pod, 'podAffinity');
  const matchesAllTerms = (other: Pod) =>
    affinityTerms.every((term) => termMatches(namespaceLabels, term, pod, other));
  const matchingPods = (infos: NodeInfo[]) =>
    infos.flatMap(({ pods }) => pods.filter(matchesAllTerms));
  const ownDomains = affinityTerms.map(({ topologyKey }) =>
    nodesInSameDomain(snapshot, candidate, topologyKey),
  );
  const matchesAnywhere = affinityTerms.flatMap(({ topologyKey }) =>
    [...groupByDomain(snapshot.nodeInfos, topologyKey).values()].flatMap(matchingPods),
  );
  const isFirstPod = matchesAnywhere.length === 0 && matchesAllTerms(pod);
  if (ownDomains.some((domain) => !domain || (matchingPods(domain).length === 0 && !isFirstPod)))
    return 'affinity';

  const podsInDomain = (key: string) =>
    nodesInSameDomain(snapshot, candidate, key)?.flatMap(({ pods }) => pods) ?? [];
  if (
    requiredTerms(pod, 'podAntiAffinity').some((term) =>
      podsInDomain(term.topologyKey).some((other) =>
        termMatches(namespaceLabels, term, pod, other),
      ),
    )
  )
    return 'anti-affinity';

  const isRepelled = snapshot.nodeInfos.some((info) =>
    info.pods.some((other) =>
      requiredTerms(other, 'podAntiAffinity').some(
        (term) =>
          termMatches(namespaceLabels, term, other, pod) &&
          nodesInSameDomain(snapshot, info, term.topologyKey)?.includes(candidate),
      ),
    ),
  );
  return isRepelled ? 'others' : undefined;
}

/**
 * Returns why the first violated constraint fails on this node (a missing label or too much skew),
 * or undefined.
 */
export function findSpreadViolation(pod: Pod, candidate: NodeInfo, snapshot: Snapshot) {
  const constraints = pod.spec?.topologySpreadConstraints ?? [];
  const hard = constraints.filter((each) => each.whenUnsatisfiable !== 'ScheduleAnyway');
  const eligible = snapshot.nodeInfos.filter((info) =>
    hard.every(({ topologyKey }) => nodesInSameDomain(snapshot, info, topologyKey)),
  );
  const verdicts = hard.map(({ topologyKey, labelSelector, maxSkew, minDomains }) => {
    const domain = nodesInSameDomain(snapshot, candidate, topologyKey);
    if (!domain) return 'label';
    const isSelected = ({ metadata }: Pod) => selects(labelSelector, metadata!.labels);
    const countPods = (infos: NodeInfo[]) =>
      infos
        .flatMap(({ pods }) => pods)
        .filter(({ metadata }) => metadata!.namespace === pod.metadata!.namespace)
        .filter((other) => !other.metadata!.deletionTimestamp && isSelected(other)).length;
    const counts = [...groupByDomain(eligible, topologyKey).values()].map(countPods);
    const hasTooFewDomains = counts.length < (minDomains ?? 1);
    const globalMin = hasTooFewDomains
      ? 0
      : counts.reduce((min, each) => (each < min ? each : min));
    const countAfter =
      countPods(domain.filter((info) => eligible.includes(info))) + Number(isSelected(pod));
    return countAfter > globalMin + maxSkew ? 'skew' : undefined;
  });
  return verdicts.find((verdict) => verdict !== undefined);
}
