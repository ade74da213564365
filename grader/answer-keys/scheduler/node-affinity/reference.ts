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
  const errors: FieldError[] = [];
  for (const [i, term] of selector.nodeSelectorTerms.entries()) {
    const found = findTermErrors(term, `nodeSelectorTerms[${i}]`);
    if (found.length === 0 && matchesTerm(term, node)) return true;
    errors.push(...found);
  }
  if (errors.length > 0) throw new InvalidSelectorError(errors);
  return false;
}

/** Every requirement in a term must match. An empty term matches nothing. */
function matchesTerm({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm, node: Node) {
  return (
    matchExpressions.length + matchFields.length > 0 &&
    matchExpressions.every((each) => holds(each, labelOf(node, each.key))) &&
    matchFields.every((each) => holds(each, node.metadata?.name))
  );
}

/** A missing label is undefined, so it doesn't equal any value, not even the empty string. */
function holds({ operator, values = [] }: NodeSelectorRequirement, label: string | undefined) {
  switch (operator) {
    case 'In':
      return values.some((value) => value === label);
    case 'NotIn':
      return values.every((value) => value !== label);
    case 'Exists':
      return label !== undefined;
    case 'DoesNotExist':
      return label === undefined;
    case 'Gt':
      return integerOf(label) > integerOf(values[0]);
    default:
      return integerOf(label) < integerOf(values[0]);
  }
}

/** Reads own properties only, because `constructor` is a valid label key. */
function labelOf(node: Node, key: string): string | undefined {
  const labels = node.metadata?.labels ?? {};
  return Object.hasOwn(labels, key) ? labels[key] : undefined;
}

/**
 * Do the Pod's nodeSelector and required node affinity allow it to run on this node?
 *
 * Upstream: kubernetes/pkg/scheduler/framework/plugins/nodeaffinity, Filter.
 */
export function filterNodeAffinity(pod: Pod, node: Node): Status {
  return hasWantedLabels(pod, node) && meetsRequired(pod, node)
    ? { code: 'Success', reasons: [] }
    : { code: 'UnschedulableAndUnresolvable', reasons: [mismatch] };
}

function hasWantedLabels(pod: Pod, node: Node): boolean {
  const wanted = Object.entries(pod.spec?.nodeSelector ?? {});
  return wanted.every(([key, value]) => labelOf(node, key) === value);
}

/** A malformed selector just rejects the node. One bad Pod must not bring down the scheduler. */
function meetsRequired(pod: Pod, node: Node): boolean {
  const required = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  try {
    return required === undefined || matchNodeSelector(required, node);
  } catch (error) {
    if (error instanceof InvalidSelectorError) return false;
    throw error;
  }
}

/**
 * How much does the Pod prefer each node? Returns integers from 0 to maxNodeScore, in the order of `nodes`.
 * Throws an InvalidSelectorError if a preference is malformed.
 *
 * Upstream: the same plugin's PreScore and Score, and DefaultNormalizeScore.
 */
export function scoreNodeAffinity(pod: Pod, nodes: readonly Node[]): number[] {
  const preferences =
    pod.spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const errors = preferences.flatMap(({ weight, preference }, i) =>
    weight === 0 ? [] : findTermErrors(preference, `[${i}]`),
  );
  if (errors.length > 0) throw new InvalidSelectorError(errors);

  const sums = nodes.map((node) =>
    preferences
      .filter(({ preference }) => matchesTerm(preference, node))
      .reduce((sum, { weight }) => sum + weight, 0),
  );
  const highest = Math.max(...sums);
  // Multiply before dividing: 29 / 100 * 100 would be 28.999999999999996.
  return sums.map((sum) => (highest === 0 ? 0 : Math.floor((maxNodeScore * sum) / highest)));
}
