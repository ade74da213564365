// biome-ignore-all lint/suspicious/noTemplateCurlyInString: parts of the reference

import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with label selectors. */
export const mutants: Mutant[] = [
  {
    name: 'not-equal-needs-the-label',
    find: 'values.every((value) => value !== label)',
    replace: 'label !== undefined && values.every((value) => value !== label)',
    fails: ['Matching > != and notin hold when the label is missing'],
  },
  {
    name: 'takes-a-missing-label-for-an-empty-one',
    find: 'Object.hasOwn(labels, key) ? labels[key] : undefined',
    replace: "Object.hasOwn(labels, key) ? labels[key] : ''",
    fails: [
      'Matching > a missing label is not an empty one: = holds only for the second',
      'Matching > exists and ! ask only for the key: an empty value is a value',
    ],
  },
  {
    name: 'exists-needs-a-value',
    find: 'return label !== undefined;',
    replace: 'return Boolean(label);',
    fails: ['Matching > exists and ! ask only for the key: an empty value is a value'],
  },
  {
    name: 'an-empty-value-is-absent',
    find: 'return label === undefined;',
    replace: 'return !label;',
    fails: ['Matching > exists and ! ask only for the key: an empty value is a value'],
  },
  {
    name: 'compares-numbers-as-text',
    find: 'integerOf(label) > integerOf(values[0])',
    replace: 'label! > values[0]!',
    fails: ['Matching > gt and lt compare integers, not text, and equal is neither'],
  },
  {
    name: 'greater-includes-equal',
    find: 'integerOf(label) > integerOf(values[0])',
    replace: 'integerOf(label) >= integerOf(values[0])',
    fails: ['Matching > gt and lt compare integers, not text, and equal is neither'],
  },
  {
    name: 'less-is-not-greater',
    find: 'integerOf(label) < integerOf(values[0])',
    replace: '!(integerOf(label) >= integerOf(values[0]))',
    fails: ['Matching > gt and lt do not match a label that is missing or no integer'],
  },
  {
    name: 'reads-numbers-with-number',
    find: 'integerOf(label) > integerOf(values[0])',
    replace: 'Number(label) > Number(values[0])',
    fails: ['Matching > gt and lt compare integers, not text, and equal is neither'],
  },
  {
    name: 'finds-labels-on-the-prototype',
    find: 'labels && Object.hasOwn(labels, key) ? labels[key] : undefined',
    replace: 'labels?.[key]',
    fails: ['Matching > an object has the label "constructor" only if somebody put it there'],
  },
  {
    name: 'one-requirement-is-enough',
    find: 'requirements.every(',
    replace: 'requirements.some(',
    fails: [
      'Matching > all requirements must hold, also those on one key',
      'Matching > no requirements match everything',
    ],
  },
  {
    name: 'sorts-the-requirements-first',
    find: 'requirements.every(',
    replace:
      '(requirements as SelectorRequirement[]).sort((a, b) => (a.key < b.key ? -1 : 1)).every(',
    fails: ['Matching > the requirements are not changed'],
  },
  {
    name: 'keeps-one-requirement-a-key',
    find: 'requirements.every(',
    replace: '[...new Map(requirements.map((r) => [r.key, r])).values()].every(',
    fails: ['Matching > all requirements must hold, also those on one key'],
  },
  {
    name: 'needs-a-value-after-the-sign',
    find: "[reader.takeWord() ?? '']",
    replace: "[reader.takeWord() ?? reader.refuse('a value')]",
    fails: ['Keys and values > the value may be left out after =, == and !='],
  },
  {
    name: 'takes-a-value-left-out-for-any-value',
    find: "if (reader.take(sign)) return { key, operator, values: [reader.takeWord() ?? ''] };",
    replace: `if (reader.take(sign)) {
      const value = reader.takeWord();
      return value ? { key, operator, values: [value] } : { key, operator: 'exists', values: [] };
    }`,
    fails: ['Keys and values > the value may be left out after =, == and !='],
  },
  {
    name: 'makes-two-equals-one',
    find: "['==', '=='],",
    replace: "['==', '='],",
    fails: ['Keys and values > the signs give =, ==, != with one value'],
  },
  {
    name: 'exists-only-at-the-end',
    find: "reader.next === undefined || reader.next === ','",
    replace: 'reader.next === undefined',
    fails: ['Keys and values > several requirements have commas between them'],
  },
  {
    name: 'takes-the-comma',
    find: "reader.next === undefined || reader.next === ','",
    replace: "reader.next === undefined || reader.take(',')",
    fails: ['Keys and values > several requirements have commas between them'],
  },
  {
    name: 'reserves-in-and-notin',
    find: "reader.takeWord() ?? reader.refuse('a key');",
    replace: `/^(not)?in$/.test(reader.next ?? '')
    ? reader.refuse('a key')
    : (reader.takeWord() ?? reader.refuse('a key'));`,
    fails: [
      'Keys and values > in and notin are ordinary words where a key or a value is expected',
      'Sets > in and notin may be values, and keys, of a set',
    ],
  },
  {
    name: 'allows-an-empty-key',
    find: "reader.takeWord() ?? reader.refuse('a key');",
    replace: "reader.takeWord() ?? 'any';",
    fails: ['Keys and values > a requirement begins with its key'],
  },
  {
    name: 'takes-what-it-does-not-know-for-exists',
    find: "return reader.refuse('an operator');",
    replace: "reader.takeWord();\n  return { key, operator: 'exists', values: [] };",
    fails: ['Keys and values > an operator must be one of the known ones'],
  },
  {
    name: 'finds-signs-on-the-prototype',
    find: "  for (const [sign, operator] of signs)\n    if (reader.take(sign)) return { key, operator, values: [reader.takeWord() ?? ''] };",
    replace: `  const table: Record<string, SelectorOperator> = Object.fromEntries(signs);
  const sign: string = reader.next;
  if (sign in table && reader.take(sign))
    return { key, operator: table[sign]!, values: [reader.takeWord() ?? ''] };`,
    fails: ['Keys and values > constructor is no operator, although every object has it'],
  },
  {
    name: 'keeps-the-order-of-values',
    find: '[...values].sort()',
    replace: '[...values]',
    fails: ['Sets > the values are sorted, capitals first, and each is there once'],
  },
  {
    name: 'sorts-as-a-dictionary-does',
    find: '[...values].sort()',
    replace: '[...values].sort((a, b) => a.localeCompare(b))',
    fails: ['Sets > the values are sorted, capitals first, and each is there once'],
  },
  {
    name: 'keeps-values-twice',
    find: 'const values = new Set<string>();\n  do values.add(',
    replace: 'const values: string[] = [];\n  do values.push(',
    fails: ['Sets > the values are sorted, capitals first, and each is there once'],
  },
  {
    name: 'refuses-empty-parentheses',
    find: "do values.add(reader.takeWord() ?? '');",
    replace: "do values.add(reader.takeWord() ?? (values.size ? '' : reader.refuse('a value')));",
    fails: ['Sets > empty parentheses are the set of the empty value'],
  },
  {
    name: 'drops-values-left-out',
    find: "do values.add(reader.takeWord() ?? '');\n  while (reader.take(','));",
    replace: `do {
    const value = reader.takeWord();
    if (value !== undefined) values.add(value);
  } while (reader.take(','));
  if (values.size === 0) values.add('');`,
    fails: ['Sets > a value left out before, between or after commas is empty'],
  },
  {
    name: 'needs-no-closing-parenthesis',
    find: "if (!reader.take(')')) reader.refuse(')');",
    replace: "reader.take(')');",
    fails: ['Sets > a set needs both its parentheses, and commas between its values'],
  },
  {
    name: 'needs-no-opening-parenthesis',
    find: "if (!reader.take('(')) reader.refuse('(');",
    replace: "reader.take('(');",
    fails: ['Sets > a set needs both its parentheses, and commas between its values'],
  },
  {
    name: 'no-selector-matches-everything',
    find: 'requirements !== undefined && matches(',
    replace: 'requirements === undefined || matches(',
    fails: ['Selector objects > no selector matches nothing'],
  },
  {
    name: 'takes-no-selector-for-an-empty-one',
    find: 'if (selector === undefined) return undefined;',
    replace: 'if (selector === undefined) return [];',
    fails: ['Selector objects > no selector matches nothing'],
  },
  {
    name: 'empty-selector-matches-nothing',
    find: 'requirements !== undefined && matches(',
    replace: 'requirements !== undefined && requirements.length > 0 && matches(',
    fails: ['Selector objects > an empty selector matches everything'],
  },
  {
    name: 'expressions-replace-labels',
    find: '[...equal, ...expressions]',
    replace: '(expressions.length > 0 ? expressions : equal)',
    fails: ['Selector objects > both parts count, and on one key matchLabels stands first'],
  },
  {
    name: 'expressions-come-first',
    find: '[...equal, ...expressions]',
    replace: '[...expressions, ...equal]',
    fails: ['Selector objects > both parts count, and on one key matchLabels stands first'],
  },
  {
    name: 'keeps-the-order-of-the-object',
    find: 'return sortRequirements([...equal, ...expressions]);',
    replace: 'return [...equal, ...expressions];',
    fails: ['Selector objects > each entry of matchLabels is a requirement ='],
  },
  {
    name: 'sorts-keys-as-a-dictionary-does',
    find: 'return sortRequirements([...equal, ...expressions]);',
    replace: 'return [...equal, ...expressions].sort((a, b) => a.key.localeCompare(b.key));',
    fails: [
      'Selector objects > the order is that of sortRequirements: capitals first, and on one key as given',
    ],
  },
  {
    name: 'sorts-the-expressions-of-the-selector',
    find: 'const expressions = matchExpressions.map(',
    replace: 'const expressions = matchExpressions.sort((a, b) => (a.key < b.key ? -1 : 1)).map(',
    fails: ['Selector objects > the selector and the labels are not changed'],
  },
  {
    name: 'gives-each-value-of-an-expression-once',
    find: '    operator: operators[operator]!,\n    values,',
    replace: '    operator: operators[operator]!,\n    values: [...new Set(values)],',
    fails: ['Selector objects > the four operators are in, notin, exists and !'],
  },
  {
    name: 'skips-the-check',
    find: '  checkLabelSelector(selector);\n',
    replace: '',
    fails: [
      'Selector objects > a malformed selector is an error whatever the labels are',
      'Selector objects > an unknown operator is an error, not a mismatch',
    ],
  },
  {
    name: 'checks-only-expressions',
    find: '  checkLabelSelector(selector);\n',
    replace: '  if (selector.matchExpressions) checkLabelSelector(selector);\n',
    fails: ['Selector objects > a malformed selector is an error whatever the labels are'],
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
    fails: ['Selector objects > a malformed selector is an error whatever the labels are'],
  },
  {
    name: 'a-key-needs-no-prefix',
    find: 'return labels && Object.hasOwn(labels, key) ? labels[key] : undefined;',
    replace:
      'const own = Object.keys(labels ?? {}).find((each) => each === key || each.endsWith(`/${key}`));\n  return own === undefined ? undefined : labels?.[own];',
    fails: ['Matching > keys and values are whole texts, and capitals count'],
  },
  {
    name: 'equal-numbers-are-equal-values',
    find: 'return values.some((value) => value === label);',
    replace:
      'return values.some((value) => value === label || (label && Number(value) === Number(label)));',
    fails: ['Matching > keys and values are whole texts, and capitals count'],
  },
  {
    name: 'less-counts-like-a-double',
    find: 'integerOf(label) < integerOf(values[0])',
    replace: 'Number(integerOf(label)) < Number(integerOf(values[0]))',
    fails: ['Matching > gt and lt compare integers, not text, and equal is neither'],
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
    fails: ['Sets > random texts mean what they were made of, also after a refused one'],
  },
  {
    name: 'keeps-one-expression-of-a-kind',
    find: '[...equal, ...expressions]',
    replace:
      '[...equal, ...new Map(expressions.map((each) => [each.key + each.operator, each])).values()]',
    fails: [
      'Selector objects > the order is that of sortRequirements: capitals first, and on one key as given',
    ],
  },
  {
    name: 'takes-a-short-way-without-expressions',
    find: '  const requirements = fromLabelSelector(selector);\n',
    replace: `  if (selector?.matchLabels && !selector.matchExpressions)
    return Object.entries(selector.matchLabels).every(([key, value]) => labels?.[key] === value);
  const requirements = fromLabelSelector(selector);\n`,
    fails: ['Selector objects > a malformed selector is an error whatever the labels are'],
  },
  {
    name: 'takes-a-missing-label-of-an-object-for-an-empty-one',
    find: '  const requirements = fromLabelSelector(selector);\n',
    replace: `  const requirements = fromLabelSelector(selector);
  if (selector?.matchLabels && !selector.matchExpressions)
    return Object.entries(selector.matchLabels).every(
      ([key, value]) => (labels?.[key] ?? '') === value,
    );\n`,
    fails: ['Selector objects > a selector for an empty value needs the label'],
  },
  {
    name: 'looks-for-small-letters-too',
    find: 'return labels && Object.hasOwn(labels, key) ? labels[key] : undefined;',
    replace:
      'return [key, key.toLowerCase()].map((each) => new Map(Object.entries(labels ?? {})).get(each)).find((each) => each !== undefined);',
    fails: ['Matching > keys and values are whole texts, and capitals count'],
  },
  {
    name: 'not-in-looks-for-a-part-of-the-values',
    find: 'values.every((value) => value !== label)',
    replace: "!(label ? values.join(',').includes(label) : values.includes(label!))",
    fails: ['Matching > keys and values are whole texts, and capitals count'],
  },
  {
    name: 'tries-the-key-without-its-prefix',
    find: 'labelOf(labels, requirement.key)',
    replace:
      "labelOf(labels, requirement.key) ?? labelOf(labels, requirement.key.split('/').pop()!)",
    fails: ['Matching > keys and values are whole texts, and capitals count'],
  },
  {
    name: 'takes-zero-for-no-integer',
    find: 'integerOf(label) <',
    replace: '!!integerOf(label) && integerOf(label) <',
    fails: ['Matching > gt and lt compare integers, not text, and equal is neither'],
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
    fails: ['Sets > a value can be any word, even constructor'],
  },
  {
    name: 'no-labels-match-no-selector',
    find: 'return requirements !== undefined &&',
    replace:
      'if (requirements?.length && !labels) return false;\n  return requirements !== undefined &&',
    fails: ['Selector objects > an object without labels matches a selector that only excludes'],
  },
];
