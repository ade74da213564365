import {
  type FieldError,
  findTermErrors,
  InvalidSelectorError,
  integerOf,
  maxNodeScore,
  type Node,
  type NodeSelector,
  type NodeSelectorRequirement,
  type NodeSelectorTerm,
  NotImplemented,
  type Pod,
  type Status,
} from 'course/kit';

/** Why a node is rejected. `kubectl describe pod` shows this reason, tallied across nodes. */
const mismatch = "node(s) didn't match Pod's node affinity/selector";

/**
 * Does the node match the selector? Throws an InvalidSelectorError if no term matches and at least one is malformed.
 *
 * Upstream: k8s.io/component-helpers/scheduling/corev1/nodeaffinity, LazyErrorNodeSelector.Match.
 */
export function matchNodeSelector(selector: NodeSelector, node: Node): boolean {
  // TODO step 1, Operators (rules 1 to 4): one term with one expression.
  // TODO step 2, Terms (rules 5 to 7).
  // TODO step 3, Malformed selectors (rules 8 and 9).
  throw new NotImplemented('step 1: matchNodeSelector');
}

/**
 * Do the Pod's nodeSelector and required node affinity allow it to run on this node?
 *
 * Upstream: kubernetes/pkg/scheduler/framework/plugins/nodeaffinity, Filter.
 */
export function filterNodeAffinity(pod: Pod, node: Node): Status {
  // TODO step 4, Filter (rules 10 to 12).
  throw new NotImplemented('step 4: filterNodeAffinity');
}

/**
 * How much does the Pod prefer each node? Returns integers from 0 to maxNodeScore, in the order of `nodes`.
 * Throws an InvalidSelectorError if a preference is malformed.
 *
 * Upstream: the same plugin's PreScore and Score, and DefaultNormalizeScore.
 */
export function scoreNodeAffinity(pod: Pod, nodes: readonly Node[]): number[] {
  // TODO step 5, Score (rules 13 to 15).
  throw new NotImplemented('step 5: scoreNodeAffinity');
}
