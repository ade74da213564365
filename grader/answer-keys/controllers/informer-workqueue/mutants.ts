import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in implementing informer caches and work queues. */
export const mutants: Mutant[] = [
  {
    name: 'no-add-is-initial',
    find: 'this.#store(object, true);',
    replace: 'this.#store(object, false);',
    fails: ['First list > calls onAdd for every object, marked as part of the initial list'],
  },
  {
    name: 'only-the-first-object-is-told',
    find: 'for (const object of objects) this.#store(object, true);',
    replace: 'for (const object of objects.slice(0, 1)) this.#store(object, true);',
    fails: ['First list > calls onAdd for every object, marked as part of the initial list'],
  },
  {
    name: 'late-handlers-hear-only-changes',
    find: '    for (const object of this.#cache.values()) handler.onAdd?.(object, true);\n',
    replace: '',
    fails: ['First list > immediately notifies a late handler of everything in the cache'],
  },
  {
    name: 'a-late-handler-hears-no-initial-list',
    find: 'handler.onAdd?.(object, true)',
    replace: 'handler.onAdd?.(object, false)',
    fails: ['First list > immediately notifies a late handler of everything in the cache'],
  },
  {
    name: 'a-late-handler-lets-all-hear-again',
    find: '    for (const object of this.#cache.values()) handler.onAdd?.(object, true);\n    this.#handlers.push(handler);',
    replace:
      '    this.#handlers.push(handler);\n    for (const object of this.#cache.values())\n      for (const each of this.#handlers) each.onAdd?.(object, true);',
    fails: ['First list > immediately notifies a late handler of everything in the cache'],
  },
  {
    name: 'only-the-last-handler-hears',
    find: 'this.#handlers.push(handler);',
    replace: 'this.#handlers.splice(0, 1, handler);',
    fails: ['First list > notifies every handler of the list, and skips one without onAdd'],
  },
  {
    name: 'needs-every-method',
    find: 'handler.onUpdate?.(before, object)',
    replace: 'handler.onUpdate!(before, object)',
    fails: ['Watch > calls only the methods that a handler has'],
  },
  {
    name: 'believes-the-event-that-it-is-new',
    find: '    else this.#store(event.object, false);',
    replace:
      "    else {\n      if (event.type === 'ADDED') this.#cache.delete(keyOf(event.object));\n      this.#store(event.object, false);\n    }",
    fails: ['Watch > treats ADDED as an update if the object is already cached'],
  },
  {
    name: 'drops-changes-of-the-unknown',
    find: '    else this.#store(event.object, false);',
    replace:
      "    else if (event.type === 'ADDED' || this.#cache.has(keyOf(event.object)))\n      this.#store(event.object, false);",
    fails: ["Watch > treats MODIFIED as an add if the object isn't cached"],
  },
  {
    name: 'tells-deletions-of-the-unknown',
    find: 'if (!this.#cache.delete(key)) return;',
    replace: 'this.#cache.delete(key);',
    fails: ['Watch > ignores a duplicate deletion, and the deletion of an unknown object'],
  },
  {
    name: 'tells-the-cached-object-as-deleted',
    find: 'this.#remove(keyOf(event.object), event.object);',
    replace:
      'this.#remove(keyOf(event.object), this.#cache.get(keyOf(event.object)) ?? event.object);',
    fails: ['Watch > applies events to the cache and notifies the handler'],
  },
  {
    name: 'tells-before-the-cache-has-it',
    find: '    this.#cache.set(key, object);\n    for (const handler of this.#handlers)\n      if (before) handler.onUpdate?.(before, object);\n      else handler.onAdd?.(object, isInInitialList);',
    replace:
      '    for (const handler of this.#handlers)\n      if (before) handler.onUpdate?.(before, object);\n      else handler.onAdd?.(object, isInInitialList);\n    this.#cache.set(key, object);',
    fails: [
      'First list > stores an object in the cache before calling the handler',
      'Watch > updates the cache before calling a handler',
    ],
  },
  {
    name: 'tells-before-the-cache-has-lost-it',
    find: '    if (!this.#cache.delete(key)) return;\n    for (const handler of this.#handlers) handler.onDelete?.(payload);',
    replace:
      '    if (!this.#cache.has(key)) return;\n    for (const handler of this.#handlers) handler.onDelete?.(payload);\n    this.#cache.delete(key);',
    fails: [
      'Watch > updates the cache before calling a handler',
      'Relisting > updates the cache before calling a handler',
    ],
  },
  {
    name: 'swaps-before-and-after',
    find: 'handler.onUpdate?.(before, object)',
    replace: 'handler.onUpdate?.(object, before)',
    fails: ['Watch > applies events to the cache and notifies the handler'],
  },
  {
    name: 'changes-the-object-in-the-cache',
    find: '    this.#cache.set(key, object);',
    replace: '    this.#cache.set(key, before ? Object.assign(before, object) : object);',
    fails: ['Watch > applies events to the cache and notifies the handler'],
  },
  {
    name: 'every-add-is-initial',
    find: '      this.#store(object, false);\n    }\n',
    replace: '      this.#store(object, true);\n    }\n',
    fails: [
      'Relisting > reports known objects as updates, changed or not, and new ones as non-initial adds',
    ],
  },
  {
    name: 'misses-deletions',
    find: '    for (const [key, lastKnown] of gone) this.#remove(key, { key, lastKnown });\n',
    replace: '',
    fails: [
      'Relisting > reports an object missing from the list as a Tombstone with its last known state',
      'Processing keys > scenario: a missed event does no harm, because sync reads the current state',
    ],
  },
  {
    name: 'tells-missed-deletions-as-seen',
    find: 'this.#remove(key, { key, lastKnown })',
    replace: 'this.#remove(key, lastKnown)',
    fails: [
      'Relisting > reports an object missing from the list as a Tombstone with its last known state',
    ],
  },
  {
    name: 'deletes-everything-before-a-new-list',
    find: '      gone.delete(keyOf(object));\n',
    replace: '',
    fails: [
      'Relisting > reports known objects as updates, changed or not, and new ones as non-initial adds',
    ],
  },
  {
    name: 'looks-for-names-in-a-new-list',
    find: '      gone.delete(keyOf(object));\n',
    replace:
      '      for (const [key, { metadata }] of gone)\n        if (metadata.name === object.metadata.name) gone.delete(key);\n',
    fails: ['Relisting > distinguishes objects with the same name in different namespaces'],
  },
  {
    name: 'starts-over-with-a-new-list',
    find: '    const gone = new Map(this.#cache);\n',
    replace: '    const gone = new Map(this.#cache);\n    this.#cache.clear();\n',
    fails: [
      'Relisting > reports known objects as updates, changed or not, and new ones as non-initial adds',
    ],
  },
  {
    name: 'an-empty-list-says-nothing',
    find: '    const gone = new Map(this.#cache);\n',
    replace: '    if (objects.length === 0) return;\n    const gone = new Map(this.#cache);\n',
    fails: ['Relisting > sends a Tombstone for every object if the new list is empty'],
  },
  {
    name: 'tells-only-what-changed',
    find: '    for (const handler of this.#handlers)\n      if (before)',
    replace:
      '    if (before?.metadata.resourceVersion === object.metadata.resourceVersion) return;\n    for (const handler of this.#handlers)\n      if (before)',
    fails: [
      'Watch > treats a duplicate event as an update to the same state',
      'Relisting > reports known objects as updates, changed or not, and new ones as non-initial adds',
    ],
  },
  {
    name: 'a-new-uid-is-a-new-object',
    find: '    for (const handler of this.#handlers)\n      if (before)',
    replace:
      '    for (const handler of this.#handlers)\n      if (before?.metadata.uid === object.metadata.uid && before)',
    fails: [
      'Watch > treats a new uid under the same key as an update if no deletion was seen',
      'Relisting > reports an object that was recreated during the outage as an update',
    ],
  },
  {
    name: 'keeps-a-key-as-often-as-it-was-added',
    find: '    if (this.#dirty.has(key)) return;\n',
    replace: '',
    fails: ["Work queue > doesn't add a waiting key again or change its position"],
  },
  {
    name: 'a-key-that-is-added-again-goes-to-the-end',
    find: '    if (this.#dirty.has(key)) return;\n',
    replace:
      '    const place = this.#waiting.indexOf(key);\n    if (place >= 0) this.#waiting.push(...this.#waiting.splice(place, 1));\n    if (this.#dirty.has(key)) return;\n',
    fails: ["Work queue > doesn't add a waiting key again or change its position"],
  },
  {
    name: 'looks-keys-up-in-a-plain-object',
    find: '    if (this.#dirty.has(key)) return;\n',
    replace: '    if (this.#dirty.has(key) || key in {}) return;\n',
    fails: ['Work queue > accepts any string as a key'],
  },
  {
    name: 'takes-the-newest-key',
    find: 'this.#waiting.shift()',
    replace: 'this.#waiting.pop()',
    fails: ['Work queue > returns keys in the order they were added'],
  },
  {
    name: 'gives-a-key-to-two-workers',
    find: 'if (!this.#processing.has(key)) this.#waiting.push(key);',
    replace: 'this.#waiting.push(key);',
    fails: [
      "Work queue > doesn't hand a key to a second worker if it's added while being processed",
    ],
  },
  {
    name: 'forgets-what-is-added-meanwhile',
    find: '    if (this.#dirty.has(key)) return;\n',
    replace: '    if (this.#dirty.has(key) || this.#processing.has(key)) return;\n',
    fails: ["Work queue > requeues a re-added key once when it's done"],
  },
  {
    name: 'comes-back-before-the-others',
    find: 'this.#dirty.has(key)) this.#waiting.push(key);',
    replace: 'this.#dirty.has(key)) this.#waiting.unshift(key);',
    fails: ["Work queue > puts a re-added key at the back of the queue when it's done"],
  },
  {
    name: 'one-worker-is-done-for-all',
    find: '    if (this.#processing.delete(key) && this.#dirty.has(key)) this.#waiting.push(key);',
    replace:
      '    if (!this.#processing.has(key)) return;\n    for (const each of this.#processing) if (this.#dirty.has(each)) this.#waiting.push(each);\n    this.#processing.clear();',
    fails: ['Work queue > leaves other keys with their workers when one key is done'],
  },
  {
    name: 'a-key-stays-wanted',
    find: '    this.#dirty.delete(key);\n',
    replace: '',
    fails: ["Work queue > doesn't requeue a key that wasn't added while being processed"],
  },
  {
    name: 'done-doubles-a-key-that-waits',
    find: 'this.#processing.delete(key) && this',
    replace: '(this.#processing.delete(key) || true) && this',
    fails: ['Work queue > ignores done for a waiting or unknown key'],
  },
  {
    name: 'counts-what-is-worked-on',
    find: 'return this.#waiting.length;',
    replace: 'return this.#waiting.length + this.#processing.size;',
    fails: ['Work queue > hands out several keys at once, and counts only waiting keys in length'],
  },
  {
    name: 'leaves-out-what-has-not-changed',
    find: 'onUpdate: (_before, after) => queue.add(keyOf(after)),',
    replace:
      'onUpdate: (before, after) => {\n      if (before.metadata.resourceVersion !== after.metadata.resourceVersion) queue.add(keyOf(after));\n    },',
    fails: ['Processing keys > enqueues the key of an unchanged object'],
  },
  {
    name: 'a-tombstone-has-no-name',
    find: "'lastKnown' in object ? object.key : keyOf(object)",
    replace: 'keyOf(object as KubernetesObject)',
    fails: [
      'Processing keys > enqueues the key of an object whose deletion was missed',
      'Processing keys > scenario: a missed event does no harm, because sync reads the current state',
    ],
  },
  {
    name: 'works-with-empty-caches',
    find: '  if (!informers.every((informer) => informer.hasSynced())) return undefined;\n',
    replace: '',
    fails: ['Processing keys > takes no key until every informer has synced'],
  },
  {
    name: 'one-full-cache-is-enough',
    find: 'informers.every(',
    replace: 'informers.some(',
    fails: ['Processing keys > takes no key until every informer has synced'],
  },
  {
    name: 'takes-a-key-and-drops-it',
    find: '  if (!informers.every((informer) => informer.hasSynced())) return undefined;\n  const key = queue.get();\n',
    replace:
      '  const key = queue.get();\n  if (!informers.every((informer) => informer.hasSynced())) return undefined;\n',
    fails: ['Processing keys > takes no key until every informer has synced'],
  },
  {
    name: 'does-not-forget',
    find: '    queue.forget(key);\n',
    replace: '',
    fails: ['Processing keys > counts consecutive failures, and resets the count on success'],
  },
  {
    name: 'forgets-only-what-does-not-come-back',
    find: '    queue.forget(key);\n    if (result) queue.addAfter(key, result.requeueAfterMs);',
    replace:
      '    if (result) queue.addAfter(key, result.requeueAfterMs);\n    else queue.forget(key);',
    fails: ['Processing keys > also resets the count on a success that asks to be requeued'],
  },
  {
    name: 'forgets-before-the-work',
    find: '  try {\n    const result = controller.sync(key);\n    queue.forget(key);\n',
    replace: '  try {\n    queue.forget(key);\n    const result = controller.sync(key);\n',
    fails: ['Processing keys > counts consecutive failures, and resets the count on success'],
  },
  {
    name: 'drops-what-fails',
    find: '    queue.addRateLimited(key);\n',
    replace: '',
    fails: [
      'Processing keys > returns the error and requeues the key with back-off when sync throws',
    ],
  },
  {
    name: 'repeats-what-fails-at-once',
    find: 'queue.addRateLimited(key);',
    replace: 'queue.add(key);',
    fails: [
      'Processing keys > returns the error and requeues the key with back-off when sync throws',
    ],
  },
  {
    name: 'throws-the-error-on',
    find: 'return { key, error };',
    replace: 'throw error;',
    fails: [
      'Processing keys > returns the error and requeues the key with back-off when sync throws',
    ],
  },
  {
    name: 'swallows-the-error',
    find: 'return { key, error };',
    replace: 'return { key };',
    fails: [
      'Processing keys > returns the error and requeues the key with back-off when sync throws',
    ],
  },
  {
    name: 'makes-a-text-of-the-error',
    find: 'return { key, error };',
    replace: 'return { key, error: String(error) };',
    fails: [
      'Processing keys > returns the error and requeues the key with back-off when sync throws',
    ],
  },
  {
    name: 'does-not-come-back-though-asked',
    find: '    if (result) queue.addAfter(key, result.requeueAfterMs);\n',
    replace: '',
    fails: ['Processing keys > requeues the key after the delay that sync asks for'],
  },
  {
    name: 'takes-0-for-never',
    find: 'if (result) queue',
    replace: 'if (result?.requeueAfterMs) queue',
    fails: ['Processing keys > requeues the key immediately when sync asks for a delay of 0'],
  },
  {
    name: 'counts-coming-back-as-a-failure',
    find: 'queue.addAfter(key, result.requeueAfterMs)',
    replace: 'queue.addRateLimited(key)',
    fails: ['Processing keys > requeues the key after the delay that sync asks for'],
  },
  {
    name: 'never-done',
    find: '    queue.done(key);\n',
    replace: '',
    fails: ['Processing keys > takes one key, passes it to sync and marks it done'],
  },
  {
    name: 'done-before-the-work',
    find: 'const key = queue.get();',
    replace: 'const key = queue.get();\n  if (key !== undefined) queue.done(key);',
    fails: ['Processing keys > requeues a key that is added during sync once sync finishes'],
  },
  {
    name: 'done-only-when-it-went-well',
    find: '    return { key };\n  } catch (error) {\n    queue.addRateLimited(key);\n    return { key, error };\n  } finally {\n    queue.done(key);\n  }',
    replace:
      '    queue.done(key);\n    return { key };\n  } catch (error) {\n    queue.addRateLimited(key);\n    return { key, error };\n  }',
    fails: [
      'Processing keys > returns the error and requeues the key with back-off when sync throws',
    ],
  },
  {
    name: 'works-on-nothing',
    find: 'this.#waiting.shift();\n    if (key === undefined) return undefined;',
    replace: 'this.#waiting.shift();\n    if (false) return undefined;',
    fails: [],
    equivalent: 'an absent key in the sets is never asked for',
  },
  {
    name: 'tells-nothing-at-a-resync',
    find: '    const before = this.#cache.get(key);\n',
    replace: '    const before = this.#cache.get(key);\n    if (before === object) return;\n',
    fails: ['Watch > reports an unchanged object again, as on every resync'],
  },
  {
    name: 'a-deletion-needs-the-uid-of-the-cache',
    find: "if (event.type === 'DELETED') this.#remove(keyOf(event.object), event.object);",
    replace: `const known = this.#cache.get(keyOf(event.object))?.metadata.uid;
    if (event.type === 'DELETED') {
      if (known === event.object.metadata.uid) this.#remove(keyOf(event.object), event.object);
    }`,
    fails: ['Watch > applies a deletion even if it never saw that uid created'],
  },
  {
    name: 'each-handler-must-hear-of-tombstones',
    find: 'for (const [key, lastKnown] of gone) this.#remove(key, { key, lastKnown });',
    replace: `for (const [key, lastKnown] of gone) {
      this.#cache.delete(key);
      for (const handler of this.#handlers) handler.onDelete!({ key, lastKnown });
    }`,
    fails: ['Relisting > calls only the methods that a handler has'],
  },
  {
    name: 'keeps-a-place-for-each-time-that-a-key-came',
    find: '  readonly #waiting: string[] = [];',
    replace: `  readonly #waiting = {
    keys: [] as string[],
    next: 0,
    push(key: string) {
      this.keys.push(key);
    },
    shift(): string | undefined {
      return this.next < this.keys.length ? this.keys[this.next++] : undefined;
    },
    get length() {
      return this.keys.length - this.next;
    },
  };`,
    fails: ["Work queue > doesn't grow each time the same key comes back"],
  },
  {
    name: 'takes-sync-out-of-its-controller',
    find: 'const result = controller.sync(key);',
    replace: 'const { sync } = controller;\n    const result = sync(key);',
    fails: ['Processing keys > calls sync as a method, so that it can use `this`'],
  },
  {
    name: 'repeats-conflicts-at-once',
    find: '    queue.addRateLimited(key);',
    replace: `    if ((error as { reason?: string }).reason === 'Conflict') queue.add(key);
    else queue.addRateLimited(key);`,
    fails: ['Processing keys > requeues the key with back-off, whatever sync throws'],
  },
  {
    name: 'gives-up-after-15-failures',
    find: '    queue.addRateLimited(key);',
    replace: '    if (queue.numRequeues(key) < 15) queue.addRateLimited(key);',
    fails: ['Processing keys > keeps requeuing the key, however often sync throws'],
  },
  {
    name: 'counts-milliseconds-in-32-bits',
    find: 'result.requeueAfterMs)',
    replace: 'result.requeueAfterMs | 0)',
    fails: ['Processing keys > requeues the key when sync asks for a delay of a month'],
  },
  {
    name: 'leaves-out-of-the-list-what-is-being-deleted',
    find: 'of objects) this.#store(object, true)',
    replace: 'of objects) if(!object.metadata.deletionTimestamp) this.#store(object, true)',
    fails: [
      'First list > treats an object that is being deleted like any other, and keeps all its fields',
    ],
  },
  {
    name: 'a-late-handler-misses-what-is-being-deleted',
    find: 'values()) handler.onAdd',
    replace: 'values()) if(!object.metadata.deletionTimestamp) handler.onAdd',
    fails: [
      'First list > treats an object that is being deleted like any other, and keeps all its fields',
    ],
  },
  {
    name: 'saves-the-memory-of-annotations',
    find: '    this.#cache.set(key, object);\n',
    replace:
      "    Reflect.deleteProperty(object.metadata, 'annotations');\n    this.#cache.set(key, object);\n",
    fails: [
      'First list > treats an object that is being deleted like any other, and keeps all its fields',
    ],
  },
  {
    name: 'takes-a-deletion-timestamp-for-a-deletion',
    find: "event.type === 'DELETED'",
    replace: "event.type === 'DELETED' || event.object.metadata.deletionTimestamp",
    fails: ['Watch > keeps an object that is being deleted until the DELETED event'],
  },
  {
    name: 'keeps-a-deleted-object-with-finalizers',
    find: "event.type === 'DELETED'",
    replace: "event.type === 'DELETED' && !event.object.metadata.finalizers?.length",
    fails: ['Watch > keeps an object that is being deleted until the DELETED event'],
  },
  {
    name: 'merges-the-new-object-into-the-old-one',
    find: '    this.#cache.set(key, object);\n',
    replace: '    this.#cache.set(key, { ...before, ...object });\n',
    fails: ['Watch > drops a field from the cache when the object no longer has it'],
  },
  {
    name: 'leaves-out-lower-resource-versions',
    find: '    this.#cache.set(key, object);\n',
    replace:
      '    if (before && +object.metadata.resourceVersion < +before.metadata.resourceVersion) return;\n    this.#cache.set(key, object);\n',
    fails: ['Watch > applies the last event, whatever its resourceVersion'],
  },
  {
    name: 'takes-on-delete-out-of-its-handler',
    find: 'handler.onDelete?.(payload)',
    replace: '{\n      const { onDelete } = handler;\n      onDelete?.(payload);\n    }',
    fails: ['Watch > lets a handler use `this` in onUpdate and onDelete, and keep the objects'],
  },
  {
    name: 'changes-an-object-that-a-handler-has',
    find: '      if (before) handler.onUpdate?.(before, object);',
    replace: '      if (before) handler.onUpdate?.({ ...before }, Object.assign(before, object));',
    fails: ['Watch > lets a handler use `this` in onUpdate and onDelete, and keep the objects'],
  },
  {
    name: 'no-tombstone-for-what-was-being-deleted',
    find: '{ key, lastKnown });',
    replace: 'lastKnown.metadata.deletionTimestamp ? lastKnown : { key, lastKnown });',
    fails: [
      'Relisting > sends a Tombstone with all its fields for an object that was being deleted',
    ],
  },
  {
    name: 'tells-at-most-500-tombstones',
    find: 'of gone) this',
    replace: 'of [...gone].slice(0, 500)) this',
    fails: ['Relisting > sends a Tombstone for each of 600 deleted objects'],
  },
  {
    name: 'enqueues-only-another-object',
    find: '(_before, after) => queue.add(keyOf(after))',
    replace: '(before, after) => before !== after && queue.add(keyOf(after))',
    fails: ['Processing keys > enqueues the key of an unchanged object'],
  },
  {
    name: 'enqueues-only-a-new-generation',
    find: '(_before, after) => queue.add(keyOf(after))',
    replace:
      '({ metadata: { generation = -1 } }, after) =>\n      generation !== after.metadata.generation && queue.add(keyOf(after))',
    fails: [
      'Processing keys > enqueues the key of an object that has an owner, is being deleted or has no namespace',
    ],
  },
  {
    name: 'does-not-enqueue-what-is-being-deleted',
    find: 'queue.add(keyOf(after))',
    replace: 'after.metadata.deletionTimestamp || queue.add(keyOf(after))',
    fails: [
      'Processing keys > enqueues the key of an object that has an owner, is being deleted or has no namespace',
    ],
  },
  {
    name: 'enqueues-the-owner',
    find: '(object) => queue.add(keyOf(object))',
    replace:
      '({ metadata }) =>\n      queue.add(keyOf({ metadata: { ...metadata, ...metadata.ownerReferences?.[0] } }))',
    fails: [
      'Processing keys > enqueues the key of an object that has an owner, is being deleted or has no namespace',
    ],
  },
  {
    name: 'every-deleted-object-has-a-namespace',
    find: 'object.key : keyOf(object)',
    replace: "object.key : [object.metadata.namespace, object.metadata.name].join('/')",
    fails: [
      'Processing keys > enqueues the key of an object that has an owner, is being deleted or has no namespace',
    ],
  },
  {
    name: 'throws-bugs-on',
    find: '    queue.addRateLimited(key);\n',
    replace: '    if (error instanceof TypeError) throw error;\n    queue.addRateLimited(key);\n',
    fails: ['Processing keys > requeues the key even when sync throws because of a bug'],
  },
  {
    name: 'takes-the-beginning-of-a-key-for-the-key',
    find: 'gone.delete(keyOf(object));',
    replace: 'for (const key of gone.keys()) if (key.startsWith(keyOf(object))) gone.delete(key);',
    fails: ['Relisting > distinguishes objects whose names share a prefix'],
  },
  {
    name: 'takes-a-list-for-the-first-if-the-cache-is-empty',
    find: 'gone.delete(keyOf(object));\n      this.#store(object, false);',
    replace: 'gone.delete(keyOf(object));\n      this.#store(object, this.#cache.size === 0);',
    fails: ["Relisting > doesn't treat a relist as the initial list, even if the cache is empty"],
  },
];
