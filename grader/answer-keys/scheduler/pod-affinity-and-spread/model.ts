import type { LabelSelector, NodeInfo, Pod, PodAffinityTerm, StringMap } from 'course/kit';
import type { Snapshot } from '#exercise/scheduler/pod-affinity-and-spread';
import { formatSelector } from './format-scenario.ts';

// A model of the scheduler's Pod affinity and topology spread filters, which gives the expected
// results in random tests and explains every failure. It groups the nodes into domains (nodes with
// the same value for a topology key, such as a zone), then examines each domain's Pods.

/** The brief's name for the status that a node must get, and why, in whole sentences. */
interface Verdict {
  readonly status: string;
  readonly reason: string;
}

export type Model = (pod: Pod, candidate: NodeInfo, snapshot: Snapshot) => Verdict;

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

function formatDomain({ node }: NodeInfo, key: string): string {
  return `${key}=${node.metadata!.labels![key] || '""'}`;
}

/** Returns the first rejection, or else all the reasons why the node fits. */
function combine(verdicts: readonly Verdict[]): Verdict {
  const reason = verdicts.map((each) => each.reason).join(' ');
  return verdicts.find(({ status }) => status !== 'fits') ?? { status: 'fits', reason };
}

/** Models `filterPodAffinity`. A check has no verdict if there are no terms for it. */
export const modelAffinity: Model = (...args) =>
  combine([checkAffinity, checkAntiAffinity, checkOthers].flatMap((check) => check(...args) ?? []));

function checkAffinity(pod: Pod, candidate: NodeInfo, snapshot: Snapshot): Verdict | undefined {
  const namespaceLabels = snapshot.namespaceLabels;
  const affinityTerms = requiredTerms(pod, 'podAffinity');
  if (affinityTerms.length === 0) return undefined;
  const matchesAllTerms = (other: Pod) =>
    affinityTerms.every((term) => termMatches(namespaceLabels, term, pod, other));
  const matchingPods = (infos: NodeInfo[]) =>
    infos.flatMap(({ pods }) => pods.filter(matchesAllTerms));
  const keys = affinityTerms.map(({ topologyKey }) => topologyKey);
  const missing = keys.find((key) => !nodesInSameDomain(snapshot, candidate, key));
  if (missing) return { status: 'breaksAffinity', reason: `This node has no ${missing} label.` };
  const empty = keys.find(
    (key) => matchingPods(nodesInSameDomain(snapshot, candidate, key)!).length === 0,
  );
  const terms = keys.length > 1 ? 'all the affinity terms' : 'the affinity term';
  if (!empty) {
    const domains = new Set(keys.map((key) => formatDomain(candidate, key)));
    return {
      status: 'fits',
      reason: `There is a Pod that matches ${terms} in ${[...domains].join(', and one in ')}.`,
    };
  }
  const noMatch = `No Pod in ${formatDomain(candidate, empty)} matches ${terms}`;
  const isElsewhere = keys.some(
    (key) => [...groupByDomain(snapshot.nodeInfos, key).values()].flatMap(matchingPods).length > 0,
  );
  if (isElsewhere)
    return { status: 'breaksAffinity', reason: `${noMatch}, but one in another domain does.` };
  return matchesAllTerms(pod)
    ? {
        status: 'fits',
        reason: `The new Pod matches ${terms}, and no Pod in any domain does, so it can go first.`,
      }
    : { status: 'breaksAffinity', reason: `${noMatch}, and neither does the new Pod.` };
}

function checkAntiAffinity(pod: Pod, candidate: NodeInfo, snapshot: Snapshot): Verdict | undefined {
  const verdicts = requiredTerms(pod, 'podAntiAffinity').map((term): Verdict => {
    const domain = nodesInSameDomain(snapshot, candidate, term.topologyKey);
    if (!domain) return { status: 'fits', reason: `This node has no ${term.topologyKey} label.` };
    const match = `in ${formatDomain(candidate, term.topologyKey)} matches the new Pod's anti-affinity term for ${formatSelector(term.labelSelector)}`;
    return domain
      .flatMap(({ pods }) => pods)
      .some((other) => termMatches(snapshot.namespaceLabels, term, pod, other))
      ? { status: 'breaksAntiAffinity', reason: `A Pod ${match}.` }
      : { status: 'fits', reason: `No Pod ${match}.` };
  });
  return verdicts.length > 0 ? combine(verdicts) : undefined;
}

function checkOthers(pod: Pod, candidate: NodeInfo, snapshot: Snapshot): Verdict | undefined {
  const terms = snapshot.nodeInfos.flatMap((info) =>
    info.pods.flatMap((owner) =>
      requiredTerms(owner, 'podAntiAffinity').map((term) => ({ info, owner, term })),
    ),
  );
  if (terms.length === 0) return undefined;
  const matching = terms.filter(({ term, owner }) =>
    termMatches(snapshot.namespaceLabels, term, owner, pod),
  );
  if (matching.length === 0)
    return { status: 'fits', reason: "No placed Pod's anti-affinity term matches the new Pod." };
  const near = matching.find(({ info, term }) =>
    nodesInSameDomain(snapshot, info, term.topologyKey)?.includes(candidate),
  );
  const { info, term } = near ?? matching[0]!;
  const match = `A Pod on node ${info.node.metadata!.name} has an anti-affinity term that matches the new Pod`;
  return near
    ? {
        status: 'breaksAntiAffinityOfOthers',
        reason: `${match}, and keeps it out of ${formatDomain(info, term.topologyKey)}.`,
      }
    : { status: 'fits', reason: `${match}, but they wouldn't share a ${term.topologyKey}.` };
}

/** Models `filterTopologySpread`. */
export function modelSpread(pod: Pod, candidate: NodeInfo, snapshot: Snapshot): Verdict {
  const constraints = pod.spec?.topologySpreadConstraints ?? [];
  const hard = constraints.filter((each) => each.whenUnsatisfiable !== 'ScheduleAnyway');
  const eligible = snapshot.nodeInfos.filter((info) =>
    hard.every(({ topologyKey }) => nodesInSameDomain(snapshot, info, topologyKey)),
  );
  const verdicts = hard.map(({ topologyKey, labelSelector, maxSkew, minDomains }) => {
    const domain = nodesInSameDomain(snapshot, candidate, topologyKey);
    if (!domain)
      return { status: 'lacksSpreadLabel', reason: `This node has no ${topologyKey} label.` };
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
    const count = countPods(domain.filter((info) => eligible.includes(info)));
    const added = Number(isSelected(pod));
    const skew = count + added - globalMin;
    return {
      status: skew > maxSkew ? 'breaksSpread' : 'fits',
      reason: `The count in ${formatDomain(candidate, topologyKey)} is ${count}, the new Pod adds ${added} and min is ${globalMin}, so the skew is ${skew} (maxSkew is ${maxSkew}).`,
    };
  });
  return combine(verdicts);
}
