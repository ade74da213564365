// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are fragments of the reference solution

import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in applying patches. */
export const mutants: Mutant[] = [
  {
    name: 'null-is-a-value',
    find: 'if (value === null) fields.delete(name);\n    else if (isObject(value)) fields.set(name, mergePatch',
    replace: 'if (isObject(value)) fields.set(name, mergePatch',
    fails: ["Merge patch > removes a field that's null in the patch"],
  },
  {
    name: 'everything-false-removes',
    find: 'if (value === null) fields.delete(name);\n    else if (isObject(value)) fields.set(name, mergePatch',
    replace:
      'if (!value) fields.delete(name);\n    else if (isObject(value)) fields.set(name, mergePatch',
    fails: ['Merge patch > treats 0, false and empty strings like any other value'],
  },
  {
    name: 'replaces-objects',
    find: 'else if (isObject(value)) fields.set(name, mergePatch(fields.get(name), value));\n',
    replace: '',
    fails: ['Merge patch > merges objects at any depth'],
  },
  {
    name: 'keeps-null-in-new-objects',
    find: 'else if (isObject(value)) fields.set(name, mergePatch(fields.get(name), value));',
    replace:
      'else if (isObject(value) && fields.has(name))\n      fields.set(name, mergePatch(fields.get(name), value));',
    fails: ['Merge patch > strips null fields from a new object, at any depth'],
  },
  {
    name: 'merges-an-object-into-a-list',
    find: 'new Map(Object.entries(isObject(target) ? target : {}))',
    replace: 'new Map(Object.entries(target ?? {}))',
    fails: ['Merge patch > replaces a string, array or null with an object'],
  },
  {
    name: 'drops-null-from-lists',
    find: 'else fields.set(name, value);',
    replace: 'else fields.set(name, newValue(value));',
    fails: ['Merge patch > replaces the whole array, keeping any null in the new one'],
  },
  {
    name: 'joins-lists',
    find: 'else fields.set(name, value);',
    replace:
      'else if (Array.isArray(value) && Array.isArray(fields.get(name)))\n      fields.set(name, [...(fields.get(name) as unknown[]), ...value]);\n    else fields.set(name, value);',
    fails: ['Merge patch > replaces the whole array, keeping any null in the new one'],
  },
  {
    name: 'forgets-the-target',
    find: 'new Map(Object.entries(isObject(target) ? target : {}))',
    replace: 'new Map<string, unknown>()',
    fails: ['Merge patch > replaces an old value and keeps the other fields'],
  },
  {
    name: 'writes-into-the-target',
    find: 'const fields = new Map(Object.entries(isObject(target) ? target : {}));',
    replace:
      'for (const name of Object.keys(patch))\n    if (patch[name] === null && isObject(target)) delete (target as Record<string, unknown>)[name];\n  const fields = new Map(Object.entries(isObject(target) ? target : {}));',
    fails: ["Merge patch > doesn't modify the target or the patch"],
  },
  {
    name: 'loses-proto',
    find: '    else fields.set(name, value);\n  }\n  return Object.fromEntries(fields);',
    replace:
      '    else fields.set(name, value);\n  }\n  const result: Record<string, unknown> = {};\n  for (const [name, value] of fields) result[name] = value;\n  return result;',
    fails: ['Merge patch > allows any field name, even constructor and __proto__'],
  },
  {
    name: 'strategic-null-is-a-value',
    find: '    if (value === null) fields.delete(name);\n    else if (isObject(old)',
    replace: '    if (isObject(old)',
    fails: ['Fields > replaces old values with new ones, and removes null fields'],
  },
  {
    name: 'merges-objects-without-a-schema',
    find: 'strategicMergePatch(old, value, field?.fields)',
    replace: 'strategicMergePatch(old, value)',
    fails: ['Fields > merges each object using its own part of the schema'],
  },
  {
    name: 'uses-one-schema-for-all',
    find: 'strategicMergePatch(old, value, field?.fields)',
    replace: 'strategicMergePatch(old, value, schema)',
    fails: ['Fields > merges each object using its own part of the schema'],
  },
  {
    name: 'merges-only-known-objects',
    find: 'else if (isObject(old) && isObject(value))',
    replace: 'else if (field && isObject(old) && isObject(value))',
    fails: ["Fields > merges objects that aren't in the schema"],
  },
  {
    name: 'merges-every-list',
    find: "field?.strategy === 'merge'",
    replace: 'field',
    fails: ["Fields > replaces a list if its strategy is replace or it isn't in the schema"],
  },
  {
    name: 'keeps-plain-values-twice',
    find: '[...new Set([...old, ...value])]',
    replace: '[...old, ...value]',
    fails: ['Fields > merges lists of primitive values without duplicates'],
  },
  {
    name: 'replaces-plain-values',
    find: '[...new Set([...old, ...value])]',
    replace: 'value',
    fails: ['Fields > merges lists of primitive values without duplicates'],
  },
  {
    name: 'keeps-null-in-new-values',
    find: 'else fields.set(name, newValue(value));',
    replace: 'else fields.set(name, value);',
    fails: ['Fields > strips null fields from a new value, at any depth'],
  },
  {
    name: 'compares-places-not-keys',
    find: 'entries.findIndex((each) => each[mergeKey] === entry[mergeKey])',
    replace: 'Math.min(patch.indexOf(entry), entries.length - 1)',
    fails: ['Lists by key > changes one container and keeps the other'],
  },
  {
    name: 'every-key-is-the-name',
    find: 'entries.findIndex((each) => each[mergeKey] === entry[mergeKey])',
    replace: 'entries.findIndex((each) => each.name === entry.name)',
    fails: ["Lists by key > uses each list's own merge key, even if it's a number"],
  },
  {
    name: 'merges-the-last-of-two',
    find: 'entries.findIndex((each) => each[mergeKey] === entry[mergeKey])',
    replace: 'entries.findLastIndex((each) => each[mergeKey] === entry[mergeKey])',
    fails: ['Lists by key > merges into the first of two old entries with the same key'],
  },
  {
    name: 'replaces-the-entry',
    find: 'entries[place] = strategicMergePatch(entries[place]!, entry, schema);',
    replace: 'entries[place] = newValue(entry);',
    fails: ['Lists by key > keeps the fields that a patch entry omits, and removes null ones'],
  },
  {
    name: 'merges-entries-without-a-schema',
    find: 'strategicMergePatch(entries[place]!, entry, schema)',
    replace: 'strategicMergePatch(entries[place]!, entry)',
    fails: ['Lists by key > merges lists inside an entry using their own part of the schema'],
  },
  {
    name: 'merges-entries-simply',
    find: 'strategicMergePatch(entries[place]!, entry, schema)',
    replace: 'mergePatch(entries[place]!, entry)',
    fails: ['Lists by key > merges lists inside an entry using their own part of the schema'],
  },
  {
    name: 'adds-no-entries',
    find: 'if (place < 0) entries.push(newValue(entry));\n    else entries',
    replace: 'if (place >= 0) entries',
    fails: ['Lists by key > adds an entry with a new key, without its null fields'],
  },
  {
    name: 'adds-entries-with-null',
    find: 'entries.push(newValue(entry))',
    replace: 'entries.push(entry)',
    fails: ['Lists by key > adds an entry with a new key, without its null fields'],
  },
  {
    name: 'writes-into-the-old-list',
    find: 'const entries = isReplaced ? [] : old.filter((entry) => !deleted.includes(entry[mergeKey]));',
    replace:
      'const entries =\n    isReplaced || deleted.length > 0\n      ? old.filter((entry) => !isReplaced && !deleted.includes(entry[mergeKey]))\n      : (old as JsonObject[]);',
    fails: ["Lists by key > doesn't modify the old list"],
  },
  {
    name: 'deletes-nothing',
    find: 'old.filter((entry) => !deleted.includes(entry[mergeKey]))',
    replace: '[...old]',
    fails: ['Deleting entries > removes one container with $patch: delete and keeps the other'],
  },
  {
    name: 'keeps-only-what-the-patch-names',
    find: 'old.filter((entry) => !deleted.includes(entry[mergeKey]))',
    replace:
      'old.filter((entry) =>\n        patch.some((each) => each.$patch === undefined && each[mergeKey] === entry[mergeKey]),\n      )',
    fails: ['Lists by key > changes one container and keeps the other'],
  },
  {
    name: 'deletes-after-merging',
    find: '  return entries;',
    replace: '  return entries.filter((entry) => !deleted.includes(entry[mergeKey]));',
    fails: [
      "Deleting entries > keeps nothing from the old entry when it's deleted and added again",
    ],
  },
  {
    name: 'adds-what-it-deletes',
    find: 'patch.filter(({ $patch }) => $patch === undefined)',
    replace: "patch.filter(({ $patch }) => $patch !== 'replace')",
    fails: ['Deleting entries > removes one container with $patch: delete and keeps the other'],
  },
  {
    name: 'replaces-only-if-it-comes-first',
    find: "patch.some(({ $patch }) => $patch === 'replace')",
    replace: "patch[0]?.$patch === 'replace'",
    fails: ['Deleting entries > replaces the whole list, wherever $patch: replace appears'],
  },
  {
    name: 'drops-the-old-null',
    find: '    else fields.set(name, newValue(value));\n  }\n  return Object.fromEntries(fields);',
    replace:
      '    else fields.set(name, newValue(value));\n  }\n  return Object.fromEntries([...fields].filter(([, value]) => value !== null));',
    fails: ['Fields > keeps a null that was already in the object'],
  },
  {
    name: 'keeps-old-values-twice',
    find: '[...new Set([...old, ...value])]',
    replace: '[...old, ...new Set(value.filter((each) => !old.includes(each)))]',
    fails: ['Fields > merges lists of primitive values without duplicates'],
  },
  {
    name: 'a-plain-object-finds-the-entries',
    find: 'const place = entries.findIndex((each) => each[mergeKey] === entry[mergeKey]);',
    replace:
      'const places: Record<string, number> = {};\n    for (const [at, each] of entries.entries()) places[String(each[mergeKey])] ??= at;\n    const place = places[String(entry[mergeKey])] ?? -1;',
    fails: ['Lists by key > allows any string as a key, even constructor and __proto__'],
  },
  {
    name: 'deletes-by-name',
    find: '.map((entry) => entry[mergeKey]);',
    replace: '.map((entry) => entry.name);',
    fails: ["Deleting entries > deletes by the list's merge key, even if it's a number"],
  },
  {
    name: 'replaces-by-what-it-deletes',
    find: '  const entries = isReplaced ?',
    replace:
      "  if (isReplaced)\n    return patch.filter(({ $patch }) => $patch !== 'replace').map((entry) => newValue(entry));\n  const entries = isReplaced ?",
    fails: ['Deleting entries > handles $patch: replace and $patch: delete in the same patch'],
  },
  {
    name: 'an-empty-object-is-no-news',
    find: 'else if (isObject(value)) fields.set(name, mergePatch(fields.get(name), value));',
    replace:
      'else if (isObject(value)) { if (Object.keys(value).length > 0) fields.set(name, mergePatch(fields.get(name), value)); }',
    fails: ["Merge patch > changes no fields for an empty object, but adds it if it's new"],
  },
  {
    name: 'an-empty-list-empties-a-merged-list',
    find: "field?.strategy === 'merge')",
    replace: "field?.strategy === 'merge' && value.length > 0)",
    fails: ['Fields > removes nothing from a merged list when the patch has an empty one'],
  },
  {
    name: 'finds-entries-by-the-beginning-of-their-key',
    find: 'each[mergeKey] === entry[mergeKey]',
    replace: '`${each[mergeKey]}`.startsWith(`${entry[mergeKey]}`)',
    fails: ['Lists by key > treats an entry with a similar key as a different entry'],
  },
  {
    name: 'deletes-one-entry-at-most',
    find: '.map((entry) => entry[mergeKey]);',
    replace: '.map((entry) => entry[mergeKey]).slice(0, 1);',
    fails: ['Deleting entries > deletes several entries and keeps those with similar keys'],
  },
  {
    name: 'takes-the-schema-of-the-object-for-unknown-fields',
    find: 'strategicMergePatch(old, value, field?.fields)',
    replace: 'strategicMergePatch(old, value, field?.fields ?? schema)',
    fails: ["Fields > merges objects that aren't in the schema"],
  },
  {
    name: 'takes-the-schema-of-the-object-for-unknown-entries',
    find: 'mergeEntries(old, value, field.mergeKey, field.fields)',
    replace: 'mergeEntries(old, value, field.mergeKey, field.fields ?? schema)',
    fails: ["Lists by key > doesn't merge lists inside an entry that isn't in the schema"],
  },
  {
    name: 'an-empty-list-changes-nothing',
    find: `    if (value === null) fields.delete(name);
    else if (isObject(old)`,
    replace: `    if (value === null) fields.delete(name);
    else if (Array.isArray(value) && value.length === 0) continue;
    else if (isObject(old)`,
    fails: ['Fields > adds an empty list or object like any other value'],
  },
  {
    name: 'takes-null-only-from-the-top-of-an-entry',
    find: 'entries.push(newValue(entry));',
    replace:
      'entries.push(Object.fromEntries(Object.entries(entry).filter(([, each]) => each !== null)));',
    fails: ['Lists by key > strips nested null fields from a new entry'],
  },
];
