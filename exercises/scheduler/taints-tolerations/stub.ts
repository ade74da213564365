import {
  maxNodeScore,
  type Node,
  NotImplemented,
  type Pod,
  type Status,
  type Taint,
  type Toleration,
} from 'course/kit';

/** Given: a Pod that tolerates this taint can come to a cordoned node, even if the node does not have the taint. */
const unschedulableTaint: Taint = {
  key: 'node.kubernetes.io/unschedulable',
  effect: 'NoSchedule',
};

/**
 * Does `toleration` fit `taint`? The effect and the key must fit, and for some operators also the value.
 *
 * Upstream: kubernetes v1.32, staging/src/k8s.io/api/core/v1/toleration.go, ToleratesTaint.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/staging/src/k8s.io/api/core/v1/toleration.go
 */
export function toleratesTaint(toleration: Toleration, taint: Taint): boolean {
  // TODO step 1, One toleration, one taint (rules 1 to 5).
  throw new NotImplemented('step 1: toleratesTaint');
}

/**
 * Can `pod` run on `node`, if you look at the taints of the node? The answer is Success without reasons, or
 * UnschedulableAndUnresolvable with one reason: `node(s) had untolerated taint {KEY: VALUE}`.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/tainttoleration, Filter.
 */
export function filterTaints(pod: Pod, node: Node): Status {
  // TODO step 2, Filter (rules 6 and 7).
  throw new NotImplemented('step 2: filterTaints');
}

/**
 * Can `pod` run on `node`, if you look at `spec.unschedulable`? The answer is Success without reasons, or
 * UnschedulableAndUnresolvable with the reason `node(s) were unschedulable`.
 *
 * Upstream: kubernetes v1.32, pkg/scheduler/framework/plugins/nodeunschedulable, Filter.
 */
export function filterUnschedulable(pod: Pod, node: Node): Status {
  // TODO step 3, Cordoned nodes (rules 8 and 9).
  throw new NotImplemented('step 3: filterUnschedulable');
}

/**
 * Gives each node a score, a whole number from 0 to maxNodeScore, in the order of `nodes`. Fewer taints are better.
 *
 * Upstream: the plugin tainttoleration's Score, and DefaultNormalizeScore with reverse.
 */
export function scoreTaints(pod: Pod, nodes: readonly Node[]): number[] {
  // TODO step 4, Score (rules 10 to 12).
  throw new NotImplemented('step 4: scoreTaints');
}
