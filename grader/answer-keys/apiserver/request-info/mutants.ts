// biome-ignore-all lint/suspicious/noTemplateCurlyInString: parts of the reference

import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make when they read requests, and when they look things up in the table. */
export const mutants: Mutant[] = [
  {
    name: 'a-namespace-is-no-object',
    find: 'names.length > 2 && !namespaceSubresources.includes(names[2]!)',
    replace: 'names.length > 1',
    fails: ['Names > a namespace is an object, too'],
  },
  {
    name: 'status-is-a-resource-of-the-namespace',
    find: 'names.length > 2 && !namespaceSubresources.includes(names[2]!)',
    replace: 'names.length > 2',
    fails: ['Names > status and finalize belong to the namespace itself'],
  },
  {
    name: 'forgets-finalize',
    find: "['status', 'finalize']",
    replace: "['status']",
    fails: ['Names > status and finalize belong to the namespace itself'],
  },
  {
    name: 'looks-for-status-anywhere',
    find: '!namespaceSubresources.includes(names[2]!)',
    replace: '!names.some((each) => namespaceSubresources.includes(each))',
    fails: ['Names > only whole words at their place count, because objects can have any name'],
  },
  {
    name: 'looks-for-namespaces-anywhere',
    find: "names[0] === 'namespaces'",
    replace: "names.includes('namespaces')",
    fails: ['Names > only whole words at their place count, because objects can have any name'],
  },
  {
    name: 'a-namespace-is-in-no-namespace',
    find: 'const namespace = isBelow ?',
    replace: 'const namespace = isBelow && names.length > 2 ?',
    fails: ['Names > a namespace is an object, too'],
  },
  {
    name: 'the-rest-is-the-subresource',
    find: "const [resource = '', name = '', subresource = ''] = isInside ? names.slice(2) : names;",
    replace: `const [resource = '', name = '', ...rest] = isInside ? names.slice(2) : names;
  const subresource = rest.join('/');`,
    fails: ['Names > names after the subresource do not count'],
  },
  {
    name: 'takes-names-out-of-the-list',
    find: 'isInside ? names.slice(2) : names;',
    replace: 'isInside ? (names as string[]).splice(2) : names;',
    fails: ['Names > the list of names is not changed'],
  },
  {
    name: 'head-is-no-get',
    find: "method === 'GET' || method === 'HEAD'",
    replace: "method === 'GET'",
    fails: ['Verbs > HEAD means the same as GET'],
  },
  {
    name: 'watch-0-is-a-watch',
    find: "watch === null || ['false', '0'].includes(watch.toLowerCase())",
    replace: '!watch',
    fails: ['Verbs > watch=false and watch=0 mean no'],
  },
  {
    name: 'only-true-is-a-watch',
    find: "watch === null || ['false', '0'].includes(watch.toLowerCase())",
    replace: "watch !== 'true'",
    fails: ['Verbs > watch makes a watch of a list'],
  },
  {
    name: 'an-empty-watch-is-a-list',
    find: 'watch === null ||',
    replace: '!watch ||',
    fails: ['Verbs > every other text behind watch= means yes, also an empty one'],
  },
  {
    name: 'watches-what-has-a-name',
    find: "if (name !== '') return 'get';",
    replace: "if (name !== '' && watch === null) return 'get';",
    fails: ['Verbs > watch changes only a list'],
  },
  {
    name: 'deletes-one-where-all-are-meant',
    find: "if (method === 'DELETE' && name === '') return 'deletecollection';",
    replace: '',
    fails: ['Verbs > without a name, GET is a list and DELETE is a deletecollection'],
  },
  {
    name: 'deletes-all-where-one-is-meant',
    find: "method === 'DELETE' && name === ''",
    replace: "method === 'DELETE'",
    fails: ['Verbs > the method gives the verb'],
  },
  {
    name: 'other-methods-are-a-get',
    find: "changes.get(method) ?? ''",
    replace: "changes.get(method) ?? 'get'",
    fails: ['Verbs > other methods have no verb'],
  },
  {
    name: 'every-path-has-a-group',
    find: "apiPrefix === 'apis' ?",
    replace: "apiPrefix !== '' ?",
    fails: ['Requests > a resource of the core group'],
  },
  {
    name: 'a-version-is-a-resource',
    find: 'names.length === 0)',
    replace: 'rest.length === 0)',
    fails: ['Requests > a path that ends before the first name is about no resource'],
  },
  {
    name: 'any-path-can-have-resources',
    find: "!['api', 'apis'].includes(apiPrefix) || names.length === 0",
    replace: 'names.length === 0',
    fails: ['Requests > only /api and /apis have resources'],
  },
  {
    name: 'compares-the-beginning-of-the-path',
    find: "!['api', 'apis'].includes(apiPrefix)",
    replace: "!apiPrefix.startsWith('api')",
    fails: ['Requests > only /api and /apis have resources'],
  },
  {
    name: 'every-path-has-a-verb-of-resources',
    find: 'verb: method.toLowerCase()',
    replace: "verb: findVerb(method, '', null)",
    fails: ['Requests > other paths keep their method, in lower case'],
  },
  {
    name: 'the-query-is-part-of-the-path',
    find: 'isResourceRequest: true, path,',
    replace: 'isResourceRequest: true, path: url,',
    fails: ['Requests > the query is no part of the path'],
  },
  {
    name: 'knows-no-watch-in-the-path',
    find: "if (names[0] === 'watch')",
    replace: "if (names[0] === 'watch' && names.length === 0)",
    fails: ['Requests > watch can be the first name in the path'],
  },
  {
    name: 'looks-for-watch-anywhere',
    find: "if (names[0] === 'watch')",
    replace: "if (names.includes('watch'))",
    fails: ['Requests > watch at another place is a name like others'],
  },
  {
    name: 'does-not-look-at-the-field-selector',
    find: "isSearch ? selectedName(query.get('fieldSelector')) : found.name",
    replace: 'found.name',
    fails: ['Requests > a field selector for one name gives the name, and the verb stays'],
  },
  {
    name: 'a-selected-name-is-a-get',
    find: "const verb = findVerb(method, found.name, query.get('watch'));",
    replace:
      "const verb = findVerb(method, found.name || selectedName(query.get('fieldSelector')), query.get('watch'));",
    fails: ['Requests > a field selector for one name gives the name, and the verb stays'],
  },
  {
    name: 'a-selector-counts-for-every-verb',
    find: "isSearch ? selectedName(query.get('fieldSelector')) : found.name",
    replace: "found.name || selectedName(query.get('fieldSelector'))",
    fails: ['Requests > a field selector does not count for other verbs'],
  },
  {
    name: 'a-resource-serves-its-subresources',
    find: "subresource === '' ? resource :",
    replace: "resource !== '' ? resource :",
    fails: ['From a request to a row > a subresource has a row of its own'],
  },
  {
    name: 'looks-in-every-group',
    find: `const list = lists.find(({ groupVersion }) => groupVersion === version);
  return list?.resources.find(({ name }) => name === row);`,
    replace:
      'return lists.flatMap(({ resources }) => resources).find(({ name }) => name === row || version === name);',
    fails: ['From a request to a row > the same resource can be in several groups'],
  },
  {
    name: 'any-version-of-the-group-will-do',
    find: 'groupVersion === version',
    replace:
      "groupVersion.split('/').length === version.split('/').length && groupVersion.startsWith(apiGroup)",
    fails: [
      'From a request to a row > nothing for a resource that the group or the version does not have',
    ],
  },
  {
    name: 'subresources-are-resources',
    find: "resources.filter((row) => !row.name.includes('/'))",
    replace: 'resources',
    fails: ['From a word to a path > rows for subresources do not count'],
  },
  {
    name: 'knows-no-kinds',
    find: 'row.singularName, row.kind.toLowerCase()]',
    replace: 'row.singularName]',
    fails: ['From a word to a path > the kind, and capitals do not matter'],
  },
  {
    name: 'knows-no-singular',
    find: '[row.name, row.singularName, row.kind.toLowerCase()]',
    replace: '[row.name, row.kind]',
    fails: ['From a word to a path > one object, or one thing, in the singular'],
  },
  {
    name: 'capitals-count',
    find: 'word.toLowerCase()',
    replace: 'word',
    fails: ['From a word to a path > the kind, and capitals do not matter'],
  },
  {
    name: 'short-names-are-as-good-as-full-ones',
    find: '[row.name, row.singularName, row.kind.toLowerCase()].includes(inFull)',
    replace:
      '[row.name, row.singularName, row.kind.toLowerCase(), ...(row.shortNames ?? [])].includes(inFull)',
    fails: [
      'From a word to a path > a full name goes before a short name, also if its row comes later',
    ],
  },
  {
    name: 'the-beginning-of-a-name-is-enough',
    find: 'row.shortNames?.includes(word)',
    replace: 'row.name.startsWith(word)',
    fails: ['From a word to a path > nothing for an unknown word'],
  },
  {
    name: 'everything-is-in-a-namespace',
    find: "row.namespaced && namespace !== ''",
    replace: "namespace !== ''",
    fails: ['From a word to a path > no namespace where there is none'],
  },
  {
    name: 'an-empty-namespace-is-written',
    find: "row.namespaced && namespace !== ''",
    replace: 'row.namespaced',
    fails: ['From a word to a path > no namespace where there is none'],
  },
  {
    name: 'everything-is-below-api',
    find: "groupVersion.includes('/') ? '/apis' : '/api'",
    replace: "'/api'",
    fails: ['From a word to a path > the kind, and capitals do not matter'],
  },
  {
    name: 'a-group-has-a-dot',
    find: "groupVersion.includes('/')",
    replace: "groupVersion !== 'v1' && !groupVersion.startsWith('v1/')",
    fails: ['From a word to a path > a group belongs below /apis, whatever its name is'],
  },
  {
    name: 'compares-the-beginning-of-status',
    find: '!namespaceSubresources.includes(names[2]!)',
    replace: '!namespaceSubresources.some((each) => names[2]!.startsWith(each))',
    fails: ['Names > only whole words at their place count, because objects can have any name'],
  },
  {
    name: 'compares-the-beginning-of-the-version',
    find: 'groupVersion === version',
    replace: 'groupVersion.startsWith(version)',
    fails: [
      'From a request to a row > nothing for a resource that the group or the version does not have',
    ],
  },
  {
    name: 'a-name-needs-a-namespace',
    find: "...(name === '' ?",
    replace: "...(name === '' || namespace === '' ?",
    fails: ['From a word to a path > no namespace where there is none'],
  },
  {
    name: 'status-must-be-the-last-name',
    find: '!namespaceSubresources.includes(names[2]!)',
    replace: '!(names.length === 3 && namespaceSubresources.includes(names[2]!))',
    fails: ['Names > names after the subresource do not count'],
  },
  {
    name: 'an-empty-watch-is-missing',
    find: "findVerb(method, found.name, query.get('watch'))",
    replace: "findVerb(method, found.name, query.get('watch') || null)",
    fails: ['Requests > the query is no part of the path'],
  },
  {
    name: 'takes-the-path-apart-again',
    find: "const [apiPrefix = '', ...rest] = parts;",
    replace: "const [apiPrefix = '', ...rest] = parts.length > 0 ? path.slice(1).split('/') : [];",
    fails: ['Requests > the names are those in parts: decoded, and never empty'],
  },
  {
    name: 'only-get-can-watch',
    find: "if (names[0] === 'watch')",
    replace: "if (names[0] === 'watch' && method === 'GET')",
    fails: ['Requests > watch can be the first name in the path'],
  },
  {
    name: 'the-old-watch-loses-its-name',
    find: "...readNames(names.slice(1)), verb: 'watch' }",
    replace:
      "...readNames(names.slice(1)), verb: 'watch', name: selectedName(query.get('fieldSelector')) }",
    fails: ['Requests > watch can be the first name in the path'],
  },
  {
    name: 'every-selector-has-a-name',
    find: "selectedName(query.get('fieldSelector'))",
    replace: "(query.get('fieldSelector')?.split('=').at(-1) ?? '')",
    fails: ['Requests > a field selector for another field gives no name'],
  },
  {
    name: 'what-begins-with-namespace-is-a-namespace',
    find: "names[0] === 'namespaces'",
    replace: "names[0]?.startsWith('namespace') === true",
    fails: ['Names > only whole words at their place count, because objects can have any name'],
  },
  {
    name: 'keeps-rows-that-the-table-has-lost',
    find: 'return list?.resources.find(({ name }) => name === row);',
    replace: `const known = ((globalThis as { rows?: Map<string, APIResource> }).rows ??= new Map());
  const found = known.get(version + row) ?? list?.resources.find(({ name }) => name === row);
  if (found) known.set(version + row, found);
  return found;`,
    fails: ['From a request to a row > the table can be long, and it can change'],
  },
  {
    name: 'adds-an-s-to-the-kind',
    find: 'row.kind.toLowerCase()].includes',
    replace: 'row.kind.toLowerCase(), `${row.kind.toLowerCase()}s`].includes',
    fails: ['From a word to a path > a word is found whole, and only if the table has it'],
  },
  {
    name: 'looks-at-all-names-before-all-kinds',
    find: 'rows.find(({ row }) => [',
    replace: 'rows.find(({ row }) => row.name === inFull) ?? rows.find(({ row }) => [',
    fails: ['From a word to a path > the first row that fits counts, whatever it fits by'],
  },
  {
    name: 'finds-namespaces-after-the-resource',
    find: 'const isInside = isBelow && names.length > 2 && !namespaceSubresources.includes(names[2]!);',
    replace:
      "const isInside = names.includes('namespaces') && names.length > 2 && !namespaceSubresources.includes(names[2]!);",
    fails: ['Names > every order of such words means what rules 1 to 3 say'],
  },
  {
    name: 'decodes-the-selector-again',
    find: "selectedName(query.get('fieldSelector'))",
    replace: "selectedName(decodeURIComponent(query.get('fieldSelector') ?? ''))",
    fails: ['Requests > a field selector for another field gives no name'],
  },
  {
    name: 'an-object-is-in-the-namespace-default',
    find: "row.namespaced && namespace !== '' ? ['namespaces', namespace] : []",
    replace: "row.namespaced && (namespace || name) ? ['namespaces', namespace || 'default'] : []",
    fails: ['From a word to a path > no namespace where there is none'],
  },
  {
    name: 'every-version-begins-with-v',
    find: '|| names.length === 0)',
    replace: "|| names.length === 0 || !apiVersion.startsWith('v'))",
    fails: ['Requests > a group can have any name, and a version too'],
  },
];
