import {
  keyOf,
  matchesLabelSelector,
  type NodeInfo,
  type Pod,
  type PodDisruptionBudget,
} from 'course/kit';

/** Would the new Pod fit on the node if it had only these Pods? */
export type Fits = (pods: readonly Pod[]) => boolean;

/** The cost of making room on a node. */
export interface Candidate {
  readonly nodeName: string;
  /** The Pods to delete, most important first. */
  readonly victims: readonly Pod[];
  /** How many of the victims are protected by a PodDisruptionBudget. */
  readonly violations: number;
}

/**
 * Is `pod`, which doesn't fit anywhere, allowed to preempt others? `nodeInfos` are the nodes where that could help.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go,
 * PodEligibleToPreemptOthers.
 */
export function mayPreempt(pod: Pod, nodeInfos: readonly NodeInfo[]): boolean {
  if (pod.spec?.preemptionPolicy === 'Never') return false;
  const nominated = nodeInfos.find(({ node }) => keyOf(node) === pod.status?.nominatedNodeName);
  return !nominated?.pods.some((each) => isPreempted(each) && priorityOf(each) < priorityOf(pod));
}

/**
 * Returns the `pods` whose deletion would violate a budget, in their original order.
 *
 * Upstream: the same file, filterPodsWithPDBViolation.
 */
export function findProtected(
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
): Pod[] {
  const left = budgets.map(({ status }) => status?.disruptionsAllowed ?? 0);
  return pods.filter((pod) => {
    let isProtected = false;
    for (const [i, budget] of budgets.entries()) {
      if (!covers(budget, pod)) continue;
      left[i]! -= 1;
      if (left[i]! < 0) isProtected = true;
    }
    return isProtected;
  });
}

/**
 * Picks the Pods to delete from this node so that `pod` fits. Returns undefined if it can't be made to fit.
 *
 * Upstream: the same file, SelectVictimsOnNode.
 */
export function selectVictims(
  pod: Pod,
  nodeInfo: NodeInfo,
  budgets: readonly PodDisruptionBudget[],
  fits: Fits,
): Candidate | undefined {
  const lower = nodeInfo.pods.filter((each) => priorityOf(each) < priorityOf(pod));
  let staying = nodeInfo.pods.filter((each) => !lower.includes(each));
  if (lower.length === 0 || !fits(staying)) return undefined;
  lower.sort(byImportance);
  const safe = findProtected(lower, budgets);
  const victims: Pod[] = [];
  for (const each of [...safe, ...lower.filter((one) => !safe.includes(one))])
    if (fits([...staying, each])) staying = [...staying, each];
    else victims.push(each);
  return {
    nodeName: keyOf(nodeInfo.node),
    victims: victims.sort(byImportance),
    violations: victims.filter((each) => safe.includes(each)).length,
  };
}

/**
 * Picks the least disruptive candidate, or undefined if there are none. Every candidate has at least one victim.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/preemption/preemption.go, pickOneNodeForPreemption.
 */
export function pickNode(candidates: readonly Candidate[]): Candidate | undefined {
  let best: Candidate | undefined;
  for (const candidate of candidates)
    if (!best || compareCost(candidate, best) < 0) best = candidate;
  return best;
}

/** Negative if `a` is less disruptive than `b`. The first difference decides. */
function compareCost(a: Candidate, b: Candidate): number {
  const [first, second] = [a.victims[0]!, b.victims[0]!];
  return (
    a.violations - b.violations ||
    priorityOf(first) - priorityOf(second) ||
    sumPriorities(a) - sumPriorities(b) ||
    startOf(second) - startOf(first)
  );
}

/** Without the 2 ** 31, each victim with a negative priority would shrink the sum. */
function sumPriorities({ victims }: Candidate): number {
  return victims.reduce((sum, each) => sum + priorityOf(each) + 2 ** 31, 0);
}

// Provided: the function that ties the steps together, and helpers for Pods.

/** Works out which Pods to preempt for `pod`, and on which node. `fits` is like `Fits`, but for any node. */
export function preempt(
  pod: Pod,
  nodeInfos: readonly NodeInfo[],
  budgets: readonly PodDisruptionBudget[],
  fits: (nodeName: string, pods: readonly Pod[]) => boolean,
): Candidate | undefined {
  if (!mayPreempt(pod, nodeInfos)) return undefined;
  const candidates = nodeInfos.flatMap((nodeInfo) => {
    const nodeName = keyOf(nodeInfo.node);
    return selectVictims(pod, nodeInfo, budgets, (pods) => fits(nodeName, pods)) ?? [];
  });
  return pickNode(candidates.filter(({ victims }) => victims.length > 0));
}

/** A Pod's priority, which may be negative. Defaults to 0. */
function priorityOf({ spec }: Pod): number {
  return spec?.priority ?? 0;
}

/** When a Pod started, in milliseconds. A Pod that hasn't started yet counts as the most recent. */
function startOf({ status }: Pod): number {
  return status?.startTime ? Date.parse(status.startTime) : Number.MAX_SAFE_INTEGER;
}

/** A `sort` comparator that puts the most important Pod first: highest priority, then longest running. */
function byImportance(a: Pod, b: Pod): number {
  return priorityOf(b) - priorityOf(a) || startOf(a) - startOf(b);
}

/** Is this Pod being deleted because the scheduler preempted it? */
function isPreempted({ metadata, status }: Pod): boolean {
  const target = status?.conditions?.find(({ type }) => type === 'DisruptionTarget');
  return (
    metadata?.deletionTimestamp !== undefined &&
    target?.status === 'True' &&
    target.reason === 'PreemptionByScheduler'
  );
}

/** Does this budget cover this Pod? It doesn't cover one whose disruption it has already allowed. */
function covers({ metadata, spec, status }: PodDisruptionBudget, { metadata: its }: Pod): boolean {
  const { matchLabels = {}, matchExpressions = [] } = spec?.selector ?? {};
  const isEmpty = Object.keys(matchLabels).length + matchExpressions.length === 0;
  const hasLabels = Object.keys(its?.labels ?? {}).length > 0;
  if (isEmpty || !hasLabels || metadata?.namespace !== its?.namespace) return false;
  if (Object.hasOwn(status?.disruptedPods ?? {}, its?.name ?? '')) return false;
  return matchesLabelSelector(spec?.selector, its?.labels);
}
