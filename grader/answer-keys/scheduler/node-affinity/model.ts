import type {
  Node,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PreferredSchedulingTerm,
} from 'course/kit';

// An independent model of node affinity, based on sets of nodes and their complements,
// intersections and unions.

/** Returns the nodes that a well-formed selector matches. */
export function matchingNodes(nodes: readonly Node[], { nodeSelectorTerms }: NodeSelector): Node[] {
  const union = nodeSelectorTerms.flatMap((term) => matchingTerm(nodes, term));
  return nodes.filter((node) => union.includes(node));
}

function matchingTerm(nodes: readonly Node[], term: NodeSelectorTerm): Node[] {
  const requirements = [
    ...(term.matchExpressions ?? []).map((requirement) => byExpression(nodes, requirement)),
    ...(term.matchFields ?? []).map((requirement) => byName(nodes, requirement)),
  ];
  if (requirements.length === 0) return [];
  return nodes.filter((node) => requirements.every((set) => set.includes(node)));
}

function byExpression(nodes: readonly Node[], requirement: NodeSelectorRequirement): Node[] {
  const { key, operator, values = [] } = requirement;
  const withKey = nodes.filter((node) => getLabels(node).has(key));
  const listed = withKey.filter((node) => values.includes(getLabels(node).get(key)!));
  const numeric = withKey.filter((node) => /^\d+$/.test(getLabels(node).get(key)!));
  const difference = (node: Node) => Number(getLabels(node).get(key)) - Number(values[0]);
  switch (operator) {
    case 'In':
      return listed;
    case 'NotIn':
      return without(nodes, listed);
    case 'Exists':
      return withKey;
    case 'DoesNotExist':
      return without(nodes, withKey);
    case 'Gt':
      return numeric.filter((node) => difference(node) > 0);
    default:
      return numeric.filter((node) => difference(node) < 0);
  }
}

function byName(
  nodes: readonly Node[],
  { operator, values = [] }: NodeSelectorRequirement,
): Node[] {
  const named = nodes.filter((node) => node.metadata?.name === values[0]);
  return operator === 'In' ? named : without(nodes, named);
}

function without(nodes: readonly Node[], excluded: readonly Node[]): Node[] {
  return nodes.filter((node) => !excluded.includes(node));
}

function getLabels(node: Node): Map<string, string> {
  return new Map(Object.entries(node.metadata?.labels ?? {}));
}

/** Returns each node's score for well-formed preferences. */
export function expectedScores(
  nodes: readonly Node[],
  preferences: readonly PreferredSchedulingTerm[],
): number[] {
  const sums = nodes.map((node) =>
    preferences
      .filter(({ preference }) => matchingTerm(nodes, preference).includes(node))
      .reduce((sum, { weight }) => sum + BigInt(weight), 0n),
  );
  const highest = sums.toSorted((a, b) => Number(b - a))[0] ?? 0n;
  return sums.map((sum) => (highest === 0n ? 0 : Number((100n * sum) / highest)));
}
