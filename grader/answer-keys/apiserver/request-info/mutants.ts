// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are fragments of the reference solution

import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in parsing requests and looking up resources in the discovery table. */
export const mutants: Mutant[] = [
  {
    name: 'a-namespace-is-no-object',
    find: 'names.length > 2 && !namespaceSubresources.includes(names[2]!)',
    replace: 'names.length > 1',
    fails: ['Names > treats a namespace as an object too'],
  },
  {
    name: 'status-is-a-resource-of-the-namespace',
    find: 'names.length > 2 && !namespaceSubresources.includes(names[2]!)',
    replace: 'names.length > 2',
    fails: ['Names > treats status and finalize as subresources of the namespace'],
  },
  {
    name: 'forgets-finalize',
    find: "['status', 'finalize']",
    replace: "['status']",
    fails: ['Names > treats status and finalize as subresources of the namespace'],
  },
  {
    name: 'looks-for-status-anywhere',
    find: '!namespaceSubresources.includes(names[2]!)',
    replace: '!names.some((each) => namespaceSubresources.includes(each))',
    fails: [
      'Names > matches special words only in full and in position, since objects can have any name',
    ],
  },
  {
    name: 'looks-for-namespaces-anywhere',
    find: "names[0] === 'namespaces'",
    replace: "names.includes('namespaces')",
    fails: [
      'Names > matches special words only in full and in position, since objects can have any name',
    ],
  },
  {
    name: 'a-namespace-is-in-no-namespace',
    find: 'const namespace = isBelow ?',
    replace: 'const namespace = isBelow && names.length > 2 ?',
    fails: ['Names > treats a namespace as an object too'],
  },
  {
    name: 'the-rest-is-the-subresource',
    find: "const [resource = '', name = '', subresource = ''] = isInside ? names.slice(2) : names;",
    replace: `const [resource = '', name = '', ...rest] = isInside ? names.slice(2) : names;
  const subresource = rest.join('/');`,
    fails: ['Names > ignores names after the subresource'],
  },
  {
    name: 'takes-names-out-of-the-list',
    find: 'isInside ? names.slice(2) : names;',
    replace: 'isInside ? (names as string[]).splice(2) : names;',
    fails: ["Names > doesn't modify the array of names"],
  },
  {
    name: 'head-is-no-get',
    find: "method === 'GET' || method === 'HEAD'",
    replace: "method === 'GET'",
    fails: ['Verbs > treats HEAD like GET'],
  },
  {
    name: 'watch-0-is-a-watch',
    find: "watch === null || ['false', '0'].includes(watch.toLowerCase())",
    replace: '!watch',
    fails: ['Verbs > treats watch=false and watch=0 as off'],
  },
  {
    name: 'only-true-is-a-watch',
    find: "watch === null || ['false', '0'].includes(watch.toLowerCase())",
    replace: "watch !== 'true'",
    fails: ['Verbs > turns a list into a watch if watch is set'],
  },
  {
    name: 'an-empty-watch-is-a-list',
    find: 'watch === null ||',
    replace: '!watch ||',
    fails: ['Verbs > treats any other value of watch= as on, even an empty one'],
  },
  {
    name: 'watches-what-has-a-name',
    find: "if (name !== '') return 'get';",
    replace: "if (name !== '' && watch === null) return 'get';",
    fails: ['Verbs > ignores watch for anything but a list'],
  },
  {
    name: 'deletes-one-where-all-are-meant',
    find: "if (method === 'DELETE' && name === '') return 'deletecollection';",
    replace: '',
    fails: ["Verbs > maps GET to list and DELETE to deletecollection if there's no name"],
  },
  {
    name: 'deletes-all-where-one-is-meant',
    find: "method === 'DELETE' && name === ''",
    replace: "method === 'DELETE'",
    fails: ['Verbs > maps each method to its verb'],
  },
  {
    name: 'other-methods-are-a-get',
    find: "changes.get(method) ?? ''",
    replace: "changes.get(method) ?? 'get'",
    fails: ['Verbs > returns no verb for other methods'],
  },
  {
    name: 'every-path-has-a-group',
    find: "apiPrefix === 'apis' ?",
    replace: "apiPrefix !== '' ?",
    fails: ['Requests > parses a request for a resource in the core group'],
  },
  {
    name: 'a-version-is-a-resource',
    find: 'names.length === 0)',
    replace: 'rest.length === 0)',
    fails: ['Requests > treats a path with no names as a non-resource request'],
  },
  {
    name: 'any-path-can-have-resources',
    find: "!['api', 'apis'].includes(apiPrefix) || names.length === 0",
    replace: 'names.length === 0',
    fails: ['Requests > finds resources only under /api and /apis'],
  },
  {
    name: 'compares-the-beginning-of-the-path',
    find: "!['api', 'apis'].includes(apiPrefix)",
    replace: "!apiPrefix.startsWith('api')",
    fails: ['Requests > finds resources only under /api and /apis'],
  },
  {
    name: 'every-path-has-a-verb-of-resources',
    find: 'verb: method.toLowerCase()',
    replace: "verb: findVerb(method, '', null)",
    fails: ['Requests > uses the lowercase method as the verb for other paths'],
  },
  {
    name: 'the-query-is-part-of-the-path',
    find: 'isResourceRequest: true, path,',
    replace: 'isResourceRequest: true, path: url,',
    fails: ['Requests > excludes the query from the path'],
  },
  {
    name: 'knows-no-watch-in-the-path',
    find: "if (names[0] === 'watch')",
    replace: "if (names[0] === 'watch' && names.length === 0)",
    fails: ['Requests > recognizes watch as the first name in the path'],
  },
  {
    name: 'looks-for-watch-anywhere',
    find: "if (names[0] === 'watch')",
    replace: "if (names.includes('watch'))",
    fails: ['Requests > treats watch anywhere else as an ordinary name'],
  },
  {
    name: 'does-not-look-at-the-field-selector',
    find: "isListOrWatch ? selectedName(query.get('fieldSelector')) : found.name",
    replace: 'found.name',
    fails: ['Requests > takes the name from a field selector without changing the verb'],
  },
  {
    name: 'a-selected-name-is-a-get',
    find: "const verb = findVerb(method, found.name, query.get('watch'));",
    replace:
      "const verb = findVerb(method, found.name || selectedName(query.get('fieldSelector')), query.get('watch'));",
    fails: ['Requests > takes the name from a field selector without changing the verb'],
  },
  {
    name: 'a-selector-counts-for-every-verb',
    find: "isListOrWatch ? selectedName(query.get('fieldSelector')) : found.name",
    replace: "found.name || selectedName(query.get('fieldSelector'))",
    fails: ['Requests > ignores the field selector for other verbs'],
  },
  {
    name: 'a-resource-serves-its-subresources',
    find: "subresource === '' ? resource :",
    replace: "resource !== '' ? resource :",
    fails: ["From a request to a row > finds a subresource's own row"],
  },
  {
    name: 'looks-in-every-group',
    find: `const list = lists.find(({ groupVersion }) => groupVersion === version);
  return list?.resources.find(({ name }) => name === row);`,
    replace:
      'return lists.flatMap(({ resources }) => resources).find(({ name }) => name === row || version === name);',
    fails: ['From a request to a row > distinguishes the same resource in different groups'],
  },
  {
    name: 'any-version-of-the-group-will-do',
    find: 'groupVersion === version',
    replace:
      "groupVersion.split('/').length === version.split('/').length && groupVersion.startsWith(apiGroup)",
    fails: [
      "From a request to a row > returns undefined for a resource that isn't in the group or version",
    ],
  },
  {
    name: 'subresources-are-resources',
    find: "resources.filter((row) => !row.name.includes('/'))",
    replace: 'resources',
    fails: ['From a word to a path > ignores subresource rows'],
  },
  {
    name: 'knows-no-kinds',
    find: 'row.singularName, row.kind.toLowerCase()]',
    replace: 'row.singularName]',
    fails: ['From a word to a path > finds a resource by its kind, ignoring case'],
  },
  {
    name: 'knows-no-singular',
    find: '[row.name, row.singularName, row.kind.toLowerCase()]',
    replace: '[row.name, row.kind]',
    fails: ['From a word to a path > finds a resource by its singular name'],
  },
  {
    name: 'capitals-count',
    find: 'word.toLowerCase()',
    replace: 'word',
    fails: ['From a word to a path > finds a resource by its kind, ignoring case'],
  },
  {
    name: 'short-names-are-as-good-as-full-ones',
    find: '[row.name, row.singularName, row.kind.toLowerCase()].includes(lower)',
    replace:
      '[row.name, row.singularName, row.kind.toLowerCase(), ...(row.shortNames ?? [])].includes(lower)',
    fails: ['From a word to a path > prefers a full name to a short name, even in a later row'],
  },
  {
    name: 'the-beginning-of-a-name-is-enough',
    find: 'row.shortNames?.includes(word)',
    replace: 'row.name.startsWith(word)',
    fails: ['From a word to a path > returns undefined for an unknown word'],
  },
  {
    name: 'everything-is-in-a-namespace',
    find: "row.namespaced && namespace !== ''",
    replace: "namespace !== ''",
    fails: [
      "From a word to a path > omits the namespace if it's empty or the resource is cluster-scoped",
    ],
  },
  {
    name: 'an-empty-namespace-is-written',
    find: "row.namespaced && namespace !== ''",
    replace: 'row.namespaced',
    fails: [
      "From a word to a path > omits the namespace if it's empty or the resource is cluster-scoped",
    ],
  },
  {
    name: 'everything-is-below-api',
    find: "groupVersion.includes('/') ? '/apis' : '/api'",
    replace: "'/api'",
    fails: ['From a word to a path > finds a resource by its kind, ignoring case'],
  },
  {
    name: 'a-group-has-a-dot',
    find: "groupVersion.includes('/')",
    replace: "groupVersion !== 'v1' && !groupVersion.startsWith('v1/')",
    fails: ['From a word to a path > puts any named group under /apis'],
  },
  {
    name: 'compares-the-beginning-of-status',
    find: '!namespaceSubresources.includes(names[2]!)',
    replace: '!namespaceSubresources.some((each) => names[2]!.startsWith(each))',
    fails: [
      'Names > matches special words only in full and in position, since objects can have any name',
    ],
  },
  {
    name: 'compares-the-beginning-of-the-version',
    find: 'groupVersion === version',
    replace: 'groupVersion.startsWith(version)',
    fails: [
      "From a request to a row > returns undefined for a resource that isn't in the group or version",
    ],
  },
  {
    name: 'a-name-needs-a-namespace',
    find: "...(name === '' ?",
    replace: "...(name === '' || namespace === '' ?",
    fails: [
      "From a word to a path > omits the namespace if it's empty or the resource is cluster-scoped",
    ],
  },
  {
    name: 'status-must-be-the-last-name',
    find: '!namespaceSubresources.includes(names[2]!)',
    replace: '!(names.length === 3 && namespaceSubresources.includes(names[2]!))',
    fails: ['Names > ignores names after the subresource'],
  },
  {
    name: 'an-empty-watch-is-missing',
    find: "findVerb(method, found.name, query.get('watch'))",
    replace: "findVerb(method, found.name, query.get('watch') || null)",
    fails: ['Requests > excludes the query from the path'],
  },
  {
    name: 'takes-the-path-apart-again',
    find: "const [apiPrefix = '', ...rest] = parts;",
    replace: "const [apiPrefix = '', ...rest] = parts.length > 0 ? path.slice(1).split('/') : [];",
    fails: ['Requests > uses the decoded, non-empty names from parts'],
  },
  {
    name: 'only-get-can-watch',
    find: "if (names[0] === 'watch')",
    replace: "if (names[0] === 'watch' && method === 'GET')",
    fails: ['Requests > recognizes watch as the first name in the path'],
  },
  {
    name: 'the-old-watch-loses-its-name',
    find: "...readNames(names.slice(1)), verb: 'watch' }",
    replace:
      "...readNames(names.slice(1)), verb: 'watch', name: selectedName(query.get('fieldSelector')) }",
    fails: ['Requests > recognizes watch as the first name in the path'],
  },
  {
    name: 'every-selector-has-a-name',
    find: "selectedName(query.get('fieldSelector'))",
    replace: "(query.get('fieldSelector')?.split('=').at(-1) ?? '')",
    fails: ['Requests > takes no name from a field selector on another field'],
  },
  {
    name: 'what-begins-with-namespace-is-a-namespace',
    find: "names[0] === 'namespaces'",
    replace: "names[0]?.startsWith('namespace') === true",
    fails: [
      'Names > matches special words only in full and in position, since objects can have any name',
    ],
  },
  {
    name: 'keeps-rows-that-the-table-has-lost',
    find: 'return list?.resources.find(({ name }) => name === row);',
    replace: `const known = ((globalThis as { rows?: Map<string, APIResource> }).rows ??= new Map());
  const found = known.get(version + row) ?? list?.resources.find(({ name }) => name === row);
  if (found) known.set(version + row, found);
  return found;`,
    fails: ["From a request to a row > handles a table that's long or that changes"],
  },
  {
    name: 'adds-an-s-to-the-kind',
    find: 'row.kind.toLowerCase()].includes',
    replace: 'row.kind.toLowerCase(), `${row.kind.toLowerCase()}s`].includes',
    fails: ['From a word to a path > matches only whole words that are in the table'],
  },
  {
    name: 'looks-at-all-names-before-all-kinds',
    find: 'rows.find(({ row }) => [',
    replace: 'rows.find(({ row }) => row.name === lower) ?? rows.find(({ row }) => [',
    fails: ['From a word to a path > uses the first matching row, whichever field matches'],
  },
  {
    name: 'finds-namespaces-after-the-resource',
    find: 'const isInside = isBelow && names.length > 2 && !namespaceSubresources.includes(names[2]!);',
    replace:
      "const isInside = names.includes('namespaces') && names.length > 2 && !namespaceSubresources.includes(names[2]!);",
    fails: ['Names > follows rules 1 to 3 for every ordering of the special words'],
  },
  {
    name: 'decodes-the-selector-again',
    find: "selectedName(query.get('fieldSelector'))",
    replace: "selectedName(decodeURIComponent(query.get('fieldSelector') ?? ''))",
    fails: ['Requests > takes no name from a field selector on another field'],
  },
  {
    name: 'an-object-is-in-the-namespace-default',
    find: "row.namespaced && namespace !== '' ? ['namespaces', namespace] : []",
    replace: "row.namespaced && (namespace || name) ? ['namespaces', namespace || 'default'] : []",
    fails: [
      "From a word to a path > omits the namespace if it's empty or the resource is cluster-scoped",
    ],
  },
  {
    name: 'every-version-begins-with-v',
    find: '|| names.length === 0)',
    replace: "|| names.length === 0 || !apiVersion.startsWith('v'))",
    fails: ['Requests > allows any group name and any version'],
  },
];
