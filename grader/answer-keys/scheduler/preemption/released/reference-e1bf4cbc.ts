import {
  keyOf,
  matchesLabelSelector,
  type NodeInfo,
  type Pod,
  type PodDisruptionBudget,
} from 'course/kit';

/** Says whether the new Pod fits on the node if these Pods are there. */
export type Fits = (pods: readonly Pod[]) => boolean;

/** What it costs to make room on a node. */
export interface Candidate {
  readonly nodeName: string;
  /** The Pods that must go, the most important one first. */
  readonly victims: readonly Pod[];
  /** How many of the victims are protected by a PodDisruptionBudget. */
  readonly violations: number;
}

/**
 * Says whether `pod`, which fits nowhere, may push others out. `nodeInfos` are the nodes on which this can help.
 *
 * Settled by: kubernetes v1.32, pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go,
 * PodEligibleToPreemptOthers.
 */
export function mayPreempt(pod: Pod, nodeInfos: readonly NodeInfo[]): boolean {
  if (pod.spec?.preemptionPolicy === 'Never') return false;
  const nominated = nodeInfos.find(({ node }) => keyOf(node) === pod.status?.nominatedNodeName);
  return !nominated?.pods.some((each) => isPreempted(each) && priorityOf(each) < priorityOf(pod));
}

/**
 * Lists those of `pods` whose end would go against a budget, in their order.
 *
 * Settled by: the same file, filterPodsWithPDBViolation.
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
 * Chooses the Pods that must leave this node so that `pod` fits. Undefined if it cannot fit.
 *
 * Settled by: the same file, SelectVictimsOnNode.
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
 * Chooses the node where it hurts least. Undefined if there is no candidate. Each candidate has at least one victim.
 *
 * Settled by: kubernetes v1.32, pkg/scheduler/framework/preemption/preemption.go, pickOneNodeForPreemption.
 */
export function pickNode(candidates: readonly Candidate[]): Candidate | undefined {
  let best: Candidate | undefined;
  for (const candidate of candidates)
    if (!best || comparePain(candidate, best) < 0) best = candidate;
  return best;
}

/** Below 0 if `a` hurts less than `b`. The first difference decides. */
function comparePain(a: Candidate, b: Candidate): number {
  const [first, second] = [a.victims[0]!, b.victims[0]!];
  return (
    a.violations - b.violations ||
    priorityOf(first) - priorityOf(second) ||
    sumPriorities(a) - sumPriorities(b) ||
    startOf(second) - startOf(first)
  );
}

/** Without the 2 ** 31, each victim with a negative priority would make the sum smaller. */
function sumPriorities({ victims }: Candidate): number {
  return victims.reduce((sum, each) => sum + priorityOf(each) + 2 ** 31, 0);
}

// Given, finished: the whole way, and what you can ask about a Pod.

/** Finds out on which node Pods must go for `pod`, and which ones. `fits` says what `Fits` does, for each node. */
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

/** The priority of a Pod. It can be negative. A Pod without one has 0. */
function priorityOf({ spec }: Pod): number {
  return spec?.priority ?? 0;
}

/** When a Pod was started, in milliseconds. One that has not started yet counts as the latest. */
function startOf({ status }: Pod): number {
  return status?.startTime ? Date.parse(status.startTime) : Number.MAX_SAFE_INTEGER;
}

/** For `sort`: the most important Pod comes first. It has the highest priority. Of several, it has run for the longest time. */
function byImportance(a: Pod, b: Pod): number {
  return priorityOf(b) - priorityOf(a) || startOf(a) - startOf(b);
}

/** Is this Pod being deleted because the scheduler needed its place? */
function isPreempted({ metadata, status }: Pod): boolean {
  const target = status?.conditions?.find(({ type }) => type === 'DisruptionTarget');
  return (
    metadata?.deletionTimestamp !== undefined &&
    target?.status === 'True' &&
    target.reason === 'PreemptionByScheduler'
  );
}

/** Does this budget count this Pod? It does not count one whose end it has already allowed. */
function covers({ metadata, spec, status }: PodDisruptionBudget, { metadata: its }: Pod): boolean {
  const { matchLabels = {}, matchExpressions = [] } = spec?.selector ?? {};
  const isEmpty = Object.keys(matchLabels).length + matchExpressions.length === 0;
  const hasLabels = Object.keys(its?.labels ?? {}).length > 0;
  if (isEmpty || !hasLabels || metadata?.namespace !== its?.namespace) return false;
  if (Object.hasOwn(status?.disruptedPods ?? {}, its?.name ?? '')) return false;
  return matchesLabelSelector(spec?.selector, its?.labels);
}
