import {
  keyOf,
  matchesLabelSelector,
  type NodeInfo,
  NotImplemented,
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
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go
 */
export function mayPreempt(pod: Pod, nodeInfos: readonly NodeInfo[]): boolean {
  // TODO step 1, Eligibility (rules 1 to 3).
  throw new NotImplemented('step 1: mayPreempt');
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
  // TODO step 2, Protected Pods (rules 4 to 6).
  throw new NotImplemented('step 2: findProtected');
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
  // TODO step 3, Victims (rules 7 to 10).
  throw new NotImplemented('step 3: selectVictims');
}

/**
 * Picks the least disruptive candidate, or undefined if there are none. Every candidate has at least one victim.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/preemption/preemption.go, pickOneNodeForPreemption.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/scheduler/framework/preemption/preemption.go
 */
export function pickNode(candidates: readonly Candidate[]): Candidate | undefined {
  // TODO step 4, Choosing the node (rules 11 to 15).
  throw new NotImplemented('step 4: pickNode');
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
