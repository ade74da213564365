// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are fragments of the reference solution

import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes with label selectors. */
export const mutants: Mutant[] = [
  {
    name: 'not-equal-needs-the-label',
    find: 'values.every((value) => value !== label)',
    replace: 'label !== undefined && values.every((value) => value !== label)',
    fails: ['Matching > matches != and notin when the label is missing'],
  },
  {
    name: 'takes-a-missing-label-for-an-empty-one',
    find: 'Object.hasOwn(labels, key) ? labels[key] : undefined',
    replace: "Object.hasOwn(labels, key) ? labels[key] : ''",
    fails: [
      'Matching > matches = with an empty value on an empty label, but not a missing one',
      'Matching > checks only the key for exists and !, even if the value is empty',
    ],
  },
  {
    name: 'exists-needs-a-value',
    find: 'return label !== undefined;',
    replace: 'return Boolean(label);',
    fails: ['Matching > checks only the key for exists and !, even if the value is empty'],
  },
  {
    name: 'an-empty-value-is-absent',
    find: 'return label === undefined;',
    replace: 'return !label;',
    fails: ['Matching > checks only the key for exists and !, even if the value is empty'],
  },
  {
    name: 'compares-numbers-as-text',
    find: 'integerOf(label) > integerOf(values[0])',
    replace: 'label! > values[0]!',
    fails: [
      'Matching > compares integers rather than strings for gt and lt, and excludes equal values',
    ],
  },
  {
    name: 'greater-includes-equal',
    find: 'integerOf(label) > integerOf(values[0])',
    replace: 'integerOf(label) >= integerOf(values[0])',
    fails: [
      'Matching > compares integers rather than strings for gt and lt, and excludes equal values',
    ],
  },
  {
    name: 'less-is-not-greater',
    find: 'integerOf(label) < integerOf(values[0])',
    replace: '!(integerOf(label) >= integerOf(values[0]))',
    fails: ["Matching > doesn't match gt or lt on a missing or non-integer label"],
  },
  {
    name: 'reads-numbers-with-number',
    find: 'integerOf(label) > integerOf(values[0])',
    replace: 'Number(label) > Number(values[0])',
    fails: [
      'Matching > compares integers rather than strings for gt and lt, and excludes equal values',
    ],
  },
  {
    name: 'finds-labels-on-the-prototype',
    find: 'labels && Object.hasOwn(labels, key) ? labels[key] : undefined',
    replace: 'labels?.[key]',
    fails: ['Matching > finds the label "constructor" only if the object really has it'],
  },
  {
    name: 'one-requirement-is-enough',
    find: 'requirements.every(',
    replace: 'requirements.some(',
    fails: [
      'Matching > requires every requirement to hold, even several on the same key',
      'Matching > matches everything if there are no requirements',
    ],
  },
  {
    name: 'sorts-the-requirements-first',
    find: 'requirements.every(',
    replace:
      '(requirements as SelectorRequirement[]).sort((a, b) => (a.key < b.key ? -1 : 1)).every(',
    fails: ["Matching > doesn't modify the requirements"],
  },
  {
    name: 'keeps-one-requirement-a-key',
    find: 'requirements.every(',
    replace: '[...new Map(requirements.map((r) => [r.key, r])).values()].every(',
    fails: ['Matching > requires every requirement to hold, even several on the same key'],
  },
  {
    name: 'needs-a-value-after-the-sign',
    find: "[reader.takeWord() ?? '']",
    replace: "[reader.takeWord() ?? reader.refuse('a value')]",
    fails: ['Keys and values > allows an empty value after =, == and !='],
  },
  {
    name: 'takes-a-value-left-out-for-any-value',
    find: "if (reader.take(sign)) return { key, operator, values: [reader.takeWord() ?? ''] };",
    replace: `if (reader.take(sign)) {
      const value = reader.takeWord();
      return value ? { key, operator, values: [value] } : { key, operator: 'exists', values: [] };
    }`,
    fails: ['Keys and values > allows an empty value after =, == and !='],
  },
  {
    name: 'makes-two-equals-one',
    find: "['==', '=='],",
    replace: "['==', '='],",
    fails: ['Keys and values > parses =, == and != with one value'],
  },
  {
    name: 'exists-only-at-the-end',
    find: "reader.next === undefined || reader.next === ','",
    replace: 'reader.next === undefined',
    fails: ['Keys and values > parses several comma-separated requirements'],
  },
  {
    name: 'takes-the-comma',
    find: "reader.next === undefined || reader.next === ','",
    replace: "reader.next === undefined || reader.take(',')",
    fails: ['Keys and values > parses several comma-separated requirements'],
  },
  {
    name: 'reserves-in-and-notin',
    find: "reader.takeWord() ?? reader.refuse('a key');",
    replace: `/^(not)?in$/.test(reader.next ?? '')
    ? reader.refuse('a key')
    : (reader.takeWord() ?? reader.refuse('a key'));`,
    fails: [
      'Keys and values > treats in and notin as ordinary words where a key or value is expected',
      "Sets > allows in and notin as a set's key or values",
    ],
  },
  {
    name: 'allows-an-empty-key',
    find: "reader.takeWord() ?? reader.refuse('a key');",
    replace: "reader.takeWord() ?? 'any';",
    fails: ['Keys and values > rejects a requirement that has no key'],
  },
  {
    name: 'takes-what-it-does-not-know-for-exists',
    find: "return reader.refuse('an operator');",
    replace: "reader.takeWord();\n  return { key, operator: 'exists', values: [] };",
    fails: ['Keys and values > rejects an unknown operator'],
  },
  {
    name: 'finds-signs-on-the-prototype',
    find: "  for (const [sign, operator] of operatorsBySymbol)\n    if (reader.take(sign)) return { key, operator, values: [reader.takeWord() ?? ''] };",
    replace: `  const table: Record<string, SelectorOperator> = Object.fromEntries(operatorsBySymbol);
  const sign: string = reader.next;
  if (sign in table && reader.take(sign))
    return { key, operator: table[sign]!, values: [reader.takeWord() ?? ''] };`,
    fails: [
      'Keys and values > rejects constructor as an operator, even though every object has it',
    ],
  },
  {
    name: 'keeps-the-order-of-values',
    find: '[...values].sort()',
    replace: '[...values]',
    fails: ['Sets > sorts the values, uppercase first, and removes duplicates'],
  },
  {
    name: 'sorts-as-a-dictionary-does',
    find: '[...values].sort()',
    replace: '[...values].sort((a, b) => a.localeCompare(b))',
    fails: ['Sets > sorts the values, uppercase first, and removes duplicates'],
  },
  {
    name: 'keeps-values-twice',
    find: 'const values = new Set<string>();\n  do values.add(',
    replace: 'const values: string[] = [];\n  do values.push(',
    fails: ['Sets > sorts the values, uppercase first, and removes duplicates'],
  },
  {
    name: 'refuses-empty-parentheses',
    find: "do values.add(reader.takeWord() ?? '');",
    replace: "do values.add(reader.takeWord() ?? (values.size ? '' : reader.refuse('a value')));",
    fails: ['Sets > parses () as a set containing the empty value'],
  },
  {
    name: 'drops-values-left-out',
    find: "do values.add(reader.takeWord() ?? '');\n  while (reader.take(','));",
    replace: `do {
    const value = reader.takeWord();
    if (value !== undefined) values.add(value);
  } while (reader.take(','));
  if (values.size === 0) values.add('');`,
    fails: ['Sets > treats an omitted value before, between or after commas as empty'],
  },
  {
    name: 'needs-no-closing-parenthesis',
    find: "if (!reader.take(')')) reader.refuse(')');",
    replace: "reader.take(')');",
    fails: ['Sets > rejects a set with a missing parenthesis or comma'],
  },
  {
    name: 'needs-no-opening-parenthesis',
    find: "if (!reader.take('(')) reader.refuse('(');",
    replace: "reader.take('(');",
    fails: ['Sets > rejects a set with a missing parenthesis or comma'],
  },
  {
    name: 'no-selector-matches-everything',
    find: 'requirements !== undefined && matches(',
    replace: 'requirements === undefined || matches(',
    fails: ['Selector objects > matches nothing if the selector is missing'],
  },
  {
    name: 'takes-no-selector-for-an-empty-one',
    find: 'if (selector === undefined) return undefined;',
    replace: 'if (selector === undefined) return [];',
    fails: ['Selector objects > matches nothing if the selector is missing'],
  },
  {
    name: 'empty-selector-matches-nothing',
    find: 'requirements !== undefined && matches(',
    replace: 'requirements !== undefined && requirements.length > 0 && matches(',
    fails: ['Selector objects > matches everything if the selector is empty'],
  },
  {
    name: 'expressions-replace-labels',
    find: '[...equal, ...expressions]',
    replace: '(expressions.length > 0 ? expressions : equal)',
    fails: ['Selector objects > uses both parts, with matchLabels first for the same key'],
  },
  {
    name: 'expressions-come-first',
    find: '[...equal, ...expressions]',
    replace: '[...expressions, ...equal]',
    fails: ['Selector objects > uses both parts, with matchLabels first for the same key'],
  },
  {
    name: 'keeps-the-order-of-the-object',
    find: 'return sortRequirements([...equal, ...expressions]);',
    replace: 'return [...equal, ...expressions];',
    fails: ['Selector objects > converts each matchLabels entry to an = requirement'],
  },
  {
    name: 'sorts-keys-as-a-dictionary-does',
    find: 'return sortRequirements([...equal, ...expressions]);',
    replace: 'return [...equal, ...expressions].sort((a, b) => a.key.localeCompare(b.key));',
    fails: [
      'Selector objects > sorts like sortRequirements: uppercase first, and stable for the same key',
    ],
  },
  {
    name: 'sorts-the-expressions-of-the-selector',
    find: 'const expressions = matchExpressions.map(',
    replace: 'const expressions = matchExpressions.sort((a, b) => (a.key < b.key ? -1 : 1)).map(',
    fails: ["Selector objects > doesn't modify the selector or the labels"],
  },
  {
    name: 'gives-each-value-of-an-expression-once',
    find: '    operator: operators[operator]!,\n    values,',
    replace: '    operator: operators[operator]!,\n    values: [...new Set(values)],',
    fails: ['Selector objects > converts the four operators to in, notin, exists and !'],
  },
  {
    name: 'skips-the-check',
    find: '  checkLabelSelector(selector);\n',
    replace: '',
    fails: [
      'Selector objects > throws for a malformed selector, whatever the labels are',
      'Selector objects > throws for an unknown operator instead of returning false',
    ],
  },
  {
    name: 'checks-only-expressions',
    find: '  checkLabelSelector(selector);\n',
    replace: '  if (selector.matchExpressions) checkLabelSelector(selector);\n',
    fails: ['Selector objects > throws for a malformed selector, whatever the labels are'],
  },
  {
    name: 'a-malformed-selector-matches-nothing',
    find: 'const requirements = fromLabelSelector(selector);',
    replace: `let requirements: SelectorRequirement[] | undefined;
  try {
    requirements = fromLabelSelector(selector);
  } catch {
    return false;
  }`,
    fails: ['Selector objects > throws for a malformed selector, whatever the labels are'],
  },
  {
    name: 'a-key-needs-no-prefix',
    find: 'return labels && Object.hasOwn(labels, key) ? labels[key] : undefined;',
    replace:
      'const own = Object.keys(labels ?? {}).find((each) => each === key || each.endsWith(`/${key}`));\n  return own === undefined ? undefined : labels?.[own];',
    fails: ['Matching > compares keys and values as whole, case-sensitive strings'],
  },
  {
    name: 'equal-numbers-are-equal-values',
    find: 'return values.some((value) => value === label);',
    replace:
      'return values.some((value) => value === label || (label && Number(value) === Number(label)));',
    fails: ['Matching > compares keys and values as whole, case-sensitive strings'],
  },
  {
    name: 'less-counts-like-a-double',
    find: 'integerOf(label) < integerOf(values[0])',
    replace: 'Number(integerOf(label)) < Number(integerOf(values[0]))',
    fails: [
      'Matching > compares integers rather than strings for gt and lt, and excludes equal values',
    ],
  },
  {
    name: 'a-refused-set-leaves-its-values',
    find: `function readSet(reader: SelectorReader): string[] {
  if (!reader.take('(')) reader.refuse('(');
  const values = new Set<string>();
  do values.add(reader.takeWord() ?? '');
  while (reader.take(','));
  if (!reader.take(')')) reader.refuse(')');
  return [...values].sort();
`,
    replace: `const values = new Set<string>();

function readSet(reader: SelectorReader): string[] {
  if (!reader.take('(')) reader.refuse('(');
  do values.add(reader.takeWord() ?? '');
  while (reader.take(','));
  if (!reader.take(')')) reader.refuse(')');
  const sorted = [...values].sort();
  values.clear();
  return sorted;
`,
    fails: ['Sets > parses random selectors correctly, even after a rejected one'],
  },
  {
    name: 'keeps-one-expression-of-a-kind',
    find: '[...equal, ...expressions]',
    replace:
      '[...equal, ...new Map(expressions.map((each) => [each.key + each.operator, each])).values()]',
    fails: [
      'Selector objects > sorts like sortRequirements: uppercase first, and stable for the same key',
    ],
  },
  {
    name: 'takes-a-short-way-without-expressions',
    find: '  const requirements = fromLabelSelector(selector);\n',
    replace: `  if (selector?.matchLabels && !selector.matchExpressions)
    return Object.entries(selector.matchLabels).every(([key, value]) => labels?.[key] === value);
  const requirements = fromLabelSelector(selector);\n`,
    fails: ['Selector objects > throws for a malformed selector, whatever the labels are'],
  },
  {
    name: 'takes-a-missing-label-of-an-object-for-an-empty-one',
    find: '  const requirements = fromLabelSelector(selector);\n',
    replace: `  const requirements = fromLabelSelector(selector);
  if (selector?.matchLabels && !selector.matchExpressions)
    return Object.entries(selector.matchLabels).every(
      ([key, value]) => (labels?.[key] ?? '') === value,
    );\n`,
    fails: ['Selector objects > requires the label to exist when selecting an empty value'],
  },
  {
    name: 'looks-for-small-letters-too',
    find: 'return labels && Object.hasOwn(labels, key) ? labels[key] : undefined;',
    replace:
      'return [key, key.toLowerCase()].map((each) => new Map(Object.entries(labels ?? {})).get(each)).find((each) => each !== undefined);',
    fails: ['Matching > compares keys and values as whole, case-sensitive strings'],
  },
  {
    name: 'not-in-looks-for-a-part-of-the-values',
    find: 'values.every((value) => value !== label)',
    replace: "!(label ? values.join(',').includes(label) : values.includes(label!))",
    fails: ['Matching > compares keys and values as whole, case-sensitive strings'],
  },
  {
    name: 'tries-the-key-without-its-prefix',
    find: 'labelOf(labels, requirement.key)',
    replace:
      "labelOf(labels, requirement.key) ?? labelOf(labels, requirement.key.split('/').pop()!)",
    fails: ['Matching > compares keys and values as whole, case-sensitive strings'],
  },
  {
    name: 'takes-zero-for-no-integer',
    find: 'integerOf(label) <',
    replace: '!!integerOf(label) && integerOf(label) <',
    fails: [
      'Matching > compares integers rather than strings for gt and lt, and excludes equal values',
    ],
  },
  {
    name: 'notes-the-values-in-a-plain-object',
    find: `  const values = new Set<string>();
  do values.add(reader.takeWord() ?? '');
  while`,
    replace: `  const values: string[] = [];
  const seen: Record<string, boolean> = {};
  do {
    const value = reader.takeWord() ?? '';
    if (!seen[value]) values.push(value);
    seen[value] = true;
  } while`,
    fails: ['Sets > accepts any word as a value, even constructor'],
  },
  {
    name: 'no-labels-match-no-selector',
    find: 'return requirements !== undefined &&',
    replace:
      'if (requirements?.length && !labels) return false;\n  return requirements !== undefined &&',
    fails: ['Selector objects > matches an object with no labels if the selector only excludes'],
  },
];
