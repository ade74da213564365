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
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/daemon/daemon_controller.go
 */
export function judgeNode(node: DaemonNode): NodeVerdict {
  // TODO step 1, Node eligibility (rules 1 to 3).
  throw new NotImplemented('step 1: judgeNode');
}

/**
 * The Pods to delete from a node, in any order. `pods` holds all of the DaemonSet's Pods there, and `canStay` says whether
 * one of them may stay.
 *
 * Upstream: the same file, podsShouldBeOnNode.
 */
export function findSurplus(pods: readonly Stored<Pod>[], canStay: boolean): Stored<Pod>[] {
  // TODO step 2, Surplus Pods (rules 4 to 7). `byAge` is a `sort` comparator that puts the oldest first.
  throw new NotImplemented('step 2: findSurplus');
}

/**
 * Compares the cluster's nodes with the DaemonSet's Pods.
 *
 * Upstream: the same file, manage.
 */
export function planPods(nodes: readonly DaemonNode[], pods: readonly Stored<Pod>[]): PodPlan {
  // TODO step 3, All nodes (rules 8 to 10). `targetNode(pod)` returns the name of the Pod's node.
  throw new NotImplemented('step 3: planPods');
}

/**
 * An affinity that restricts a new Pod to this node. `affinity` is the template's, if it has one.
 *
 * Upstream: pkg/controller/daemon/util/daemonset_util.go, ReplaceDaemonSetPodNodeNameNodeAffinity.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/daemon/util/daemonset_util.go
 */
export function pinToNode(affinity: Affinity | undefined, node: string): Affinity {
  // TODO step 4, Pinning to a node (rules 11 and 12).
  throw new NotImplemented('step 4: pinToNode');
}

/**
 * The old Pods to delete now, in any order. `pods` holds one Pod for each node that has any.
 *
 * Upstream: pkg/controller/daemon/update.go, rollingUpdate.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/daemon/update.go
 */
export function podsToReplace(pods: readonly DaemonPod[], maxUnavailable: number): Stored<Pod>[] {
  // TODO step 5, Rolling updates (rules 13 and 14).
  throw new NotImplemented('step 5: podsToReplace');
}
