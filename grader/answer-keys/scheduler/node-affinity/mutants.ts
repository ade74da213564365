import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with node affinity. */
export const mutants: Mutant[] = [
  {
    name: 'not-in-needs-the-label',
    find: 'values.every((value) => value !== label)',
    replace: 'label !== undefined && values.every((value) => value !== label)',
    fails: [
      'Operators > NotIn matches a node without the label, but an empty value is one like all others',
    ],
  },
  {
    name: 'exists-needs-a-value',
    find: 'return label !== undefined;',
    replace: 'return Boolean(label);',
    fails: ['Operators > Exists and DoesNotExist ask only for the key: an empty value counts'],
  },
  {
    name: 'takes-a-missing-label-for-an-empty-one',
    find: 'Object.hasOwn(labels, key) ? labels[key] : undefined',
    replace: "Object.hasOwn(labels, key) ? labels[key] : ''",
    fails: [
      'Operators > In never matches a missing label, which is not an empty one',
      'Filter > an empty value in nodeSelector still needs the label',
    ],
  },
  {
    name: 'compares-numbers-as-text',
    find: 'integerOf(label) > integerOf(values[0])',
    replace: 'label! > values[0]!',
    fails: ['Operators > Gt and Lt compare integers, not text, and equal is neither'],
  },
  {
    name: 'greater-includes-equal',
    find: 'integerOf(label) > integerOf(values[0])',
    replace: 'integerOf(label) >= integerOf(values[0])',
    fails: ['Operators > Gt and Lt compare integers, not text, and equal is neither'],
  },
  {
    name: 'reads-empty-text-as-zero',
    find: 'integerOf(label) < integerOf(values[0])',
    replace: 'Number(label) < Number(values[0])',
    fails: ['Operators > Gt and Lt do not match a label that is missing or not an integer'],
  },
  {
    name: 'finds-labels-on-the-prototype',
    find: 'Object.hasOwn(labels, key) ? labels[key] : undefined',
    replace: 'labels[key]',
    fails: ['Operators > a node has the label "constructor" only if somebody put it there'],
  },
  {
    name: 'empty-term-matches-everything',
    find: 'matchExpressions.length + matchFields.length > 0 &&',
    replace: '',
    fails: [
      'Terms > an empty term matches nothing, and does not stop another term from matching',
      'Score > an empty preference adds nothing',
    ],
  },
  {
    name: 'needs-all-terms',
    find: 'if (found.length === 0 && matchesTerm(term, node)) return true;',
    replace: `if (found.length === 0 && !matchesTerm(term, node)) return false;
    if (found.length === 0 && i === selector.nodeSelectorTerms.length - 1) return true;`,
    fails: ['Terms > one matching term is enough'],
  },
  {
    name: 'reads-only-the-first-term',
    find: 'selector.nodeSelectorTerms.entries()',
    replace: 'selector.nodeSelectorTerms.slice(0, 1).entries()',
    fails: ['Terms > one matching term is enough'],
  },
  {
    name: 'one-expression-is-enough',
    find: 'matchExpressions.every(',
    replace: 'matchExpressions.some(',
    fails: ['Terms > a term needs all of its expressions, also those on one key'],
  },
  {
    name: 'reads-only-the-first-field',
    find: 'matchFields.every(',
    replace: 'matchFields.slice(0, 1).every(',
    fails: ['Terms > a term needs its expressions and its fields'],
  },
  {
    name: 'reads-the-name-from-the-labels',
    find: 'holds(each, node.metadata?.name)',
    replace: 'holds(each, labelOf(node, each.key))',
    fails: [
      'Terms > matchFields reads the name, matchExpressions the labels, even for the key metadata.name',
      'Filter > a Pod of a DaemonSet, bound to its node by name, fits that node and no other',
    ],
  },
  {
    name: 'takes-a-malformed-selector-for-a-mismatch',
    find: '  if (errors.length > 0) throw new InvalidSelectorError(errors);\n  return false;',
    replace: '  return false;',
    fails: ['Malformed selectors > a malformed selector is an error, not a mismatch'],
  },
  {
    name: 'throws-although-another-term-matches',
    find: '    errors.push(...found);\n',
    replace: `    if (found.length > 0) throw new InvalidSelectorError(found);
    errors.push(...found);
`,
    fails: ['Malformed selectors > a malformed term does no harm while another term matches'],
  },
  {
    name: 'matches-a-malformed-term',
    find: 'found.length === 0 && matchesTerm(term, node)',
    replace: 'matchesTerm(term, node)',
    fails: ['Malformed selectors > a malformed term matches nothing, also if it would hold'],
  },
  {
    name: 'names-only-the-last-malformed-term',
    find: '    errors.push(...found);\n',
    replace: '    if (found.length > 0) errors.splice(0, errors.length, ...found);\n',
    fails: [
      'Malformed selectors > the error names every malformed requirement by its path in the selector as given',
    ],
  },
  {
    name: 'numbers-only-terms-that-are-not-empty',
    find: 'selector.nodeSelectorTerms.entries()',
    replace:
      'selector.nodeSelectorTerms.filter((each) => each.matchExpressions ?? each.matchFields).entries()',
    fails: [
      'Malformed selectors > the error names every malformed requirement by its path in the selector as given',
    ],
  },
  {
    name: 'node-selector-or-affinity',
    find: 'hasWantedLabels(pod, node) && meetsRequired(pod, node)',
    replace: 'hasWantedLabels(pod, node) || meetsRequired(pod, node)',
    fails: ['Filter > nodeSelector and required affinity must both hold'],
  },
  {
    name: 'missing-label-equals-empty-text',
    find: 'labelOf(node, key) === value',
    replace: "(labelOf(node, key) ?? '') === value",
    fails: ['Filter > an empty value in nodeSelector still needs the label'],
  },
  {
    name: 'no-terms-ask-for-nothing',
    find: 'required === undefined || ',
    replace: '!required?.nodeSelectorTerms.length || ',
    fails: ['Filter > a required affinity without terms refuses every node'],
  },
  {
    name: 'filter-lets-the-error-through',
    find: '    if (error instanceof InvalidSelectorError) return false;\n',
    replace: '',
    fails: ['Filter > a malformed required selector refuses the node, unless another term matches'],
  },
  {
    name: 'a-malformed-selector-asks-for-nothing',
    find: 'if (error instanceof InvalidSelectorError) return false;',
    replace: 'if (error instanceof InvalidSelectorError) return true;',
    fails: ['Filter > a malformed required selector refuses the node, unless another term matches'],
  },
  {
    name: 'preferences-refuse-nodes',
    find: 'hasWantedLabels(pod, node) && meetsRequired(pod, node)',
    replace:
      'hasWantedLabels(pod, node) && meetsRequired(pod, node) && (scoreNodeAffinity(pod, [node])[0]! > 0 || !pod.spec?.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution)',
    fails: ['Filter > a Pod that requires nothing fits every node, whatever it prefers'],
  },
  {
    name: 'sends-the-pod-into-preemption',
    find: "{ code: 'UnschedulableAndUnresolvable'",
    replace: "{ code: 'Unschedulable'",
    fails: ['Filter > nodeSelector needs every one of its labels with exactly that value'],
  },
  {
    name: 'scales-by-the-sum-of-all-nodes',
    find: 'Math.max(...sums)',
    replace: 'sums.reduce((a, b) => a + b, 0)',
    fails: [
      'Score > the best node scores 100 and the others in proportion, in the order of the nodes',
    ],
  },
  {
    name: 'scales-by-all-weights',
    find: 'Math.max(...sums)',
    replace: 'preferences.reduce((sum, { weight }) => sum + weight, 0)',
    fails: [
      'Score > the best node scores 100 and the others in proportion, in the order of the nodes',
    ],
  },
  {
    name: 'divides-zero-by-zero',
    find: 'highest === 0 ? 0 : ',
    replace: '',
    fails: ['Score > every node scores 0 when the Pod prefers nothing, or nothing that is there'],
  },
  {
    name: 'rounds-to-the-nearest',
    find: 'Math.floor(',
    replace: 'Math.round(',
    fails: ['Score > scores are rounded down, once, at the end'],
  },
  {
    name: 'divides-before-it-multiplies',
    find: '(maxNodeScore * sum) / highest',
    replace: '(sum / highest) * maxNodeScore',
    fails: ['Score > scores are rounded down, once, at the end'],
  },
  {
    name: 'only-the-first-preference-counts',
    find: '.reduce((sum, { weight }) => sum + weight, 0),',
    replace: '.slice(0, 1).reduce((sum, { weight }) => sum + weight, 0),',
    fails: ['Score > a preference counts only as a whole, and each one that matches counts'],
  },
  {
    name: 'reads-preferences-of-weight-zero',
    find: 'weight === 0 ? [] : ',
    replace: '',
    fails: ['Score > a preference of weight 0 is skipped, even a malformed one'],
  },
  {
    name: 'skips-malformed-preferences',
    find: '  if (errors.length > 0) throw new InvalidSelectorError(errors);\n\n  const sums',
    replace: '  const sums',
    fails: [
      'Score > a malformed preference is an error even while others match, and all of them are named',
    ],
  },
  {
    name: 'not-in-takes-an-empty-value-for-a-missing-label',
    find: 'values.every((value) => value !== label)',
    replace: '!label || values.every((value) => value !== label)',
    fails: [
      'Operators > NotIn matches a node without the label, but an empty value is one like all others',
    ],
  },
  {
    name: 'node-selector-compares-only-the-beginning',
    find: 'labelOf(node, key) === value',
    replace: 'labelOf(node, key)?.startsWith(value)',
    fails: ['Filter > nodeSelector needs every one of its labels with exactly that value'],
  },
  {
    name: 'names-one-error-for-each-preference',
    find: '  if (errors.length > 0) throw new InvalidSelectorError(errors);\n\n  const sums',
    replace:
      '  const isOfSame = (a: FieldError, b: FieldError) => a.field.split(".")[0] === b.field.split(".")[0];\n  if (errors.length > 0) throw new InvalidSelectorError(errors.filter((each, i) => errors.findIndex((other) => isOfSame(each, other)) === i));\n\n  const sums',
    fails: [
      'Score > a malformed preference is an error even while others match, and all of them are named',
    ],
  },
  {
    name: 'takes-the-host-name-for-the-name',
    find: 'holds(each, node.metadata?.name)',
    replace: "holds(each, labelOf(node, 'kubernetes.io/hostname') ?? node.metadata?.name)",
    fails: [
      'Terms > matchFields reads the name, matchExpressions the labels, even for the key metadata.name',
    ],
  },
  {
    name: 'reads-only-two-values',
    find: 'values.some((value) => value === label)',
    replace: 'values.slice(0, 2).some((value) => value === label)',
    fails: ['Operators > In matches a label whose value is in the list'],
  },
  {
    name: 'no-node-can-be-worth-more-than-100',
    find: '.reduce((sum, { weight }) => sum + weight, 0)',
    replace: '.reduce((sum, { weight }) => Math.min(maxNodeScore, sum + weight), 0)',
    fails: ['Score > all preferences are added up, also beyond 100'],
  },
  {
    name: 'less-counts-like-a-double',
    find: 'integerOf(label) < integerOf(values[0])',
    replace: 'Number(integerOf(label)) < Number(integerOf(values[0]))',
    fails: ['Operators > Gt and Lt compare integers, not text, and equal is neither'],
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
    fails: ['Filter > a Pod that was made again under its name can want other nodes'],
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
    fails: ['Score > a Pod that was made again under its name can prefer other nodes'],
  },
  {
    name: 'in-ignores-capitals',
    find: 'values.some((value) => value === label)',
    replace: 'values.some((value) => value.toLowerCase() === label?.toLowerCase())',
    fails: ['Terms > an expression asks for a label with exactly this key and this value'],
  },
  {
    name: 'takes-annotations-for-labels',
    find: 'node.metadata?.labels ?? {}',
    replace: '{ ...node.metadata?.annotations, ...node.metadata?.labels }',
    fails: ['Terms > an expression asks for a label with exactly this key and this value'],
  },
  {
    name: 'tries-the-key-without-its-prefix',
    find: 'labelOf(node, each.key)',
    replace: "labelOf(node, each.key) ?? labelOf(node, each.key.split('/').pop()!)",
    fails: ['Terms > an expression asks for a label with exactly this key and this value'],
  },
  {
    name: 'cuts-the-name-of-the-node-at-a-dot',
    find: 'holds(each, node.metadata?.name)',
    replace: "holds(each, node.metadata?.name?.split('.')[0])",
    fails: ['Terms > matchFields compares the name of the node'],
  },
  {
    name: 'an-empty-value-in-node-selector-fits-all',
    find: 'labelOf(node, key) === value',
    replace: "(value === '' ? labelOf(node, key) !== undefined : labelOf(node, key) === value)",
    fails: ['Filter > an empty value in nodeSelector still needs the label'],
  },
  {
    name: 'node-selector-ignores-capitals',
    find: 'labelOf(node, key) === value',
    replace: 'labelOf(node, key)?.toLowerCase() === value.toLowerCase()',
    fails: ['Filter > nodeSelector needs every one of its labels with exactly that value'],
  },
  {
    name: 'a-pod-with-a-node-name-always-fits',
    find: 'return hasWantedLabels(pod, node) && meetsRequired(pod, node)',
    replace:
      'return (pod.spec?.nodeName && pod.spec.nodeName === node.metadata?.name) || (hasWantedLabels(pod, node) && meetsRequired(pod, node))',
    fails: ['Filter > a Pod that already names its node needs the labels, too'],
  },
];
