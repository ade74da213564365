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
  if (pod.spec?.preemptionPolicy === 'Never') {
    return false;
  }
  const nominated = pod.status?.nominatedNodeName;
  if (nominated === undefined || nominated === '') {
    return true;
  }
  for (const nodeInfo of nodeInfos) {
    if (keyOf(nodeInfo.node) !== nominated) {
      continue;
    }
    for (const other of nodeInfo.pods) {
      if (priorityOf(other) < priorityOf(pod) && isPreempted(other)) {
        return false;
      }
    }
  }
  return true;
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
  const accounts: BudgetAccount[] = [];
  for (const budget of budgets) {
    accounts.push(new BudgetAccount(budget));
  }
  const result: Pod[] = [];
  for (const pod of pods) {
    let isProtected = false;
    for (const account of accounts) {
      if (account.appliesTo(pod) && !account.tryWithdraw()) {
        isProtected = true;
      }
    }
    if (isProtected) {
      result.push(pod);
    }
  }
  return result;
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
  const staying: Pod[] = [];
  const removable: Pod[] = [];
  for (const other of nodeInfo.pods) {
    if (priorityOf(other) < priorityOf(pod)) {
      removable.push(other);
    } else {
      staying.push(other);
    }
  }
  if (removable.length === 0) {
    return undefined;
  }
  if (!fits([...staying])) {
    return undefined;
  }
  removable.sort(byImportance);
  const protectedPods = new Set<Pod>(findProtected(removable, budgets));
  const order: Pod[] = [...protectedPods];
  for (const other of removable) {
    if (!protectedPods.has(other)) {
      order.push(other);
    }
  }
  const builder = new CandidateBuilder(keyOf(nodeInfo.node));
  for (const other of order) {
    if (fits([...staying, other])) {
      staying.push(other);
      continue;
    }
    builder.addVictim(other, protectedPods.has(other));
  }
  return builder.build();
}

/**
 * Chooses the node where it hurts least. Undefined if there is no candidate. Each candidate has at least one victim.
 *
 * Settled by: kubernetes v1.32, pkg/scheduler/framework/preemption/preemption.go, pickOneNodeForPreemption.
 */
export function pickNode(candidates: readonly Candidate[]): Candidate | undefined {
  let best: CandidateCost | undefined;
  for (const candidate of candidates) {
    const cost = new CandidateCost(candidate);
    if (best === undefined || cost.compareTo(best) < 0) {
      best = cost;
    }
  }
  if (best === undefined) {
    return undefined;
  }
  return best.candidate;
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

class BudgetAccount {
  readonly #budget: PodDisruptionBudget;
  #left: number;

  constructor(budget: PodDisruptionBudget) {
    this.#budget = budget;
    this.#left = budget.status?.disruptionsAllowed ?? 0;
  }

  appliesTo(pod: Pod): boolean {
    return covers(this.#budget, pod);
  }

  tryWithdraw(): boolean {
    this.#left--;
    return this.#left >= 0;
  }
}

class NodeCandidate implements Candidate {
  readonly nodeName: string;
  readonly violations: number;
  readonly summary: string;
  readonly #victims: Pod[];

  constructor(nodeName: string, victims: readonly Pod[], violations: number) {
    this.nodeName = nodeName;
    this.violations = violations;
    this.#victims = [...victims];
    this.summary = `${nodeName}: ${victims.length} victims`;
  }

  get victims(): readonly Pod[] {
    return [...this.#victims];
  }
}

class CandidateBuilder {
  readonly #nodeName: string;
  readonly #victims: Pod[] = [];
  #violations = 0;

  constructor(nodeName: string) {
    this.#nodeName = nodeName;
  }

  addVictim(pod: Pod, isProtected: boolean): this {
    this.#victims.push(pod);
    if (isProtected) {
      this.#violations++;
    }
    return this;
  }

  build(): Candidate {
    return new NodeCandidate(
      this.#nodeName,
      [...this.#victims].sort(byImportance),
      this.#violations,
    );
  }
}

class CandidateCost {
  static readonly VICTIM_OFFSET = 2 ** 31;
  readonly candidate: Candidate;

  constructor(candidate: Candidate) {
    this.candidate = candidate;
  }

  get topVictim(): Pod {
    return this.candidate.victims[0]!;
  }

  get prioritySum(): number {
    let sum = 0;
    for (const victim of this.candidate.victims) {
      sum += priorityOf(victim) + CandidateCost.VICTIM_OFFSET;
    }
    return sum;
  }

  compareTo(other: CandidateCost): number {
    if (this.candidate.violations !== other.candidate.violations) {
      return this.candidate.violations - other.candidate.violations;
    }
    if (priorityOf(this.topVictim) !== priorityOf(other.topVictim)) {
      return priorityOf(this.topVictim) - priorityOf(other.topVictim);
    }
    if (this.prioritySum !== other.prioritySum) {
      return this.prioritySum - other.prioritySum;
    }
    return startOf(other.topVictim) - startOf(this.topVictim);
  }
}
