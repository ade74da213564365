import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make when they keep objects for others. */
export const mutants: Mutant[] = [
  {
    name: 'looks-first-then-writes',
    find: "      compare: [{ key, target: 'mod', result: '=', than: revision }],\n",
    replace:
      "      compare:\n        (this.#options.store.range(key).kvs[0]?.modRevision ?? 0) === revision\n          ? []\n          : [{ key, target: 'mod', result: '=', than: revision }],\n",
    fails: ['Create and get > a create never replaces the object of a faster client (rule 2)'],
  },
  {
    name: 'writes-without-a-condition',
    find: "compare: [{ key, target: 'mod', result: '=', than: revision }],",
    replace: "compare: revision === 0 ? [{ key, target: 'mod', result: '=', than: 0 }] : [],",
    fails: [
      'Update > if another client is faster, an update with a resourceVersion gets 409 (rule 6)',
    ],
  },
  {
    name: 'compares-the-version-of-the-key',
    find: "target: 'mod', result",
    replace: "target: 'version', result",
    fails: ['Update > an update is written once, and get gives it (rules 5 and 6)'],
  },
  {
    name: 'takes-a-refused-write-for-done',
    find: '    if (!answer.succeeded) return undefined;\n',
    replace: '',
    fails: [
      'Create and get > a second create of the same name is 409, and the first object stays (rules 2 and 3)',
    ],
  },
  {
    name: 'answers-with-what-is-stored-a-moment-later',
    find: 'return decode({ value: encode(object), modRevision: answer.revision });',
    replace: `const [kv] = this.#options.store.range(key).kvs;
    return decode(kv ?? { value: encode(object), modRevision: answer.revision });`,
    fails: [
      'Create and get > a create gives its own revision, not that of the next write (rule 3)',
    ],
  },
  {
    name: 'finds-names-by-their-beginning',
    find: 'this.#options.store.range(keyPrefix(resource, namespace) + name).kvs',
    replace: `this.#options.store.range(keyPrefix(resource, namespace) + name, {
      rangeEnd: prefixEnd(keyPrefix(resource, namespace) + name),
    }).kvs`,
    fails: ['Create and get > an object that does not exist is 404 (rule 1)'],
  },
  {
    name: 'answers-with-the-version-before',
    find: 'decode({ value: encode(object), modRevision: answer.revision })',
    replace: 'decode({ value: encode(object), modRevision: revision || answer.revision })',
    fails: ['Update > an update is written once, and get gives it (rules 5 and 6)'],
  },
  {
    name: 'keeps-what-nobody-holds-any-more',
    find: 'success: [operationFor(key, object)],',
    replace: "success: [{ op: 'put', key, value: encode(object) }],",
    fails: [
      'Update > the update that removes the last finalizer removes the object (rules 2 and 6)',
    ],
  },
  {
    name: 'last-write-wins',
    find: 'const isStale = target.resourceVersion && target.resourceVersion !== resourceVersion;',
    replace:
      'const isStale =\n        target.resourceVersion && Number(target.resourceVersion) > Number(resourceVersion);',
    fails: ['Update > a stale resourceVersion is 409 Conflict, and nothing is written (rule 4)'],
  },
  {
    name: 'compares-versions-only-in-the-first-round',
    find: '    for (;;) {\n      const stored = this.get(target.namespace, target.name);\n      const { uid, resourceVersion } = stored.metadata;\n      const isOther = target.uid && target.uid !== uid;\n      const isStale = target.resourceVersion &&',
    replace:
      '    for (let round = 1; ; round++) {\n      const stored = this.get(target.namespace, target.name);\n      const { uid, resourceVersion } = stored.metadata;\n      const isOther = target.uid && target.uid !== uid;\n      const isStale = round === 1 && target.resourceVersion &&',
    fails: [
      'Update > if another client is faster, an update with a resourceVersion gets 409 (rule 6)',
    ],
  },
  {
    name: 'insists-on-a-resource-version',
    find: 'const isStale = target.resourceVersion && ',
    replace: 'const isStale = target.resourceVersion !== undefined && ',
    fails: [
      'Update > an update without a resourceVersion and a uid has no such condition (rule 4)',
    ],
  },
  {
    name: 'insists-on-a-uid',
    find: 'const isOther = target.uid && ',
    replace: 'const isOther = target.uid !== undefined && ',
    fails: [
      'Update > an update without a resourceVersion and a uid has no such condition (rule 4)',
    ],
  },
  {
    name: 'does-not-look-at-the-uid',
    find: 'if (isOther || isStale)',
    replace: 'if (isStale)',
    fails: ['Update > another uid is 409, because it is another object of the same name (rule 4)'],
  },
  {
    name: 'validates-before-it-compares-versions',
    find: '      if (isOther || isStale) throw conflict(this.#strategy.resource, target.name);\n      const wanted = next(stored);\n',
    replace:
      '      const wanted = next(stored);\n      if (isOther || isStale) throw conflict(this.#strategy.resource, target.name);\n',
    fails: ['Update > a stale object is 409 even if it changes nothing, or is invalid (rule 4)'],
  },
  {
    name: 'writes-though-nothing-differs',
    find: '      if (deepEqual(wanted, stored)) return stored;\n',
    replace: '',
    fails: ['Update > an update that changes nothing is not written (rule 5)'],
  },
  {
    name: 'gives-what-was-sent-if-nothing-differs',
    find: 'if (deepEqual(wanted, stored)) return stored;',
    replace: 'if (deepEqual(wanted, stored)) return wanted as StoredObject;',
    fails: ['Update > an update that changes nothing is not written (rule 5)'],
  },
  {
    name: 'gives-up-when-somebody-was-faster',
    find: '      // Another client was faster. The next round refuses a client that named a version, and decides anew for all others.\n      if (written) return written;\n',
    replace:
      '      if (!written) throw conflict(this.#strategy.resource, target.name);\n      return written;\n',
    fails: [
      'Update > if another client is faster, any other update is made again from the new state (rule 6)',
    ],
  },
  {
    name: 'gives-up-after-five-rounds',
    find: '    for (;;) {\n      const stored = this.get(target.namespace, target.name);\n',
    replace:
      '    for (let round = 1; ; round++) {\n      if (round > 5) throw conflict(this.#strategy.resource, target.name);\n      const stored = this.get(target.namespace, target.name);\n',
    fails: ['Update > an update begins again as often as another client is faster (rule 6)'],
  },
  {
    name: 'asks-for-the-version-again-before-it-writes',
    find: 'this.#write(wanted, Number(resourceVersion))',
    replace:
      'this.#write(\n        wanted,\n        Number(this.get(target.namespace, target.name).metadata.resourceVersion),\n      )',
    fails: ['Update > a change right after the reading is not lost (rule 6)'],
  },
  {
    name: 'compares-uids-only-in-the-first-round',
    find: '    for (;;) {\n      const stored = this.get(target.namespace, target.name);\n      const { uid, resourceVersion } = stored.metadata;\n      const isOther = target.uid &&',
    replace:
      '    for (let round = 1; ; round++) {\n      const stored = this.get(target.namespace, target.name);\n      const { uid, resourceVersion } = stored.metadata;\n      const isOther = round === 1 && target.uid &&',
    fails: [
      'Update > if another object takes the name meanwhile, an update with a uid gets 409 (rule 6)',
    ],
  },
  {
    name: 'writes-its-old-decision-again',
    find: '    for (;;) {\n      const stored = this.get(target.namespace, target.name);\n',
    replace:
      '    const decide = next;\n    let decided: Unstructured | undefined;\n    next = (stored) => {\n      decided ??= decide(stored);\n      return decided;\n    };\n    for (;;) {\n      const stored = this.get(target.namespace, target.name);\n',
    fails: [
      'Update > if another client is faster, any other update is made again from the new state (rule 6)',
    ],
  },
  {
    name: 'stores-all-that-comes-with-a-status',
    find: '{ ...stored, status: object.status }',
    replace: '{ ...stored, ...object, metadata: stored.metadata }',
    fails: ['Status > updateStatus takes the status and nothing else (rule 7)'],
  },
  {
    name: 'adds-the-new-status-to-the-old-one',
    find: '{ ...stored, status: object.status }',
    replace:
      '{ ...stored, status: { ...(stored.status as object), ...(object.status as object) } }',
    fails: ['Status > the new status replaces all of the old one (rule 7)'],
  },
  {
    name: 'changes-what-is-stored-in-place',
    find: '{ ...stored, status: object.status }',
    replace: 'Object.assign(stored, { status: object.status })',
    fails: ['Status > updateStatus takes the status and nothing else (rule 7)'],
  },
  {
    name: 'changes-what-was-sent',
    find: '{ ...stored, status: object.status }',
    replace: 'Object.assign(object, { ...stored, status: object.status })',
    fails: ['Status > the object that was sent stays as it is (rule 7)'],
  },
  {
    name: 'stores-any-status',
    find: '      prepareObject(this.#strategy, { ...stored, status: object.status }, stored),\n',
    replace: '      ({ ...stored, status: object.status }),\n',
    fails: ['Status > a status is validated like any other change (rule 7)'],
  },
  {
    name: 'repeats-the-last-change-at-the-start',
    find: 'startRevision: since + 1,',
    replace: 'startRevision: since,',
    fails: ['Watch > a watch from an old revision tells all changes after it (rule 9)'],
  },
  {
    name: 'loses-what-happens-right-after-its-list',
    find: 'startRevision: since + 1,',
    replace: 'startRevision: list ? 0 : since + 1,',
    fails: ['Watch > a change right after the list is told, too (rule 10)'],
  },
  {
    name: 'a-watch-from-0-tells-only-what-is-new',
    find: "first: (list?.items ?? []).map((object) => ({ type: 'ADDED', object })),",
    replace: 'first: [],',
    fails: [
      'Watch > a watch without a resourceVersion begins with the objects that exist (rule 10)',
    ],
  },
  {
    name: 'begins-with-all-objects',
    find: 'this.list(namespace, options)',
    replace: 'this.list(namespace)',
    fails: ['Watch > an object that never matched is never told (rules 10 and 11)'],
  },
  {
    name: 'begins-with-all-fields',
    find: 'this.list(namespace, options)',
    replace: 'this.list(namespace, { labelSelector: options.labelSelector })',
    fails: ['Watch > an object that never matched is never told (rules 10 and 11)'],
  },
  {
    name: 'watches-all-namespaces',
    find: '    const prefix = keyPrefix(resource, namespace);\n    return new RegistryWatch',
    replace: "    const prefix = keyPrefix(resource, '');\n    return new RegistryWatch",
    fails: ['Watch > a watch of the namespace x tells nothing of x-y and x2 (rule 8)'],
  },
  {
    name: 'bookmarks-without-being-asked',
    find: 'allowWatchBookmarks = false',
    replace: 'allowWatchBookmarks = true',
    fails: ['Watch > without the option there are no bookmarks (rule 8)'],
  },
  {
    name: 'does-not-ask-what-was-before',
    find: '        prevKv: true,\n',
    replace: '',
    fails: ['Watch > a watch tells a create, an update and a delete (rules 9, 11 and 12)'],
  },
  {
    name: 'begins-to-match-is-modified',
    find: "type: didMatch ? 'MODIFIED' : 'ADDED'",
    replace: "type: prevKv ? 'MODIFIED' : 'ADDED'",
    fails: ['Watch > with a selector, an update can be ADDED or DELETED (rule 11)'],
  },
  {
    name: 'ceases-to-match-is-silent',
    find: "return didMatch ? { type: 'DELETED', object: before } : undefined;",
    replace: "return didMatch && !now ? { type: 'DELETED', object: before } : undefined;",
    fails: ['Watch > with a selector, an update can be ADDED or DELETED (rule 11)'],
  },
  {
    name: 'tells-the-new-state-of-what-ceased-to-match',
    find: "{ type: 'DELETED', object: before }",
    replace: "{ type: 'DELETED', object: now ?? before }",
    fails: ['Watch > DELETED has the last object that matched (rule 12)'],
  },
  {
    name: 'deleted-has-its-old-version',
    find: 'decode({ value: prevKv.value, modRevision })',
    replace: 'decode(prevKv)',
    fails: ['Watch > a watch tells a create, an update and a delete (rules 9, 11 and 12)'],
  },
  {
    name: 'tells-deletions-of-what-was-never-meant',
    find: "return didMatch ? { type: 'DELETED', object: before } : undefined;",
    replace:
      "return before && (didMatch || !now) ? { type: 'DELETED', object: before } : undefined;",
    fails: ['Watch > an object that never matched is never told (rules 10 and 11)'],
  },
  {
    name: 'new-labels-are-no-difference',
    find: 'deepEqual(wanted, stored)',
    replace:
      'deepEqual({ ...wanted, metadata: { ...wanted.metadata, labels: {} } }, { ...stored, metadata: { ...stored.metadata, labels: {} } })',
    fails: ['Update > a change of any part is written (rule 5)'],
  },
  {
    name: 'takes-the-annotations-with-the-status',
    find: '{ ...stored, status: object.status }',
    replace:
      '{ ...stored, metadata: { ...stored.metadata, annotations: object.metadata?.annotations ?? stored.metadata.annotations }, status: object.status }',
    fails: ['Status > updateStatus takes the status and nothing else (rule 7)'],
  },
  {
    name: 'watches-from-the-last-change-in-the-list',
    find: 'const since = Number(list?.metadata.resourceVersion ?? resourceVersion);',
    replace:
      'const since = Number(list ? list.items.reduce((last, each) => Math.max(last, Number(each.metadata.resourceVersion)), 0) : resourceVersion);',
    fails: [
      'Watch > a watch begins after its list, not after the last change of an object in it (rule 10)',
    ],
  },
  {
    name: 'revisions-have-32-bits',
    find: 'const since = Number(list?.metadata.resourceVersion ?? resourceVersion);',
    replace: 'const since = Number(list?.metadata.resourceVersion ?? resourceVersion) | 0;',
    fails: ['Watch > etcd can have seen more writes than 32 bits can count (rules 2 to 4 and 9)'],
  },
  {
    name: 'the-watched-keys-lack-their-last-slash',
    find: 'store.watch(prefix, {',
    replace: 'store.watch(prefix.slice(0, -1), {',
    fails: ['Watch > a watch of the namespace x tells nothing of x-y and x2 (rule 8)'],
  },
  {
    name: 'keeps-all-that-it-ever-wrote',
    find: '    if (!answer.succeeded) return undefined;\n',
    replace:
      '    if (!answer.succeeded) return undefined;\n    ((this as any).written ??= []).push(object);\n',
    fails: ['Update > the registry keeps no object itself (rule 3)'],
  },
  {
    name: 'a-right-version-excuses-a-wrong-uid',
    find: 'target.uid && target.uid',
    replace: '!target.resourceVersion && target.uid && target.uid',
    fails: ['Update > a delete names uid and resourceVersion in its preconditions (rule 4)'],
  },
  {
    name: 'the-first-uid-that-it-read-becomes-a-condition',
    find: 'const wanted = next(stored);',
    replace: 'target = { ...target, uid };\n      const wanted = next(stored);',
    fails: [
      'Update > if another object takes the name meanwhile, an update without a uid changes it (rule 6)',
    ],
  },
  {
    name: 'compares-only-in-the-first-round',
    find: 'if (deepEqual(wanted, stored)) return stored;',
    replace:
      "if (!('isAgain' in target) && deepEqual(wanted, stored)) return stored;\n      Object.assign(target, { isAgain: true });",
    fails: [
      'Update > if a faster client has made the same change, nothing is left to write (rules 5 and 6)',
    ],
  },
  {
    name: 'a-status-update-keeps-only-metadata-and-spec',
    find: '{ ...stored, status: object.status }',
    replace:
      '{ apiVersion: stored.apiVersion, kind: stored.kind, metadata: stored.metadata, spec: stored.spec, status: object.status }',
    fails: ['Status > all the rest stays, also what is neither metadata nor spec (rule 7)'],
  },
  {
    name: 'encodes-the-name-in-the-key',
    find: 'namespace) + name;',
    replace: 'namespace) + encodeURIComponent(name!);',
    fails: [
      'Create and get > the name is in the key as it is, with capitals and colons (rules 1 and 2)',
    ],
  },
  {
    name: 'looks-for-the-name-in-small-letters',
    find: 'namespace) + name).kvs',
    replace: 'namespace) + name.toLowerCase()).kvs',
    fails: [
      'Create and get > the name is in the key as it is, with capitals and colons (rules 1 and 2)',
    ],
  },
  {
    name: 'a-failure-of-etcd-is-404',
    find: 'const [kv] = this.#options.store.range(keyPrefix(resource, namespace) + name).kvs;',
    replace:
      'let kv; try { [kv] = this.#options.store.range(keyPrefix(resource, namespace) + name).kvs; } catch {}',
    fails: ['Create and get > an object that exists is not 404, even if etcd fails (rule 1)'],
  },
  {
    name: 'keeps-the-last-object-of-every-key',
    find: '    return decode(kv);\n',
    replace: '    ((this as any).last ??= new Map()).set(kv.key, kv);\n    return decode(kv);\n',
    fails: ['Update > the registry keeps no object itself (rule 3)'],
  },
  {
    name: 'a-watch-begins-with-one-page',
    find: 'this.list(namespace, options);',
    replace: 'this.list(namespace, { ...options, limit: 500 });',
    fails: ['Watch > a watch begins with all objects, also if they are more than a page (rule 10)'],
  },
  {
    name: 'asks-only-the-labels-before-the-change',
    find: 'const didMatch = before && matches(before, options);',
    replace:
      'const didMatch = before && matches(before, { labelSelector: options.labelSelector });',
    fails: ['Watch > a fieldSelector counts before the change, too (rule 11)'],
  },
  {
    name: 'a-watch-begins-without-what-is-being-deleted',
    find: '(list?.items ?? []).map(',
    replace: '(list?.items ?? []).filter((o) => !o.metadata.deletionTimestamp).map(',
    fails: ['Watch > an object that is being deleted is told like any other (rules 10 and 11)'],
  },
  {
    name: 'never-adds-what-is-being-deleted',
    find: 'const didMatch = before && matches(before, options);',
    replace:
      'const didMatch = before && matches(before, options); if (!didMatch && now?.metadata.deletionTimestamp) return undefined;',
    fails: ['Watch > an object that is being deleted is told like any other (rules 10 and 11)'],
  },
  {
    name: 'version-1-is-like-version-0',
    find: "resourceVersion !== '0'",
    replace: 'Number(resourceVersion) > 1',
    fails: ['Watch > every change after the version is told, of whatever part (rules 9 and 11)'],
  },
  {
    name: 'a-watch-of-one-name-begins-at-this-name',
    find: 'store.watch(prefix, {\n        rangeEnd: prefixEnd(prefix),',
    replace:
      "store.watch(prefix + (options.fieldSelector?.match(/^metadata.name=([^,=]+)$/)?.[1] ?? ''), {\n rangeEnd: prefixEnd(prefix),",
    fails: [
      'Watch > a watch tells of all names, from the first to the last in the order of keys (rule 8)',
    ],
  },
  {
    name: 'the-watched-keys-end-at-z',
    find: 'rangeEnd: prefixEnd(prefix),',
    replace: "rangeEnd: prefix + 'z',",
    fails: [
      'Watch > a watch tells of all names, from the first to the last in the order of keys (rule 8)',
    ],
  },
  {
    name: 'no-bookmarks-after-a-list',
    find: 'hasBookmarks: allowWatchBookmarks,',
    replace: 'hasBookmarks: allowWatchBookmarks && Boolean(resumes),',
    fails: ['Watch > a watch that began with a list has bookmarks, too (rules 8 and 10)'],
  },
  {
    name: 'all-watches-have-the-options-of-the-last-one',
    find: 'eventOf: (change) => this.#eventOf(change, options),',
    replace:
      'eventOf: (((this as any).last = options), (change) => this.#eventOf(change, (this as any).last)),',
    fails: [
      'Watch > a watch tells of all names, from the first to the last in the order of keys (rule 8)',
    ],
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
    fails: ['Create and get > a name is not taken just because etcd fails (rule 3)'],
  },
  {
    name: 'the-watched-range-ends-without-the-slash',
    find: 'rangeEnd: prefixEnd(prefix),',
    replace: 'rangeEnd: prefixEnd(prefix.slice(0, -1)),',
    fails: ['Watch > a watch of the namespace x tells nothing of x-y and x2 (rule 8)'],
  },
];
