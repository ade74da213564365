import { type Affinity, byAge, type Pod, type Stored, type Taint, targetNode } from 'course/kit';

/** A node, as a DaemonSet sees it. */
export interface DaemonNode {
  readonly name: string;
  /** Whether the node selector and the node affinity of the DaemonSet's template allow this node. */
  readonly isChosen: boolean;
  /** The taints of the node, without those that the DaemonSet's Pods tolerate. */
  readonly taints: readonly Taint[];
}

/** What a DaemonSet wants of a node. */
export interface NodeVerdict {
  /** Whether the node gets a Pod if it has none. */
  readonly shouldRun: boolean;
  /** Whether a Pod that is already on the node can stay. */
  readonly shouldContinue: boolean;
}

/** What is to be done so that each node has the Pod that it should have. */
export interface PodPlan {
  /** The names of the nodes that get a new Pod. */
  readonly missing: readonly string[];
  /** The Pods that are deleted. */
  readonly surplus: readonly Stored<Pod>[];
}

/** The Pod of a node during an update. */
export interface DaemonPod {
  readonly pod: Stored<Pod>;
  /** Whether it was made from an earlier template. */
  readonly isOld: boolean;
  /** Whether it has been ready for long enough. */
  readonly isAvailable: boolean;
}

/**
 * Answers both questions about a node.
 *
 * Settled by: kubernetes v1.32, pkg/controller/daemon/daemon_controller.go, NodeShouldRunDaemonPod.
 */
export function judgeNode({ isChosen, taints }: DaemonNode): NodeVerdict {
  const refuses = (wanted: string) => taints.some(({ effect }) => effect === wanted);
  const shouldContinue = isChosen && !refuses('NoExecute');
  return { shouldRun: shouldContinue && !refuses('NoSchedule'), shouldContinue };
}

/**
 * The Pods that must leave a node. `pods` are all Pods that the DaemonSet has there, and `canStay` says whether one of them
 * can stay.
 *
 * Settled by: the same file, podsShouldBeOnNode.
 */
export function findSurplus(pods: readonly Stored<Pod>[], canStay: boolean): Stored<Pod>[] {
  const present = pods.filter(({ metadata }) => !metadata.deletionTimestamp);
  if (!canStay) return present;
  const [, ...others] = present.filter((pod) => !hasEnded(pod)).sort(placedThenOldest);
  return [...present.filter(hasEnded), ...others];
}

function hasEnded({ status }: Pod): boolean {
  return status?.phase === 'Failed' || status?.phase === 'Succeeded';
}

function placedThenOldest(a: Pod, b: Pod): number {
  return Number(!a.spec?.nodeName) - Number(!b.spec?.nodeName) || byAge(a, b);
}

/**
 * Compares the nodes of the cluster with the Pods of the DaemonSet.
 *
 * Settled by: the same file, manage.
 */
export function planPods(nodes: readonly DaemonNode[], pods: readonly Stored<Pod>[]): PodPlan {
  const missing: string[] = [];
  const known = new Set(nodes.map(({ name }) => name));
  // Nothing can stay on a node that is gone.
  const surplus = findSurplus(
    pods.filter((pod) => !known.has(targetNode(pod))),
    false,
  );
  for (const node of nodes) {
    const { shouldRun, shouldContinue } = judgeNode(node);
    const there = pods.filter((pod) => targetNode(pod) === node.name);
    if (shouldRun && there.length === 0) missing.push(node.name);
    surplus.push(...findSurplus(there, shouldContinue));
  }
  return { missing, surplus };
}

/**
 * The affinity of a new Pod that the scheduler can only place on this node. `affinity` is that of the template.
 *
 * Settled by: pkg/controller/daemon/util/daemonset_util.go, ReplaceDaemonSetPodNodeNameNodeAffinity.
 */
export function pinToNode(affinity: Affinity | undefined, node: string): Affinity {
  const matchFields = [{ key: 'metadata.name', operator: 'In', values: [node] }];
  const required = { nodeSelectorTerms: [{ matchFields }] };
  return {
    ...affinity,
    nodeAffinity: {
      ...affinity?.nodeAffinity,
      requiredDuringSchedulingIgnoredDuringExecution: required,
    },
  };
}

/**
 * The old Pods that are deleted now, so that planPods misses them and new ones come. `pods` has one Pod for each node.
 *
 * Settled by: pkg/controller/daemon/update.go, rollingUpdate.
 */
export function podsToReplace(pods: readonly DaemonPod[], maxUnavailable: number): Stored<Pod>[] {
  const old = pods.filter(({ isOld }) => isOld);
  const unavailable = pods.filter(({ isAvailable }) => !isAvailable).length;
  const allowed = Math.max(0, maxUnavailable - unavailable);
  return [
    ...old.filter(({ isAvailable }) => !isAvailable),
    ...old.filter(({ isAvailable }) => isAvailable).slice(0, allowed),
  ].map(({ pod }) => pod);
}
