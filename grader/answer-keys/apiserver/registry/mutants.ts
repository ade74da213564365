import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in storing API objects in etcd. */
export const mutants: Mutant[] = [
  {
    name: 'looks-first-then-writes',
    find: "      compare: [{ key, target: 'mod', result: '=', than: revision }],\n",
    replace:
      "      compare:\n        (this.#options.store.range(key).kvs[0]?.modRevision ?? 0) === revision\n          ? []\n          : [{ key, target: 'mod', result: '=', than: revision }],\n",
    fails: [
      'Create and get > never overwrites an object that another client created first (rule 2)',
    ],
  },
  {
    name: 'writes-without-a-condition',
    find: "compare: [{ key, target: 'mod', result: '=', than: revision }],",
    replace: "compare: revision === 0 ? [{ key, target: 'mod', result: '=', than: 0 }] : [],",
    fails: ['Update > throws 409 if an update with a resourceVersion loses a race (rule 6)'],
  },
  {
    name: 'compares-the-version-of-the-key',
    find: "target: 'mod', result",
    replace: "target: 'version', result",
    fails: ['Update > writes an update once, and returns it from get (rules 5 and 6)'],
  },
  {
    name: 'takes-a-refused-write-for-done',
    find: '    if (!response.succeeded) return undefined;\n',
    replace: '',
    fails: [
      'Create and get > throws 409 for a second create with the same name, and keeps the first object (rules 2 and 3)',
    ],
  },
  {
    name: 'answers-with-what-is-stored-a-moment-later',
    find: 'return decode({ value: encode(object), modRevision: response.revision });',
    replace: `const [kv] = this.#options.store.range(key).kvs;
    return decode(kv ?? { value: encode(object), modRevision: response.revision });`,
    fails: ["Create and get > returns the create's own revision, not the next write's (rule 3)"],
  },
  {
    name: 'finds-names-by-their-beginning',
    find: 'this.#options.store.range(keyPrefix(resource, namespace) + name).kvs',
    replace: `this.#options.store.range(keyPrefix(resource, namespace) + name, {
      rangeEnd: prefixEnd(keyPrefix(resource, namespace) + name),
    }).kvs`,
    fails: ["Create and get > throws 404 for an object that doesn't exist (rule 1)"],
  },
  {
    name: 'answers-with-the-version-before',
    find: 'decode({ value: encode(object), modRevision: response.revision })',
    replace: 'decode({ value: encode(object), modRevision: revision || response.revision })',
    fails: ['Update > writes an update once, and returns it from get (rules 5 and 6)'],
  },
  {
    name: 'keeps-what-nobody-holds-any-more',
    find: 'success: [operationFor(key, object)],',
    replace: "success: [{ op: 'put', key, value: encode(object) }],",
    fails: [
      'Update > deletes the object when an update removes its last finalizer (rules 2 and 6)',
    ],
  },
  {
    name: 'last-write-wins',
    find: 'const isStale = target.resourceVersion && target.resourceVersion !== resourceVersion;',
    replace:
      'const isStale =\n        target.resourceVersion && Number(target.resourceVersion) > Number(resourceVersion);',
    fails: ['Update > throws 409 Conflict for a stale resourceVersion and writes nothing (rule 4)'],
  },
  {
    name: 'compares-versions-only-in-the-first-round',
    find: '    for (;;) {\n      const stored = this.get(target.namespace, target.name);\n      const { uid, resourceVersion } = stored.metadata;\n      const isOther = target.uid && target.uid !== uid;\n      const isStale = target.resourceVersion &&',
    replace:
      '    for (let round = 1; ; round++) {\n      const stored = this.get(target.namespace, target.name);\n      const { uid, resourceVersion } = stored.metadata;\n      const isOther = target.uid && target.uid !== uid;\n      const isStale = round === 1 && target.resourceVersion &&',
    fails: ['Update > throws 409 if an update with a resourceVersion loses a race (rule 6)'],
  },
  {
    name: 'insists-on-a-resource-version',
    find: 'const isStale = target.resourceVersion && ',
    replace: 'const isStale = target.resourceVersion !== undefined && ',
    fails: ['Update > checks no preconditions if an update has no resourceVersion or uid (rule 4)'],
  },
  {
    name: 'insists-on-a-uid',
    find: 'const isOther = target.uid && ',
    replace: 'const isOther = target.uid !== undefined && ',
    fails: ['Update > checks no preconditions if an update has no resourceVersion or uid (rule 4)'],
  },
  {
    name: 'does-not-look-at-the-uid',
    find: 'if (isOther || isStale)',
    replace: 'if (isStale)',
    fails: [
      'Update > throws 409 for a different uid, which means a different object with the same name (rule 4)',
    ],
  },
  {
    name: 'validates-before-it-compares-versions',
    find: '      if (isOther || isStale) throw conflict(this.#strategy.resource, target.name);\n      const wanted = next(stored);\n',
    replace:
      '      const wanted = next(stored);\n      if (isOther || isStale) throw conflict(this.#strategy.resource, target.name);\n',
    fails: ["Update > throws 409 for a stale object even if it's unchanged or invalid (rule 4)"],
  },
  {
    name: 'writes-though-nothing-differs',
    find: '      if (deepEqual(wanted, stored)) return stored;\n',
    replace: '',
    fails: ['Update > skips the write if an update changes nothing (rule 5)'],
  },
  {
    name: 'gives-what-was-sent-if-nothing-differs',
    find: 'if (deepEqual(wanted, stored)) return stored;',
    replace: 'if (deepEqual(wanted, stored)) return wanted as StoredObject;',
    fails: ['Update > skips the write if an update changes nothing (rule 5)'],
  },
  {
    name: 'gives-up-when-somebody-was-faster',
    find: '      // Another client got there first. The next pass rejects a client that specified a version, and retries for any other.\n      if (written) return written;\n',
    replace:
      '      if (!written) throw conflict(this.#strategy.resource, target.name);\n      return written;\n',
    fails: [
      'Update > retries an unconditional update on the new state if it loses a race (rule 6)',
    ],
  },
  {
    name: 'gives-up-after-five-rounds',
    find: '    for (;;) {\n      const stored = this.get(target.namespace, target.name);\n',
    replace:
      '    for (let round = 1; ; round++) {\n      if (round > 5) throw conflict(this.#strategy.resource, target.name);\n      const stored = this.get(target.namespace, target.name);\n',
    fails: ['Update > retries an update as many times as it loses a race (rule 6)'],
  },
  {
    name: 'asks-for-the-version-again-before-it-writes',
    find: 'this.#write(wanted, Number(resourceVersion))',
    replace:
      'this.#write(\n        wanted,\n        Number(this.get(target.namespace, target.name).metadata.resourceVersion),\n      )',
    fails: ["Update > doesn't lose a change made right after the read (rule 6)"],
  },
  {
    name: 'compares-uids-only-in-the-first-round',
    find: '    for (;;) {\n      const stored = this.get(target.namespace, target.name);\n      const { uid, resourceVersion } = stored.metadata;\n      const isOther = target.uid &&',
    replace:
      '    for (let round = 1; ; round++) {\n      const stored = this.get(target.namespace, target.name);\n      const { uid, resourceVersion } = stored.metadata;\n      const isOther = round === 1 && target.uid &&',
    fails: [
      'Update > throws 409 for an update with a uid if the object is recreated during it (rule 6)',
    ],
  },
  {
    name: 'writes-its-old-decision-again',
    find: '    for (;;) {\n      const stored = this.get(target.namespace, target.name);\n',
    replace:
      '    const decide = next;\n    let decided: Unstructured | undefined;\n    next = (stored) => {\n      decided ??= decide(stored);\n      return decided;\n    };\n    for (;;) {\n      const stored = this.get(target.namespace, target.name);\n',
    fails: [
      'Update > retries an unconditional update on the new state if it loses a race (rule 6)',
    ],
  },
  {
    name: 'stores-all-that-comes-with-a-status',
    find: '{ ...stored, status: object.status }',
    replace: '{ ...stored, ...object, metadata: stored.metadata }',
    fails: ['Status > updates the status and nothing else (rule 7)'],
  },
  {
    name: 'adds-the-new-status-to-the-old-one',
    find: '{ ...stored, status: object.status }',
    replace:
      '{ ...stored, status: { ...(stored.status as object), ...(object.status as object) } }',
    fails: ['Status > replaces the old status completely (rule 7)'],
  },
  {
    name: 'changes-what-is-stored-in-place',
    find: '{ ...stored, status: object.status }',
    replace: 'Object.assign(stored, { status: object.status })',
    fails: ['Status > updates the status and nothing else (rule 7)'],
  },
  {
    name: 'changes-what-was-sent',
    find: '{ ...stored, status: object.status }',
    replace: 'Object.assign(object, { ...stored, status: object.status })',
    fails: ["Status > doesn't modify the object that was sent (rule 7)"],
  },
  {
    name: 'stores-any-status',
    find: '      prepareObject(this.#strategy, { ...stored, status: object.status }, stored),\n',
    replace: '      ({ ...stored, status: object.status }),\n',
    fails: ['Status > validates a status update like any other change (rule 7)'],
  },
  {
    name: 'repeats-the-last-change-at-the-start',
    find: 'startRevision: since + 1,',
    replace: 'startRevision: since,',
    fails: ['Watch > reports every change after an old revision (rule 9)'],
  },
  {
    name: 'loses-what-happens-right-after-its-list',
    find: 'startRevision: since + 1,',
    replace: 'startRevision: list ? 0 : since + 1,',
    fails: ['Watch > reports a change made right after the list (rule 10)'],
  },
  {
    name: 'a-watch-from-0-tells-only-what-is-new',
    find: "first: (list?.items ?? []).map((object) => ({ type: 'ADDED', object })),",
    replace: 'first: [],',
    fails: ["Watch > starts with the existing objects if there's no resourceVersion (rule 10)"],
  },
  {
    name: 'begins-with-all-objects',
    find: 'this.list(namespace, options)',
    replace: 'this.list(namespace)',
    fails: ['Watch > never reports an object that never matched (rules 10 and 11)'],
  },
  {
    name: 'begins-with-all-fields',
    find: 'this.list(namespace, options)',
    replace: 'this.list(namespace, { labelSelector: options.labelSelector })',
    fails: ['Watch > never reports an object that never matched (rules 10 and 11)'],
  },
  {
    name: 'watches-all-namespaces',
    find: '    const prefix = keyPrefix(resource, namespace);\n    return new RegistryWatch',
    replace: "    const prefix = keyPrefix(resource, '');\n    return new RegistryWatch",
    fails: ["Watch > doesn't report x-y or x2 to a watch on the namespace x (rule 8)"],
  },
  {
    name: 'bookmarks-without-being-asked',
    find: 'allowWatchBookmarks = false',
    replace: 'allowWatchBookmarks = true',
    fails: ["Watch > sends no bookmarks unless they're requested (rule 8)"],
  },
  {
    name: 'does-not-ask-what-was-before',
    find: '        prevKv: true,\n',
    replace: '',
    fails: ['Watch > reports a create, an update and a delete (rules 9, 11 and 12)'],
  },
  {
    name: 'begins-to-match-is-modified',
    find: "type: didMatch ? 'MODIFIED' : 'ADDED'",
    replace: "type: prevKv ? 'MODIFIED' : 'ADDED'",
    fails: [
      'Watch > reports an update as ADDED or DELETED if it changes whether the selector matches (rule 11)',
    ],
  },
  {
    name: 'ceases-to-match-is-silent',
    find: "return didMatch ? { type: 'DELETED', object: before } : undefined;",
    replace: "return didMatch && !now ? { type: 'DELETED', object: before } : undefined;",
    fails: [
      'Watch > reports an update as ADDED or DELETED if it changes whether the selector matches (rule 11)',
    ],
  },
  {
    name: 'tells-the-new-state-of-what-ceased-to-match',
    find: "{ type: 'DELETED', object: before }",
    replace: "{ type: 'DELETED', object: now ?? before }",
    fails: ['Watch > sends the last matching object with DELETED (rule 12)'],
  },
  {
    name: 'deleted-has-its-old-version',
    find: 'decode({ value: prevKv.value, modRevision })',
    replace: 'decode(prevKv)',
    fails: ['Watch > reports a create, an update and a delete (rules 9, 11 and 12)'],
  },
  {
    name: 'tells-deletions-of-what-was-never-meant',
    find: "return didMatch ? { type: 'DELETED', object: before } : undefined;",
    replace:
      "return before && (didMatch || !now) ? { type: 'DELETED', object: before } : undefined;",
    fails: ['Watch > never reports an object that never matched (rules 10 and 11)'],
  },
  {
    name: 'new-labels-are-no-difference',
    find: 'deepEqual(wanted, stored)',
    replace:
      'deepEqual({ ...wanted, metadata: { ...wanted.metadata, labels: {} } }, { ...stored, metadata: { ...stored.metadata, labels: {} } })',
    fails: ['Update > writes a change to any part of the object (rule 5)'],
  },
  {
    name: 'takes-the-annotations-with-the-status',
    find: '{ ...stored, status: object.status }',
    replace:
      '{ ...stored, metadata: { ...stored.metadata, annotations: object.metadata?.annotations ?? stored.metadata.annotations }, status: object.status }',
    fails: ['Status > updates the status and nothing else (rule 7)'],
  },
  {
    name: 'watches-from-the-last-change-in-the-list',
    find: 'const since = Number(list?.metadata.resourceVersion ?? resourceVersion);',
    replace:
      'const since = Number(list ? list.items.reduce((last, each) => Math.max(last, Number(each.metadata.resourceVersion)), 0) : resourceVersion);',
    fails: ["Watch > starts from the list's revision, not from its newest object's (rule 10)"],
  },
  {
    name: 'revisions-have-32-bits',
    find: 'const since = Number(list?.metadata.resourceVersion ?? resourceVersion);',
    replace: 'const since = Number(list?.metadata.resourceVersion ?? resourceVersion) | 0;',
    fails: ["Watch > handles revisions that don't fit in 32 bits (rules 2 to 4 and 9)"],
  },
  {
    name: 'the-watched-keys-lack-their-last-slash',
    find: 'store.watch(prefix, {',
    replace: 'store.watch(prefix.slice(0, -1), {',
    fails: ["Watch > doesn't report x-y or x2 to a watch on the namespace x (rule 8)"],
  },
  {
    name: 'keeps-all-that-it-ever-wrote',
    find: '    if (!response.succeeded) return undefined;\n',
    replace:
      '    if (!response.succeeded) return undefined;\n    ((this as any).written ??= []).push(object);\n',
    fails: ['Update > keeps no objects in the registry itself (rule 3)'],
  },
  {
    name: 'a-right-version-excuses-a-wrong-uid',
    find: 'target.uid && target.uid',
    replace: '!target.resourceVersion && target.uid && target.uid',
    fails: ["Update > checks a delete's uid and resourceVersion preconditions (rule 4)"],
  },
  {
    name: 'the-first-uid-that-it-read-becomes-a-condition',
    find: 'const wanted = next(stored);',
    replace: 'target = { ...target, uid };\n      const wanted = next(stored);',
    fails: [
      "Update > applies an update without a uid to the new object if it's recreated during it (rule 6)",
    ],
  },
  {
    name: 'compares-only-in-the-first-round',
    find: 'if (deepEqual(wanted, stored)) return stored;',
    replace:
      "if (!('isAgain' in target) && deepEqual(wanted, stored)) return stored;\n      Object.assign(target, { isAgain: true });",
    fails: ['Update > skips the write if another client just made the same change (rules 5 and 6)'],
  },
  {
    name: 'a-status-update-keeps-only-metadata-and-spec',
    find: '{ ...stored, status: object.status }',
    replace:
      '{ apiVersion: stored.apiVersion, kind: stored.kind, metadata: stored.metadata, spec: stored.spec, status: object.status }',
    fails: ['Status > keeps all other fields, even those outside metadata and spec (rule 7)'],
  },
  {
    name: 'encodes-the-name-in-the-key',
    find: 'namespace) + name;',
    replace: 'namespace) + encodeURIComponent(name!);',
    fails: [
      'Create and get > uses the name in the key unchanged, including capitals and colons (rules 1 and 2)',
    ],
  },
  {
    name: 'looks-for-the-name-in-small-letters',
    find: 'namespace) + name).kvs',
    replace: 'namespace) + name.toLowerCase()).kvs',
    fails: [
      'Create and get > uses the name in the key unchanged, including capitals and colons (rules 1 and 2)',
    ],
  },
  {
    name: 'a-failure-of-etcd-is-404',
    find: 'const [kv] = this.#options.store.range(keyPrefix(resource, namespace) + name).kvs;',
    replace:
      'let kv; try { [kv] = this.#options.store.range(keyPrefix(resource, namespace) + name).kvs; } catch {}',
    fails: ["Create and get > doesn't report an etcd failure as 404 (rule 1)"],
  },
  {
    name: 'keeps-the-last-object-of-every-key',
    find: '    return decode(kv);\n',
    replace: '    ((this as any).last ??= new Map()).set(kv.key, kv);\n    return decode(kv);\n',
    fails: ['Update > keeps no objects in the registry itself (rule 3)'],
  },
  {
    name: 'a-watch-begins-with-one-page',
    find: 'this.list(namespace, options);',
    replace: 'this.list(namespace, { ...options, limit: 500 });',
    fails: [
      'Watch > starts with all existing objects, even if they fill more than one page (rule 10)',
    ],
  },
  {
    name: 'asks-only-the-labels-before-the-change',
    find: 'const didMatch = before && matches(before, options);',
    replace:
      'const didMatch = before && matches(before, { labelSelector: options.labelSelector });',
    fails: ['Watch > applies a fieldSelector to the object before the change too (rule 11)'],
  },
  {
    name: 'a-watch-begins-without-what-is-being-deleted',
    find: '(list?.items ?? []).map(',
    replace: '(list?.items ?? []).filter((o) => !o.metadata.deletionTimestamp).map(',
    fails: ["Watch > reports an object that's being deleted like any other (rules 10 and 11)"],
  },
  {
    name: 'never-adds-what-is-being-deleted',
    find: 'const didMatch = before && matches(before, options);',
    replace:
      'const didMatch = before && matches(before, options); if (!didMatch && now?.metadata.deletionTimestamp) return undefined;',
    fails: ["Watch > reports an object that's being deleted like any other (rules 10 and 11)"],
  },
  {
    name: 'version-1-is-like-version-0',
    find: "resourceVersion !== '0'",
    replace: 'Number(resourceVersion) > 1',
    fails: [
      'Watch > reports every change after the version, whichever part changed (rules 9 and 11)',
    ],
  },
  {
    name: 'a-watch-of-one-name-begins-at-this-name',
    find: 'store.watch(prefix, {\n        rangeEnd: prefixEnd(prefix),',
    replace:
      "store.watch(prefix + (options.fieldSelector?.match(/^metadata.name=([^,=]+)$/)?.[1] ?? ''), {\n rangeEnd: prefixEnd(prefix),",
    fails: ['Watch > reports every name, from the first key to the last (rule 8)'],
  },
  {
    name: 'the-watched-keys-end-at-z',
    find: 'rangeEnd: prefixEnd(prefix),',
    replace: "rangeEnd: prefix + 'z',",
    fails: ['Watch > reports every name, from the first key to the last (rule 8)'],
  },
  {
    name: 'no-bookmarks-after-a-list',
    find: 'hasBookmarks: allowWatchBookmarks,',
    replace: 'hasBookmarks: allowWatchBookmarks && Boolean(resumes),',
    fails: ['Watch > sends bookmarks on a watch that started with a list (rules 8 and 10)'],
  },
  {
    name: 'all-watches-have-the-options-of-the-last-one',
    find: 'eventOf: (change) => this.#eventOf(change, options),',
    replace:
      'eventOf: (((this as any).last = options), (change) => this.#eventOf(change, (this as any).last)),',
    fails: ['Watch > reports every name, from the first key to the last (rule 8)'],
  },
  {
    name: 'takes-an-error-of-etcd-for-a-lost-race',
    find: '  #write(object: Unstructured, revision: number): StoredObject | undefined {',
    replace: `  #write(object: Unstructured, revision: number): StoredObject | undefined {
    try {
      return this.#send(object, revision);
    } catch {
      return undefined;
    }
  }

  #send(object: Unstructured, revision: number): StoredObject | undefined {`,
    fails: ["Create and get > doesn't report an etcd failure as AlreadyExists (rule 3)"],
  },
  {
    name: 'the-watched-range-ends-without-the-slash',
    find: 'rangeEnd: prefixEnd(prefix),',
    replace: 'rangeEnd: prefixEnd(prefix.slice(0, -1)),',
    fails: ["Watch > doesn't report x-y or x2 to a watch on the namespace x (rule 8)"],
  },
];
