// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are fragments of the reference solution
import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in computing chart values. */
export const mutants: Mutant[] = [
  {
    name: 'reads-small-letters-only',
    find: 'const word = text.toLowerCase();',
    replace: 'const word = text;',
    fails: ['Settings > parses true, false and null, regardless of case'],
  },
  {
    name: 'a-plain-object-knows-the-words',
    find: 'if (words.has(word)) return words.get(word);',
    replace:
      'const known: Record<string, unknown> = { true: true, false: false, null: null };\n  if (word in known) return known[word];',
    fails: ['Settings > keeps everything else as a string'],
  },
  {
    name: 'reads-leading-zeros',
    find: '/^(0|-?[1-9]\\d*)$/',
    replace: '/^-?\\d+$/',
    fails: ['Settings > keeps everything else as a string'],
  },
  {
    name: 'reads-whatever-number-reads',
    find: 'return /^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : text;',
    replace: "return text.trim() === '' || Number.isNaN(Number(text)) ? text : Number(text);",
    fails: ['Settings > keeps everything else as a string'],
  },
  {
    name: 'reads-no-zero',
    find: '(0|-?[1-9]\\d*)',
    replace: '(-?[1-9]\\d*)',
    fails: ['Settings > parses integers as numbers'],
  },
  {
    name: 'reads-the-number-at-the-start',
    find: '/^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : text',
    replace: '/^(0$|-?[1-9])/.test(text) ? Number.parseInt(text, 10) : text',
    fails: ['Settings > keeps everything else as a string'],
  },
  {
    name: 'forgets-the-neighbours',
    find: 'new Map(Object.entries(isObject(place) ? place : {}))',
    replace: 'new Map<string, unknown>()',
    fails: ['Settings > changes one value and keeps the others'],
  },
  {
    name: 'forgets-the-list',
    find: 'Array.isArray(place) ? [...place] : []',
    replace: '[]',
    fails: ['Settings > treats a number in a path as an array index'],
  },
  {
    name: 'writes-into-the-list',
    find: 'Array.isArray(place) ? [...place] : []',
    replace: 'Array.isArray(place) ? place : []',
    fails: ["Settings > doesn't modify the input values"],
  },
  {
    name: 'appends-to-the-list',
    find: 'while (list.length < step) list.push(null);\n    list[step] = putValue(list[step], rest, value);',
    replace:
      'const at = Math.min(step, list.length);\n    list[at] = putValue(list[at], rest, value);',
    fails: ['Settings > fills the gap before a new entry with null'],
  },
  {
    name: 'puts-fields-on-the-prototype',
    find: 'table.set(step, putValue(table.get(step), rest, value));\n  return Object.fromEntries(table);',
    replace:
      'const result: Record<string, unknown> = Object.fromEntries(table);\n  result[step] = putValue(result[step], rest, value);\n  return result;',
    fails: ['Settings > allows any field name'],
  },
  {
    name: 'replaces-tables',
    find: 'isObject(old) && isObject(value) ? layValues(old, value) : value',
    replace: 'value',
    fails: ['Layers > merges tables at any depth'],
  },
  {
    name: 'merges-one-level',
    find: 'isObject(old) && isObject(value) ? layValues(old, value) : value',
    replace: 'isObject(old) && isObject(value) ? { ...old, ...value } : value',
    fails: ['Layers > merges tables at any depth'],
  },
  {
    name: 'the-lower-layer-wins',
    find: 'new Map(Object.entries(lower));\n  for (const [name, value] of Object.entries(upper))',
    replace:
      'new Map(Object.entries(upper));\n  for (const [name, value] of Object.entries(lower))',
    fails: ['Layers > replaces a lower value with the upper one, and keeps other fields'],
  },
  {
    name: 'joins-lists',
    find: ': value);\n  }\n  return Object.fromEntries(result);',
    replace:
      ': Array.isArray(old) && Array.isArray(value) ? [...old, ...value] : value);\n  }\n  return Object.fromEntries(result);',
    fails: ['Layers > replaces an array entirely'],
  },
  {
    name: 'null-deletes-too-early',
    find: 'const old = result.get(name);\n    result.set',
    replace:
      'const old = result.get(name);\n    if (value === null) result.delete(name);\n    else result.set',
    fails: ['Layers > keeps null in the result, for the layers below'],
  },
  {
    name: 'null-means-nothing',
    find: 'const old = result.get(name);\n    result.set',
    replace: 'const old = result.get(name);\n    if (value !== null) result.set',
    fails: ['Layers > keeps null in the result, for the layers below'],
  },
  {
    name: 'everything-false-means-nothing',
    find: 'const old = result.get(name);\n    result.set',
    replace: 'const old = result.get(name);\n    if (value || value === null) result.set',
    fails: ['Layers > treats 0, false and empty strings like any other value'],
  },
  {
    name: 'keeps-null',
    find: 'return withoutNull(Object.fromEntries(result));',
    replace: 'return Object.fromEntries(result);',
    fails: ["Charts > removes a chart's value when it's set to null, even a nested one"],
  },
  {
    name: 'defaults-over-values',
    find: 'layValues(chart.values, values)',
    replace: 'layValues(values, chart.values)',
    fails: ["Charts > merges the user's values over the chart's"],
  },
  {
    name: 'forgets-the-subcharts',
    find: 'for (const subchart of chart.subcharts)',
    replace: 'for (const subchart of [] as Chart[])',
    fails: ["Charts > gives a subchart its own values and its parent's overrides"],
  },
  {
    name: 'only-the-user-speaks-to-subcharts',
    find: 'const section = result.get(subchart.name);',
    replace: 'const section = new Map(Object.entries(values)).get(subchart.name);',
    fails: ["Charts > gives a subchart its own values and its parent's overrides"],
  },
  {
    name: 'no-global',
    find: 'layValues(isObject(section) ? section : {}, { global })',
    replace: 'isObject(section) ? section : {}',
    fails: ['Charts > passes global values down to every subchart'],
  },
  {
    name: 'the-global-of-the-subchart-wins',
    find: 'layValues(isObject(section) ? section : {}, { global })',
    replace: 'layValues({ global }, isObject(section) ? section : {})',
    fails: ["Charts > prefers the parent's global values, and keeps the subchart's other ones"],
  },
  {
    name: 'replaces-the-whole-global',
    find: 'layValues(isObject(section) ? section : {}, { global })',
    replace: '{ ...(isObject(section) ? section : {}), global }',
    fails: ["Charts > prefers the parent's global values, and keeps the subchart's other ones"],
  },
  {
    name: 'only-the-users-global',
    find: "const global = result.get('global') ?? {};",
    replace: 'const global = values.global ?? {};',
    fails: ['Charts > passes global values down to every subchart'],
  },
  {
    name: 'a-subchart-sees-everything',
    find: 'layValues(isObject(section) ? section : {}, { global })',
    replace: 'layValues({ ...values, ...(isObject(section) ? section : {}) }, { global })',
    fails: ["Charts > hides the parent's other values and a sibling's values from a subchart"],
  },
  {
    name: 'compares-the-version',
    find: 'groupOf(a) === groupOf(b)',
    replace: 'a.apiVersion === b.apiVersion',
    fails: ['Upgrades > distinguishes objects by group, but not by version'],
  },
  {
    name: 'forgets-the-group',
    find: 'groupOf(a) === groupOf(b) &&\n    ',
    replace: '',
    fails: ['Upgrades > distinguishes objects by group, but not by version'],
  },
  {
    name: 'forgets-the-namespace',
    find: 'a.metadata.namespace === b.metadata.namespace &&\n    ',
    replace: '',
    fails: ['Upgrades > distinguishes objects by kind, name and namespace'],
  },
  {
    name: 'forgets-the-kind',
    find: 'a.kind === b.kind &&\n    ',
    replace: '',
    fails: ['Upgrades > distinguishes objects by kind, name and namespace'],
  },
  {
    name: 'skips-what-looks-equal',
    find: 'return from ? [{ from, to }] : [];',
    replace: 'return from && JSON.stringify(from) !== JSON.stringify(to) ? [{ from, to }] : [];',
    fails: ['Upgrades > lists an object as changed even if it looks equal'],
  },
  {
    name: 'deletes-what-must-be-kept',
    find: '!find(wanted, from) && !isKept(from)',
    replace: '!find(wanted, from)',
    fails: ["Upgrades > doesn't delete an object that must be kept"],
  },
  {
    name: 'keeps-whatever-has-the-annotation',
    find: "?.['helm.sh/resource-policy'] === 'keep'",
    replace: "?.['helm.sh/resource-policy'] !== undefined",
    fails: ["Upgrades > doesn't delete an object that must be kept"],
  },
  {
    name: 'deletes-and-creates-again',
    find: 'deleted: installed.filter((from) => !find(wanted, from)',
    replace: 'deleted: installed.filter((from) => from',
    fails: ['Upgrades > creates new objects, deletes old ones and changes the rest'],
  },
  {
    name: 'merges-one-level-of-global',
    find: 'layValues(isObject(section) ? section : {}, { global })',
    replace:
      '{ ...(section as JsonObject), global: { ...((section as JsonObject)?.global as JsonObject), ...(global as JsonObject) } }',
    fails: ['Charts > merges tables inside the global values'],
  },
  {
    name: 'joins-namespace-and-name',
    find: 'a.metadata.namespace === b.metadata.namespace &&\n    a.metadata.name === b.metadata.name',
    replace:
      '[a.metadata.namespace, a.metadata.name].join("") ===\n    [b.metadata.namespace, b.metadata.name].join("")',
    fails: ['Upgrades > distinguishes objects by kind, name and namespace'],
  },
  {
    name: 'compares-the-start-of-the-group',
    find: 'groupOf(a) === groupOf(b)',
    replace: "groupOf(a).split('.')[0] === groupOf(b).split('.')[0]",
    fails: ['Upgrades > distinguishes objects by group, but not by version'],
  },
  {
    name: 'creates-nothing-that-must-be-kept',
    find: '!find(installed, to))',
    replace: '!find(installed, to) && !isKept(to))',
    fails: ["Upgrades > doesn't delete an object that must be kept"],
  },
  {
    name: 'empties-the-old-list',
    find: 'deleted: installed.filter(',
    replace: 'deleted: (installed as ReleaseObject[]).splice(0).filter(',
    fails: ["Upgrades > doesn't modify either array"],
  },
  {
    name: 'keeps-numbers-in-32-bits',
    find: 'Number(text) : text',
    replace: 'Number(text) | 0 : text',
    fails: ['Settings > parses integers as numbers'],
  },
  {
    name: 'merges-two-levels',
    find: '? layValues(old, value) : value',
    replace:
      '? { ...old, ...Object.fromEntries(Object.entries(value).map(([key, each]) => [key, isObject(each) && isObject(old[key]) ? { ...(old[key] as object), ...each } : each])) } : value',
    fails: ['Layers > merges tables at any depth'],
  },
  {
    name: 'joins-namespace-and-name-with-a-dash',
    find: '    a.metadata.namespace === b.metadata.namespace &&\n    a.metadata.name === b.metadata.name\n',
    replace:
      '    `${a.metadata.namespace}-${a.metadata.name}` === `${b.metadata.namespace}-${b.metadata.name}`\n',
    fails: ['Upgrades > distinguishes objects by kind, name and namespace'],
  },
  {
    name: 'looks-at-ten-objects',
    find: '    objects.find((each) => isSame(each, object));',
    replace: '    objects.slice(0, 10).find((each) => isSame(each, object));',
    fails: ['Upgrades > handles a release with many objects'],
  },
  {
    name: 'gives-texts-in-small-letters',
    find: '/^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : text',
    replace: '/^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : word',
    fails: ['Settings > keeps a string even if YAML would parse it as something else'],
  },
  {
    name: 'reads-yes-and-no-as-yaml-does',
    find: "['null', null],",
    replace: "['null', null], ['yes', true], ['no', false], ['on', true], ['off', false],",
    fails: ['Settings > keeps a string even if YAML would parse it as something else'],
  },
  {
    name: 'takes-a-line-of-digits-for-a-number',
    find: '/^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : text',
    replace: '/^(0|-?[1-9]\\d*)$/m.test(text) ? Number(text) : text',
    fails: ['Settings > keeps a string even if YAML would parse it as something else'],
  },
  {
    name: 'reads-a-plus-as-a-sign',
    find: '/^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : text',
    replace: '/^(0|[-+]?[1-9]\\d*)$/.test(text) ? Number(text) : text',
    fails: ['Settings > keeps a string even if YAML would parse it as something else'],
  },
  {
    name: 'takes-a-name-of-digits-for-a-place',
    find: "if (typeof step === 'number') {",
    replace: "if (typeof step === 'number' || /^\\d+$/.test(step)) {",
    fails: ['Settings > allows any field name'],
  },
  {
    name: 'merges-a-table-that-is-set',
    find: 'if (step === undefined) return value;',
    replace:
      'if (step === undefined) return isObject(place) && isObject(value) ? layValues(place, value) : value;',
    fails: ['Settings > returns the value itself for an empty path'],
  },
  {
    name: 'a-setting-of-null-deletes-at-once',
    find: '  return Object.fromEntries(table);',
    replace:
      '  if (value === null && !rest.length) table.delete(step);\n  return Object.fromEntries(table);',
    fails: ['Settings > treats null, 0, false and empty strings like any other value'],
  },
  {
    name: 'takes-0-in-a-list-for-an-empty-place',
    find: '? [...place] : []',
    replace: '? place.map((e) => e || null) : []',
    fails: ['Settings > treats null, 0, false and empty strings like any other value'],
  },
  {
    name: 'merges-lists-by-names',
    find: 'result.set(name, isObject(old) && isObject(value) ? layValues(old, value) : value);',
    replace:
      'if (Array.isArray(value) && Array.isArray(old) && value.length && [...old, ...value].every((e) => e?.name)) { result.set(name, [...old.filter((o) => !value.some((v) => v.name === o.name)), ...value]); continue; }result.set(name, isObject(old) && isObject(value) ? layValues(old, value) : value);',
    fails: ['Layers > replaces an array entirely'],
  },
  {
    name: 'skips-a-subchart-that-is-not-enabled',
    find: '    const own =',
    replace: '    if (isObject(section) && section.enabled === false) continue;\n    const own =',
    fails: ["Charts > computes a subchart's values even if they say enabled: false"],
  },
  {
    name: 'any-annotation-can-say-keep',
    find: "metadata.annotations?.['helm.sh/resource-policy'] === 'keep'",
    replace: "Object.values(metadata.annotations ?? {}).includes('keep')",
    fails: ["Upgrades > doesn't keep an object because of other annotations or labels"],
  },
  {
    name: 'never-deletes-some-kinds',
    find: '&& !isKept(from)',
    replace:
      "&& !isKept(from) && !['PersistentVolumeClaim', 'Namespace', 'CustomResourceDefinition'].includes(from.kind)",
    fails: ['Upgrades > applies the same rules to all kinds'],
  },
  {
    name: 'creates-namespaces-first',
    find: 'wanted.filter((to) => !find(installed, to)),',
    replace:
      "wanted.filter((to) => !find(installed, to)).sort((a, b) => +(b.kind === 'Namespace') - +(a.kind === 'Namespace')),",
    fails: ['Upgrades > applies the same rules to all kinds'],
  },
  {
    name: 'takes-any-field-for-the-table-of-a-subchart',
    find: 'isObject(section) ? section : {}',
    replace: 'section === undefined ? {} : (section as JsonObject)',
    fails: ["Charts > starts from {} if a subchart's field isn't a table"],
  },
];
