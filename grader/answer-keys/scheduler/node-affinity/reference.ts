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

/** Why a node is refused. `kubectl describe pod` shows this text, counted over the nodes. */
const mismatch = "node(s) didn't match Pod's node affinity/selector";

/**
 * Does the node match the selector? Throws an InvalidSelectorError if no term matches and a term is malformed.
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

/** All requirements of a term must hold. A term without any matches nothing. */
function matchesTerm({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm, node: Node) {
  return (
    matchExpressions.length + matchFields.length > 0 &&
    matchExpressions.every((each) => holds(each, labelOf(node, each.key))) &&
    matchFields.every((each) => holds(each, node.metadata?.name))
  );
}

/** A missing label is undefined, and equals no value, not even the empty one. */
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

/** Only the node's own labels: `constructor` is an ordinary label key. */
function labelOf(node: Node, key: string): string | undefined {
  const labels = node.metadata?.labels ?? {};
  return Object.hasOwn(labels, key) ? labels[key] : undefined;
}

/**
 * Can the Pod run on this node, by its nodeSelector and its required node affinity?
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

/** A malformed selector only refuses the node: one such Pod must not stop the scheduler. */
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
 * How much does the Pod prefer each of these nodes? Whole numbers from 0 to maxNodeScore, in the order of the nodes.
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
  // Multiplied before it is divided: 29 / 100 * 100 would be 28.999999999999996.
  return sums.map((sum) => (highest === 0 ? 0 : Math.floor((maxNodeScore * sum) / highest)));
}
