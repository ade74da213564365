import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in node affinity. */
export const mutants: Mutant[] = [
  {
    name: 'not-in-needs-the-label',
    find: 'values.every((value) => value !== label)',
    replace: 'label !== undefined && values.every((value) => value !== label)',
    fails: [
      'Operators > matches NotIn for a missing label, but treats an empty value like any other',
    ],
  },
  {
    name: 'exists-needs-a-value',
    find: 'return label !== undefined;',
    replace: 'return Boolean(label);',
    fails: [
      'Operators > checks only the key for Exists and DoesNotExist, even if the value is empty',
    ],
  },
  {
    name: 'takes-a-missing-label-for-an-empty-one',
    find: 'Object.hasOwn(labels, key) ? labels[key] : undefined',
    replace: "Object.hasOwn(labels, key) ? labels[key] : ''",
    fails: [
      "Operators > never matches In for a missing label, which isn't the same as an empty one",
      'Filter > requires the label even if its nodeSelector value is empty',
    ],
  },
  {
    name: 'compares-numbers-as-text',
    find: 'integerOf(label) > integerOf(values[0])',
    replace: 'label! > values[0]!',
    fails: ['Operators > compares Gt and Lt strictly, as integers rather than strings'],
  },
  {
    name: 'greater-includes-equal',
    find: 'integerOf(label) > integerOf(values[0])',
    replace: 'integerOf(label) >= integerOf(values[0])',
    fails: ['Operators > compares Gt and Lt strictly, as integers rather than strings'],
  },
  {
    name: 'reads-empty-text-as-zero',
    find: 'integerOf(label) < integerOf(values[0])',
    replace: 'Number(label) < Number(values[0])',
    fails: ["Operators > doesn't match Gt or Lt if the label is missing or isn't an integer"],
  },
  {
    name: 'finds-labels-on-the-prototype',
    find: 'Object.hasOwn(labels, key) ? labels[key] : undefined',
    replace: 'labels[key]',
    fails: ['Operators > never mistakes the inherited "constructor" property for a label'],
  },
  {
    name: 'empty-term-matches-everything',
    find: 'matchExpressions.length + matchFields.length > 0 &&',
    replace: '',
    fails: [
      'Terms > never matches an empty term, but still tries the other terms',
      'Score > adds nothing for an empty preference',
    ],
  },
  {
    name: 'needs-all-terms',
    find: 'if (found.length === 0 && matchesTerm(term, node)) return true;',
    replace: `if (found.length === 0 && !matchesTerm(term, node)) return false;
    if (found.length === 0 && i === selector.nodeSelectorTerms.length - 1) return true;`,
    fails: ['Terms > matches if any one term matches'],
  },
  {
    name: 'reads-only-the-first-term',
    find: 'selector.nodeSelectorTerms.entries()',
    replace: 'selector.nodeSelectorTerms.slice(0, 1).entries()',
    fails: ['Terms > matches if any one term matches'],
  },
  {
    name: 'one-expression-is-enough',
    find: 'matchExpressions.every(',
    replace: 'matchExpressions.some(',
    fails: ["Terms > requires all of a term's expressions, even those with the same key"],
  },
  {
    name: 'reads-only-the-first-field',
    find: 'matchFields.every(',
    replace: 'matchFields.slice(0, 1).every(',
    fails: ["Terms > requires both a term's expressions and its fields"],
  },
  {
    name: 'reads-the-name-from-the-labels',
    find: 'holds(each, node.metadata?.name)',
    replace: 'holds(each, labelOf(node, each.key))',
    fails: [
      'Terms > reads the name for matchFields and the labels for matchExpressions, even with the key metadata.name',
      'Filter > accepts only the named node for a DaemonSet Pod',
    ],
  },
  {
    name: 'takes-a-malformed-selector-for-a-mismatch',
    find: '  if (errors.length > 0) throw new InvalidSelectorError(errors);\n  return false;',
    replace: '  return false;',
    fails: ['Malformed selectors > throws for a malformed selector instead of returning false'],
  },
  {
    name: 'throws-although-another-term-matches',
    find: '    errors.push(...found);\n',
    replace: `    if (found.length > 0) throw new InvalidSelectorError(found);
    errors.push(...found);
`,
    fails: ['Malformed selectors > ignores a malformed term when another term matches'],
  },
  {
    name: 'matches-a-malformed-term',
    find: 'found.length === 0 && matchesTerm(term, node)',
    replace: 'matchesTerm(term, node)',
    fails: [
      'Malformed selectors > never matches a malformed term, even one that would otherwise match',
    ],
  },
  {
    name: 'names-only-the-last-malformed-term',
    find: '    errors.push(...found);\n',
    replace: '    if (found.length > 0) errors.splice(0, errors.length, ...found);\n',
    fails: [
      'Malformed selectors > reports every malformed requirement by its path in the original selector',
    ],
  },
  {
    name: 'numbers-only-terms-that-are-not-empty',
    find: 'selector.nodeSelectorTerms.entries()',
    replace:
      'selector.nodeSelectorTerms.filter((each) => each.matchExpressions ?? each.matchFields).entries()',
    fails: [
      'Malformed selectors > reports every malformed requirement by its path in the original selector',
    ],
  },
  {
    name: 'node-selector-or-affinity',
    find: 'hasWantedLabels(pod, node) && meetsRequired(pod, node)',
    replace: 'hasWantedLabels(pod, node) || meetsRequired(pod, node)',
    fails: ['Filter > requires both the nodeSelector and the required affinity to match'],
  },
  {
    name: 'missing-label-equals-empty-text',
    find: 'labelOf(node, key) === value',
    replace: "(labelOf(node, key) ?? '') === value",
    fails: ['Filter > requires the label even if its nodeSelector value is empty'],
  },
  {
    name: 'no-terms-ask-for-nothing',
    find: 'required === undefined || ',
    replace: '!required?.nodeSelectorTerms.length || ',
    fails: ['Filter > rejects every node if the required affinity has no terms'],
  },
  {
    name: 'filter-lets-the-error-through',
    find: '    if (error instanceof InvalidSelectorError) return false;\n',
    replace: '',
    fails: [
      'Filter > rejects the node if the required selector is malformed, unless another term matches',
    ],
  },
  {
    name: 'a-malformed-selector-asks-for-nothing',
    find: 'if (error instanceof InvalidSelectorError) return false;',
    replace: 'if (error instanceof InvalidSelectorError) return true;',
    fails: [
      'Filter > rejects the node if the required selector is malformed, unless another term matches',
    ],
  },
  {
    name: 'preferences-refuse-nodes',
    find: 'hasWantedLabels(pod, node) && meetsRequired(pod, node)',
    replace:
      'hasWantedLabels(pod, node) && meetsRequired(pod, node) && (scoreNodeAffinity(pod, [node])[0]! > 0 || !pod.spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution)',
    fails: ['Filter > accepts every node if the Pod requires nothing, whatever it prefers'],
  },
  {
    name: 'sends-the-pod-into-preemption',
    find: "{ code: 'UnschedulableAndUnresolvable'",
    replace: "{ code: 'Unschedulable'",
    fails: ['Filter > requires every nodeSelector label, with exactly that value'],
  },
  {
    name: 'scales-by-the-sum-of-all-nodes',
    find: 'Math.max(...sums)',
    replace: 'sums.reduce((a, b) => a + b, 0)',
    fails: ['Score > scores the best node 100 and the rest in proportion, keeping their order'],
  },
  {
    name: 'scales-by-all-weights',
    find: 'Math.max(...sums)',
    replace: 'preferences.reduce((sum, { weight }) => sum + weight, 0)',
    fails: ['Score > scores the best node 100 and the rest in proportion, keeping their order'],
  },
  {
    name: 'divides-zero-by-zero',
    find: 'highest === 0 ? 0 : ',
    replace: '',
    fails: ['Score > scores every node 0 if the Pod has no preferences or none match'],
  },
  {
    name: 'rounds-to-the-nearest',
    find: 'Math.floor(',
    replace: 'Math.round(',
    fails: ['Score > rounds down only once, at the end'],
  },
  {
    name: 'divides-before-it-multiplies',
    find: '(maxNodeScore * sum) / highest',
    replace: '(sum / highest) * maxNodeScore',
    fails: ['Score > rounds down only once, at the end'],
  },
  {
    name: 'only-the-first-preference-counts',
    find: '.reduce((sum, { weight }) => sum + weight, 0),',
    replace: '.slice(0, 1).reduce((sum, { weight }) => sum + weight, 0),',
    fails: ['Score > counts every preference that matches in full, and no partial matches'],
  },
  {
    name: 'reads-preferences-of-weight-zero',
    find: 'weight === 0 ? [] : ',
    replace: '',
    fails: ['Score > skips a preference with weight 0, even a malformed one'],
  },
  {
    name: 'skips-malformed-preferences',
    find: '  if (errors.length > 0) throw new InvalidSelectorError(errors);\n\n  const sums',
    replace: '  const sums',
    fails: ['Score > throws an error listing every malformed preference, even if others match'],
  },
  {
    name: 'not-in-takes-an-empty-value-for-a-missing-label',
    find: 'values.every((value) => value !== label)',
    replace: '!label || values.every((value) => value !== label)',
    fails: [
      'Operators > matches NotIn for a missing label, but treats an empty value like any other',
    ],
  },
  {
    name: 'node-selector-compares-only-the-beginning',
    find: 'labelOf(node, key) === value',
    replace: 'labelOf(node, key)?.startsWith(value)',
    fails: ['Filter > requires every nodeSelector label, with exactly that value'],
  },
  {
    name: 'names-one-error-for-each-preference',
    find: '  if (errors.length > 0) throw new InvalidSelectorError(errors);\n\n  const sums',
    replace:
      '  const isOfSame = (a: FieldError, b: FieldError) => a.field.split(".")[0] === b.field.split(".")[0];\n  if (errors.length > 0) throw new InvalidSelectorError(errors.filter((each, i) => errors.findIndex((other) => isOfSame(each, other)) === i));\n\n  const sums',
    fails: ['Score > throws an error listing every malformed preference, even if others match'],
  },
  {
    name: 'takes-the-host-name-for-the-name',
    find: 'holds(each, node.metadata?.name)',
    replace: "holds(each, labelOf(node, 'kubernetes.io/hostname') ?? node.metadata?.name)",
    fails: [
      'Terms > reads the name for matchFields and the labels for matchExpressions, even with the key metadata.name',
    ],
  },
  {
    name: 'reads-only-two-values',
    find: 'values.some((value) => value === label)',
    replace: 'values.slice(0, 2).some((value) => value === label)',
    fails: ["Operators > matches In if the label's value is listed"],
  },
  {
    name: 'no-node-can-be-worth-more-than-100',
    find: '.reduce((sum, { weight }) => sum + weight, 0)',
    replace: '.reduce((sum, { weight }) => Math.min(maxNodeScore, sum + weight), 0)',
    fails: ['Score > adds up all the weights, even past 100'],
  },
  {
    name: 'less-counts-like-a-double',
    find: 'integerOf(label) < integerOf(values[0])',
    replace: 'Number(integerOf(label)) < Number(integerOf(values[0]))',
    fails: ['Operators > compares Gt and Lt strictly, as integers rather than strings'],
  },
  {
    name: 'keeps-what-a-pod-of-that-name-required',
    find: `function meetsRequired(pod: Pod, node: Node): boolean {
  const required = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;\n`,
    replace: `const selectors = new Map<string, NodeSelector>();

function meetsRequired(pod: Pod, node: Node): boolean {
  const name = pod.metadata?.name;
  const given = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  if (name && given && !selectors.has(name)) selectors.set(name, given);
  const required = (name && selectors.get(name)) || given;\n`,
    fails: ['Filter > uses the new requirements of a Pod recreated with the same name'],
  },
  {
    name: 'keeps-what-a-pod-of-that-name-preferred',
    find: `export function scoreNodeAffinity(pod: Pod, nodes: readonly Node[]): number[] {
  const preferences =
    pod.spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];`,
    replace: `const known = new Map();

export function scoreNodeAffinity(pod: Pod, nodes: readonly Node[]): number[] {
  const name = \`\${pod.metadata?.namespace}/\${pod.metadata?.name}\`;
  const preferences =
    (pod.metadata?.name && known.get(name)) ||
    (pod.spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []);
  known.set(name, preferences);`,
    fails: ['Score > uses the new preferences of a Pod recreated with the same name'],
  },
  {
    name: 'in-ignores-capitals',
    find: 'values.some((value) => value === label)',
    replace: 'values.some((value) => value.toLowerCase() === label?.toLowerCase())',
    fails: ["Terms > requires exactly the expression's key and value"],
  },
  {
    name: 'takes-annotations-for-labels',
    find: 'node.metadata?.labels ?? {}',
    replace: '{ ...node.metadata?.annotations, ...node.metadata?.labels }',
    fails: ["Terms > requires exactly the expression's key and value"],
  },
  {
    name: 'tries-the-key-without-its-prefix',
    find: 'labelOf(node, each.key)',
    replace: "labelOf(node, each.key) ?? labelOf(node, each.key.split('/').pop()!)",
    fails: ["Terms > requires exactly the expression's key and value"],
  },
  {
    name: 'cuts-the-name-of-the-node-at-a-dot',
    find: 'holds(each, node.metadata?.name)',
    replace: "holds(each, node.metadata?.name?.split('.')[0])",
    fails: ["Terms > compares matchFields with the node's name"],
  },
  {
    name: 'an-empty-value-in-node-selector-fits-all',
    find: 'labelOf(node, key) === value',
    replace: "(value === '' ? labelOf(node, key) !== undefined : labelOf(node, key) === value)",
    fails: ['Filter > requires the label even if its nodeSelector value is empty'],
  },
  {
    name: 'node-selector-ignores-capitals',
    find: 'labelOf(node, key) === value',
    replace: 'labelOf(node, key)?.toLowerCase() === value.toLowerCase()',
    fails: ['Filter > requires every nodeSelector label, with exactly that value'],
  },
  {
    name: 'a-pod-with-a-node-name-always-fits',
    find: 'return hasWantedLabels(pod, node) && meetsRequired(pod, node)',
    replace:
      'return (pod.spec?.nodeName && pod.spec.nodeName === node.metadata?.name) || (hasWantedLabels(pod, node) && meetsRequired(pod, node))',
    fails: ['Filter > checks the labels even if the Pod already names its node'],
  },
];
