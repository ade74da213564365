import { type Affinity, byAge, type Pod, type Stored, type Taint, targetNode } from 'course/kit';

/** A node, as a DaemonSet sees it. */
export interface DaemonNode {
  readonly name: string;
  /** Whether the node selector and node affinity in the DaemonSet's template allow this node. */
  readonly isChosen: boolean;
  /** The node's taints, except those that the DaemonSet's Pods tolerate. */
  readonly taints: readonly Taint[];
}

/** The DaemonSet's decision about a node. */
export interface NodeVerdict {
  /** Whether the node gets a Pod if it has none. */
  readonly shouldRun: boolean;
  /** Whether a Pod that's already on the node may stay. */
  readonly shouldContinue: boolean;
}

/** The changes needed to give every node the Pod it should have. */
export interface PodPlan {
  /** The names of the nodes that get a new Pod. */
  readonly missing: readonly string[];
  /** The Pods to delete. */
  readonly surplus: readonly Stored<Pod>[];
}

/** A node's Pod during an update. */
export interface DaemonPod {
  readonly pod: Stored<Pod>;
  /** Whether it was created from an earlier template. */
  readonly isOld: boolean;
  /** Whether it has been ready for long enough. */
  readonly isAvailable: boolean;
}

/**
 * Decides whether a Pod should start on a node, and whether one may stay.
 *
 * Upstream: kubernetes v1.32, pkg/controller/daemon/daemon_controller.go, NodeShouldRunDaemonPod.
 */
export function judgeNode({ isChosen, taints }: DaemonNode): NodeVerdict {
  const hasEffect = (wanted: string) => taints.some(({ effect }) => effect === wanted);
  const shouldContinue = isChosen && !hasEffect('NoExecute');
  return { shouldRun: shouldContinue && !hasEffect('NoSchedule'), shouldContinue };
}

/**
 * The Pods to delete from a node. `pods` holds all of the DaemonSet's Pods there, and `canStay` says whether one of them
 * may stay.
 *
 * Upstream: the same file, podsShouldBeOnNode.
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
 * Compares the cluster's nodes with the DaemonSet's Pods.
 *
 * Upstream: the same file, manage.
 */
export function planPods(nodes: readonly DaemonNode[], pods: readonly Stored<Pod>[]): PodPlan {
  const missing: string[] = [];
  const known = new Set(nodes.map(({ name }) => name));
  // No Pod can stay on a node that's gone.
  const surplus = findSurplus(
    pods.filter((pod) => !known.has(targetNode(pod))),
    false,
  );
  for (const node of nodes) {
    const { shouldRun, shouldContinue } = judgeNode(node);
    const onNode = pods.filter((pod) => targetNode(pod) === node.name);
    if (shouldRun && onNode.length === 0) missing.push(node.name);
    surplus.push(...findSurplus(onNode, shouldContinue));
  }
  return { missing, surplus };
}

/**
 * An affinity that restricts a new Pod to this node. `affinity` is the template's.
 *
 * Upstream: pkg/controller/daemon/util/daemonset_util.go, ReplaceDaemonSetPodNodeNameNodeAffinity.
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
 * The old Pods to delete now, so that planPods finds them missing and replaces them. `pods` holds one Pod per node.
 *
 * Upstream: pkg/controller/daemon/update.go, rollingUpdate.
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
