// biome-ignore-all lint/suspicious/noTemplateCurlyInString: parts of the reference
import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with the values of charts. */
export const mutants: Mutant[] = [
  {
    name: 'reads-small-letters-only',
    find: 'const word = text.toLowerCase();',
    replace: 'const word = text;',
    fails: ['Settings > true, false and null are values, also in capital letters'],
  },
  {
    name: 'a-plain-object-knows-the-words',
    find: 'if (words.has(word)) return words.get(word);',
    replace:
      'const known: Record<string, unknown> = { true: true, false: false, null: null };\n  if (word in known) return known[word];',
    fails: ['Settings > everything else stays a text'],
  },
  {
    name: 'reads-leading-zeros',
    find: '/^(0|-?[1-9]\\d*)$/',
    replace: '/^-?\\d+$/',
    fails: ['Settings > everything else stays a text'],
  },
  {
    name: 'reads-whatever-number-reads',
    find: 'return /^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : text;',
    replace: "return text.trim() === '' || Number.isNaN(Number(text)) ? text : Number(text);",
    fails: ['Settings > everything else stays a text'],
  },
  {
    name: 'reads-no-zero',
    find: '(0|-?[1-9]\\d*)',
    replace: '(-?[1-9]\\d*)',
    fails: ['Settings > whole numbers are numbers'],
  },
  {
    name: 'reads-the-number-at-the-start',
    find: '/^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : text',
    replace: '/^(0$|-?[1-9])/.test(text) ? Number.parseInt(text, 10) : text',
    fails: ['Settings > everything else stays a text'],
  },
  {
    name: 'forgets-the-neighbours',
    find: 'new Map(Object.entries(isObject(place) ? place : {}))',
    replace: 'new Map<string, unknown>()',
    fails: ['Settings > a setting changes one value, and the others stay'],
  },
  {
    name: 'forgets-the-list',
    find: 'Array.isArray(place) ? [...place] : []',
    replace: '[]',
    fails: ['Settings > a number in a path is a place in a list'],
  },
  {
    name: 'writes-into-the-list',
    find: 'Array.isArray(place) ? [...place] : []',
    replace: 'Array.isArray(place) ? place : []',
    fails: ['Settings > the values that you were given are not changed'],
  },
  {
    name: 'appends-to-the-list',
    find: 'while (list.length < step) list.push(null);\n    list[step] = putValue(list[step], rest, value);',
    replace:
      'const at = Math.min(step, list.length);\n    list[at] = putValue(list[at], rest, value);',
    fails: ['Settings > places before a new entry are null'],
  },
  {
    name: 'puts-fields-on-the-prototype',
    find: 'table.set(step, putValue(table.get(step), rest, value));\n  return Object.fromEntries(table);',
    replace:
      'const result: Record<string, unknown> = Object.fromEntries(table);\n  result[step] = putValue(result[step], rest, value);\n  return result;',
    fails: ['Settings > a field can have any name'],
  },
  {
    name: 'replaces-tables',
    find: 'isObject(old) && isObject(value) ? layValues(old, value) : value',
    replace: 'value',
    fails: ['Layers > tables are merged, however deep they are'],
  },
  {
    name: 'merges-one-level',
    find: 'isObject(old) && isObject(value) ? layValues(old, value) : value',
    replace: 'isObject(old) && isObject(value) ? { ...old, ...value } : value',
    fails: ['Layers > tables are merged, however deep they are'],
  },
  {
    name: 'the-lower-layer-wins',
    find: 'new Map(Object.entries(lower));\n  for (const [name, value] of Object.entries(upper))',
    replace:
      'new Map(Object.entries(upper));\n  for (const [name, value] of Object.entries(lower))',
    fails: ['Layers > an upper value replaces a lower one, and other fields stay'],
  },
  {
    name: 'joins-lists',
    find: ': value);\n  }\n  return Object.fromEntries(result);',
    replace:
      ': Array.isArray(old) && Array.isArray(value) ? [...old, ...value] : value);\n  }\n  return Object.fromEntries(result);',
    fails: ['Layers > a list replaces the whole list'],
  },
  {
    name: 'null-deletes-too-early',
    find: 'const old = result.get(name);\n    result.set',
    replace:
      'const old = result.get(name);\n    if (value === null) result.delete(name);\n    else result.set',
    fails: ['Layers > null stays in the result, for the layers below'],
  },
  {
    name: 'null-means-nothing',
    find: 'const old = result.get(name);\n    result.set',
    replace: 'const old = result.get(name);\n    if (value !== null) result.set',
    fails: ['Layers > null stays in the result, for the layers below'],
  },
  {
    name: 'everything-false-means-nothing',
    find: 'const old = result.get(name);\n    result.set',
    replace: 'const old = result.get(name);\n    if (value || value === null) result.set',
    fails: ['Layers > 0, false and empty texts are values like any other'],
  },
  {
    name: 'keeps-null',
    find: 'return withoutNull(Object.fromEntries(result));',
    replace: 'return Object.fromEntries(result);',
    fails: ['Charts > null removes a value of the chart, also inside'],
  },
  {
    name: 'defaults-over-values',
    find: 'layValues(chart.values, values)',
    replace: 'layValues(values, chart.values)',
    fails: ["Charts > the user's values lie over those of the chart"],
  },
  {
    name: 'forgets-the-subcharts',
    find: 'for (const subchart of chart.subcharts)',
    replace: 'for (const subchart of [] as Chart[])',
    fails: ['Charts > a subchart finds its own values and those that its parent has for it'],
  },
  {
    name: 'only-the-user-speaks-to-subcharts',
    find: 'const section = result.get(subchart.name);',
    replace: 'const section = new Map(Object.entries(values)).get(subchart.name);',
    fails: ['Charts > a subchart finds its own values and those that its parent has for it'],
  },
  {
    name: 'no-global',
    find: 'layValues(isObject(section) ? section : {}, { global })',
    replace: 'isObject(section) ? section : {}',
    fails: ['Charts > all charts see the global values of their parents'],
  },
  {
    name: 'the-global-of-the-subchart-wins',
    find: 'layValues(isObject(section) ? section : {}, { global })',
    replace: 'layValues({ global }, isObject(section) ? section : {})',
    fails: ['Charts > the global values of a parent win, and the others of the subchart stay'],
  },
  {
    name: 'replaces-the-whole-global',
    find: 'layValues(isObject(section) ? section : {}, { global })',
    replace: '{ ...(isObject(section) ? section : {}), global }',
    fails: ['Charts > the global values of a parent win, and the others of the subchart stay'],
  },
  {
    name: 'only-the-users-global',
    find: "const global = result.get('global') ?? {};",
    replace: 'const global = values.global ?? {};',
    fails: ['Charts > all charts see the global values of their parents'],
  },
  {
    name: 'a-subchart-sees-everything',
    find: 'layValues(isObject(section) ? section : {}, { global })',
    replace: 'layValues({ ...values, ...(isObject(section) ? section : {}) }, { global })',
    fails: [
      'Charts > a subchart does not see the other values of its parent, nor those of its neighbour',
    ],
  },
  {
    name: 'compares-the-version',
    find: 'groupOf(a) === groupOf(b)',
    replace: 'a.apiVersion === b.apiVersion',
    fails: ['Upgrades > the group tells objects apart, but not the version'],
  },
  {
    name: 'forgets-the-group',
    find: 'groupOf(a) === groupOf(b) &&\n    ',
    replace: '',
    fails: ['Upgrades > the group tells objects apart, but not the version'],
  },
  {
    name: 'forgets-the-namespace',
    find: 'a.metadata.namespace === b.metadata.namespace &&\n    ',
    replace: '',
    fails: ['Upgrades > the kind, the name and the namespace tell objects apart'],
  },
  {
    name: 'forgets-the-kind',
    find: 'a.kind === b.kind &&\n    ',
    replace: '',
    fails: ['Upgrades > the kind, the name and the namespace tell objects apart'],
  },
  {
    name: 'skips-what-looks-equal',
    find: 'return from ? [{ from, to }] : [];',
    replace: 'return from && JSON.stringify(from) !== JSON.stringify(to) ? [{ from, to }] : [];',
    fails: ['Upgrades > an object that looks equal is looked at all the same'],
  },
  {
    name: 'deletes-what-must-be-kept',
    find: '!find(wanted, from) && !isKept(from)',
    replace: '!find(wanted, from)',
    fails: ['Upgrades > an object that must be kept is not deleted'],
  },
  {
    name: 'keeps-whatever-has-the-annotation',
    find: "?.['helm.sh/resource-policy'] === 'keep'",
    replace: "?.['helm.sh/resource-policy'] !== undefined",
    fails: ['Upgrades > an object that must be kept is not deleted'],
  },
  {
    name: 'deletes-and-creates-again',
    find: 'deleted: installed.filter((from) => !find(wanted, from)',
    replace: 'deleted: installed.filter((from) => from',
    fails: ['Upgrades > new objects are created, old ones deleted, and the others changed'],
  },
  {
    name: 'merges-one-level-of-global',
    find: 'layValues(isObject(section) ? section : {}, { global })',
    replace:
      '{ ...(section as JsonObject), global: { ...((section as JsonObject)?.global as JsonObject), ...(global as JsonObject) } }',
    fails: ['Charts > tables in the global values are merged, too'],
  },
  {
    name: 'joins-namespace-and-name',
    find: 'a.metadata.namespace === b.metadata.namespace &&\n    a.metadata.name === b.metadata.name',
    replace:
      '[a.metadata.namespace, a.metadata.name].join("") ===\n    [b.metadata.namespace, b.metadata.name].join("")',
    fails: ['Upgrades > the kind, the name and the namespace tell objects apart'],
  },
  {
    name: 'compares-the-start-of-the-group',
    find: 'groupOf(a) === groupOf(b)',
    replace: "groupOf(a).split('.')[0] === groupOf(b).split('.')[0]",
    fails: ['Upgrades > the group tells objects apart, but not the version'],
  },
  {
    name: 'creates-nothing-that-must-be-kept',
    find: '!find(installed, to))',
    replace: '!find(installed, to) && !isKept(to))',
    fails: ['Upgrades > an object that must be kept is not deleted'],
  },
  {
    name: 'empties-the-old-list',
    find: 'deleted: installed.filter(',
    replace: 'deleted: (installed as ReleaseObject[]).splice(0).filter(',
    fails: ['Upgrades > both lists are unchanged afterwards'],
  },
  {
    name: 'keeps-numbers-in-32-bits',
    find: 'Number(text) : text',
    replace: 'Number(text) | 0 : text',
    fails: ['Settings > whole numbers are numbers'],
  },
  {
    name: 'merges-two-levels',
    find: '? layValues(old, value) : value',
    replace:
      '? { ...old, ...Object.fromEntries(Object.entries(value).map(([key, each]) => [key, isObject(each) && isObject(old[key]) ? { ...(old[key] as object), ...each } : each])) } : value',
    fails: ['Layers > tables are merged, however deep they are'],
  },
  {
    name: 'joins-namespace-and-name-with-a-dash',
    find: '    a.metadata.namespace === b.metadata.namespace &&\n    a.metadata.name === b.metadata.name\n',
    replace:
      '    `${a.metadata.namespace}-${a.metadata.name}` === `${b.metadata.namespace}-${b.metadata.name}`\n',
    fails: ['Upgrades > the kind, the name and the namespace tell objects apart'],
  },
  {
    name: 'looks-at-ten-objects',
    find: '    objects.find((each) => isSame(each, object));',
    replace: '    objects.slice(0, 10).find((each) => isSame(each, object));',
    fails: ['Upgrades > a release can have many objects'],
  },
  {
    name: 'gives-texts-in-small-letters',
    find: '/^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : text',
    replace: '/^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : word',
    fails: ['Settings > a text stays as it is, also if YAML would read it as another value'],
  },
  {
    name: 'reads-yes-and-no-as-yaml-does',
    find: "['null', null],",
    replace: "['null', null], ['yes', true], ['no', false], ['on', true], ['off', false],",
    fails: ['Settings > a text stays as it is, also if YAML would read it as another value'],
  },
  {
    name: 'takes-a-line-of-digits-for-a-number',
    find: '/^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : text',
    replace: '/^(0|-?[1-9]\\d*)$/m.test(text) ? Number(text) : text',
    fails: ['Settings > a text stays as it is, also if YAML would read it as another value'],
  },
  {
    name: 'reads-a-plus-as-a-sign',
    find: '/^(0|-?[1-9]\\d*)$/.test(text) ? Number(text) : text',
    replace: '/^(0|[-+]?[1-9]\\d*)$/.test(text) ? Number(text) : text',
    fails: ['Settings > a text stays as it is, also if YAML would read it as another value'],
  },
  {
    name: 'takes-a-name-of-digits-for-a-place',
    find: "if (typeof step === 'number') {",
    replace: "if (typeof step === 'number' || /^\\d+$/.test(step)) {",
    fails: ['Settings > a field can have any name'],
  },
  {
    name: 'merges-a-table-that-is-set',
    find: 'if (step === undefined) return value;',
    replace:
      'if (step === undefined) return isObject(place) && isObject(value) ? layValues(place, value) : value;',
    fails: ['Settings > an empty path means the value itself'],
  },
  {
    name: 'a-setting-of-null-deletes-at-once',
    find: '  return Object.fromEntries(table);',
    replace:
      '  if (value === null && !rest.length) table.delete(step);\n  return Object.fromEntries(table);',
    fails: ['Settings > null, 0, false and empty texts are values like any other'],
  },
  {
    name: 'takes-0-in-a-list-for-an-empty-place',
    find: '? [...place] : []',
    replace: '? place.map((e) => e || null) : []',
    fails: ['Settings > null, 0, false and empty texts are values like any other'],
  },
  {
    name: 'merges-lists-by-names',
    find: 'result.set(name, isObject(old) && isObject(value) ? layValues(old, value) : value);',
    replace:
      'if (Array.isArray(value) && Array.isArray(old) && value.length && [...old, ...value].every((e) => e?.name)) { result.set(name, [...old.filter((o) => !value.some((v) => v.name === o.name)), ...value]); continue; }result.set(name, isObject(old) && isObject(value) ? layValues(old, value) : value);',
    fails: ['Layers > a list replaces the whole list'],
  },
  {
    name: 'skips-a-subchart-that-is-not-enabled',
    find: '    const own =',
    replace: '    if (isObject(section) && section.enabled === false) continue;\n    const own =',
    fails: ['Charts > a subchart gets its values, whatever they say'],
  },
  {
    name: 'any-annotation-can-say-keep',
    find: "metadata.annotations?.['helm.sh/resource-policy'] === 'keep'",
    replace: "Object.values(metadata.annotations ?? {}).includes('keep')",
    fails: ['Upgrades > no other annotation and no label keeps an object'],
  },
  {
    name: 'never-deletes-some-kinds',
    find: '&& !isKept(from)',
    replace:
      "&& !isKept(from) && !['PersistentVolumeClaim', 'Namespace', 'CustomResourceDefinition'].includes(from.kind)",
    fails: ['Upgrades > all kinds follow the same rules'],
  },
  {
    name: 'creates-namespaces-first',
    find: 'wanted.filter((to) => !find(installed, to)),',
    replace:
      "wanted.filter((to) => !find(installed, to)).sort((a, b) => +(b.kind === 'Namespace') - +(a.kind === 'Namespace')),",
    fails: ['Upgrades > all kinds follow the same rules'],
  },
  {
    name: 'takes-any-field-for-the-table-of-a-subchart',
    find: 'isObject(section) ? section : {}',
    replace: 'section === undefined ? {} : (section as JsonObject)',
    fails: ['Charts > a subchart begins with {} if its field is no table'],
  },
];
