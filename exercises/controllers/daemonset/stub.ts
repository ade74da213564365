import {
  type Affinity,
  byAge,
  NotImplemented,
  type Pod,
  type Stored,
  type Taint,
  targetNode,
} from 'course/kit';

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
 * Upstream: kubernetes v1.32, pkg/controller/daemon/daemon_controller.go, NodeShouldRunDaemonPod.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/daemon/daemon_controller.go
 */
export function judgeNode(node: DaemonNode): NodeVerdict {
  // TODO step 1, Two questions (rules 1 to 3).
  throw new NotImplemented('step 1: judgeNode');
}

/**
 * The Pods that must leave a node, in any order. `pods` are all Pods that the DaemonSet has there, and `canStay` says whether
 * one of them can stay.
 *
 * Upstream: the same file, podsShouldBeOnNode.
 */
export function findSurplus(pods: readonly Stored<Pod>[], canStay: boolean): Stored<Pod>[] {
  // TODO step 2, One too many (rules 4 to 7). `byAge` compares two Pods for `sort`, the oldest first.
  throw new NotImplemented('step 2: findSurplus');
}

/**
 * Compares the nodes of the cluster with the Pods of the DaemonSet.
 *
 * Upstream: the same file, manage.
 */
export function planPods(nodes: readonly DaemonNode[], pods: readonly Stored<Pod>[]): PodPlan {
  // TODO step 3, All nodes (rules 8 to 10). `targetNode(pod)` gives the name of the Pod's node.
  throw new NotImplemented('step 3: planPods');
}

/**
 * The affinity of a new Pod that the scheduler can only place on this node. `affinity` is that of the template, if it has one.
 *
 * Upstream: pkg/controller/daemon/util/daemonset_util.go, ReplaceDaemonSetPodNodeNameNodeAffinity.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/daemon/util/daemonset_util.go
 */
export function pinToNode(affinity: Affinity | undefined, node: string): Affinity {
  // TODO step 4, The way to the node (rules 11 and 12).
  throw new NotImplemented('step 4: pinToNode');
}

/**
 * The old Pods that are deleted now, in any order. `pods` has one Pod for each node that has any.
 *
 * Upstream: pkg/controller/daemon/update.go, rollingUpdate.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/daemon/update.go
 */
export function podsToReplace(pods: readonly DaemonPod[], maxUnavailable: number): Stored<Pod>[] {
  // TODO step 5, A new version (rules 13 and 14).
  throw new NotImplemented('step 5: podsToReplace');
}
