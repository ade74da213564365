import {
  maxNodeScore,
  type Node,
  NotImplemented,
  type Pod,
  type Status,
  type Taint,
  type Toleration,
} from 'course/kit';

/** Provided: a Pod that tolerates this taint may run on a cordoned node, even if the node doesn't have the taint. */
const unschedulableTaint: Taint = {
  key: 'node.kubernetes.io/unschedulable',
  effect: 'NoSchedule',
};

/**
 * Does `toleration` match `taint`? The effect and key must match, and for some operators, so must the value.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/api/core/v1/toleration.go, ToleratesTaint.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/staging/src/k8s.io/api/core/v1/toleration.go
 */
export function toleratesTaint(toleration: Toleration, taint: Taint): boolean {
  // TODO step 1, One toleration, one taint (rules 1 to 5).
  throw new NotImplemented('step 1: toleratesTaint');
}

/**
 * Do the node's taints allow `pod` to run on it? Returns Success with no reasons, or
 * UnschedulableAndUnresolvable with one reason: `node(s) had untolerated taint {KEY: VALUE}`.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/tainttoleration, Filter.
 */
export function filterTaints(pod: Pod, node: Node): Status {
  // TODO step 2, Filter (rules 6 and 7).
  throw new NotImplemented('step 2: filterTaints');
}

/**
 * Does `spec.unschedulable` allow `pod` to run on `node`? Returns Success with no reasons, or
 * UnschedulableAndUnresolvable with the reason `node(s) were unschedulable`.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/nodeunschedulable, Filter.
 */
export function filterUnschedulable(pod: Pod, node: Node): Status {
  // TODO step 3, Cordoned nodes (rules 8 and 9).
  throw new NotImplemented('step 3: filterUnschedulable');
}

/**
 * Returns an integer score from 0 to maxNodeScore for each node, in the order of `nodes`. Fewer taints score higher.
 *
 * Upstream: the tainttoleration plugin's Score, and DefaultNormalizeScore with reverse.
 */
export function scoreTaints(pod: Pod, nodes: readonly Node[]): number[] {
  // TODO step 4, Score (rules 10 to 12).
  throw new NotImplemented('step 4: scoreTaints');
}
