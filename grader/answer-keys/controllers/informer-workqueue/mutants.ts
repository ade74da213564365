import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make with caches and queues of keys. */
export const mutants: Mutant[] = [
  {
    name: 'no-add-is-initial',
    find: 'this.#store(object, true);',
    replace: 'this.#store(object, false);',
    fails: ['First list > the handler hears an add of each object, as part of the initial list'],
  },
  {
    name: 'only-the-first-object-is-told',
    find: 'for (const object of objects) this.#store(object, true);',
    replace: 'for (const object of objects.slice(0, 1)) this.#store(object, true);',
    fails: ['First list > the handler hears an add of each object, as part of the initial list'],
  },
  {
    name: 'late-handlers-hear-only-changes',
    find: '    for (const object of this.#cache.values()) handler.onAdd?.(object, true);\n',
    replace: '',
    fails: ['First list > a handler that comes later hears at once of everything in the cache'],
  },
  {
    name: 'a-late-handler-hears-no-initial-list',
    find: 'handler.onAdd?.(object, true)',
    replace: 'handler.onAdd?.(object, false)',
    fails: ['First list > a handler that comes later hears at once of everything in the cache'],
  },
  {
    name: 'a-late-handler-lets-all-hear-again',
    find: '    for (const object of this.#cache.values()) handler.onAdd?.(object, true);\n    this.#handlers.push(handler);',
    replace:
      '    this.#handlers.push(handler);\n    for (const object of this.#cache.values())\n      for (const each of this.#handlers) each.onAdd?.(object, true);',
    fails: ['First list > a handler that comes later hears at once of everything in the cache'],
  },
  {
    name: 'only-the-last-handler-hears',
    find: 'this.#handlers.push(handler);',
    replace: 'this.#handlers.splice(0, 1, handler);',
    fails: ['First list > several handlers hear the list, and one without onAdd does no harm'],
  },
  {
    name: 'needs-every-method',
    find: 'handler.onUpdate?.(before, object)',
    replace: 'handler.onUpdate!(before, object)',
    fails: ['Watch > each handler hears of what it has a method for'],
  },
  {
    name: 'believes-the-event-that-it-is-new',
    find: '    else this.#store(event.object, false);',
    replace:
      "    else {\n      if (event.type === 'ADDED') this.#cache.delete(keyOf(event.object));\n      this.#store(event.object, false);\n    }",
    fails: ['Watch > ADDED of an object that is in the cache is an update'],
  },
  {
    name: 'drops-changes-of-the-unknown',
    find: '    else this.#store(event.object, false);',
    replace:
      "    else if (event.type === 'ADDED' || this.#cache.has(keyOf(event.object)))\n      this.#store(event.object, false);",
    fails: ['Watch > MODIFIED of an object that is not in the cache is an add'],
  },
  {
    name: 'tells-deletions-of-the-unknown',
    find: 'if (!this.#cache.delete(key)) return;',
    replace: 'this.#cache.delete(key);',
    fails: [
      'Watch > a deletion that comes twice, or of an unknown object, is told once or not at all',
    ],
  },
  {
    name: 'tells-the-cached-object-as-deleted',
    find: 'this.#remove(keyOf(event.object), event.object);',
    replace:
      'this.#remove(keyOf(event.object), this.#cache.get(keyOf(event.object)) ?? event.object);',
    fails: ['Watch > the cache follows the events, and the handler hears of them'],
  },
  {
    name: 'tells-before-the-cache-has-it',
    find: '    this.#cache.set(key, object);\n    for (const handler of this.#handlers)\n      if (before) handler.onUpdate?.(before, object);\n      else handler.onAdd?.(object, isInInitialList);',
    replace:
      '    for (const handler of this.#handlers)\n      if (before) handler.onUpdate?.(before, object);\n      else handler.onAdd?.(object, isInInitialList);\n    this.#cache.set(key, object);',
    fails: [
      'First list > an object is in the cache before the handler hears of it',
      'Watch > when a handler is called, the cache is as it hears',
    ],
  },
  {
    name: 'tells-before-the-cache-has-lost-it',
    find: '    if (!this.#cache.delete(key)) return;\n    for (const handler of this.#handlers) handler.onDelete?.(told);',
    replace:
      '    if (!this.#cache.has(key)) return;\n    for (const handler of this.#handlers) handler.onDelete?.(told);\n    this.#cache.delete(key);',
    fails: [
      'Watch > when a handler is called, the cache is as it hears',
      'A new list > when a handler is called, the cache is as it hears',
    ],
  },
  {
    name: 'swaps-before-and-after',
    find: 'handler.onUpdate?.(before, object)',
    replace: 'handler.onUpdate?.(object, before)',
    fails: ['Watch > the cache follows the events, and the handler hears of them'],
  },
  {
    name: 'changes-the-object-in-the-cache',
    find: '    this.#cache.set(key, object);',
    replace: '    this.#cache.set(key, before ? Object.assign(before, object) : object);',
    fails: ['Watch > the cache follows the events, and the handler hears of them'],
  },
  {
    name: 'every-add-is-initial',
    find: '      this.#store(object, false);\n    }\n',
    replace: '      this.#store(object, true);\n    }\n',
    fails: [
      'A new list > a known object is an update, changed or not; a new one is an add, not of the initial list',
    ],
  },
  {
    name: 'misses-deletions',
    find: '    for (const [key, lastKnown] of gone) this.#remove(key, { key, lastKnown });\n',
    replace: '',
    fails: [
      'A new list > an object that is no longer in the list is told as a Tombstone, with the last known state',
      'One item of work > story: a missed event does no harm, because sync looks at the state',
    ],
  },
  {
    name: 'tells-missed-deletions-as-seen',
    find: 'this.#remove(key, { key, lastKnown })',
    replace: 'this.#remove(key, lastKnown)',
    fails: [
      'A new list > an object that is no longer in the list is told as a Tombstone, with the last known state',
    ],
  },
  {
    name: 'deletes-everything-before-a-new-list',
    find: '      gone.delete(keyOf(object));\n',
    replace: '',
    fails: [
      'A new list > a known object is an update, changed or not; a new one is an add, not of the initial list',
    ],
  },
  {
    name: 'looks-for-names-in-a-new-list',
    find: '      gone.delete(keyOf(object));\n',
    replace:
      '      for (const [key, { metadata }] of gone)\n        if (metadata.name === object.metadata.name) gone.delete(key);\n',
    fails: ['A new list > an object of the same name in another namespace is another object'],
  },
  {
    name: 'starts-over-with-a-new-list',
    find: '    const gone = new Map(this.#cache);\n',
    replace: '    const gone = new Map(this.#cache);\n    this.#cache.clear();\n',
    fails: [
      'A new list > a known object is an update, changed or not; a new one is an add, not of the initial list',
    ],
  },
  {
    name: 'an-empty-list-says-nothing',
    find: '    const gone = new Map(this.#cache);\n',
    replace: '    if (objects.length === 0) return;\n    const gone = new Map(this.#cache);\n',
    fails: ['A new list > an empty list is a Tombstone for each object'],
  },
  {
    name: 'tells-only-what-changed',
    find: '    for (const handler of this.#handlers)\n      if (before)',
    replace:
      '    if (before?.metadata.resourceVersion === object.metadata.resourceVersion) return;\n    for (const handler of this.#handlers)\n      if (before)',
    fails: [
      'Watch > an event that comes twice is an update to the same state',
      'A new list > a known object is an update, changed or not; a new one is an add, not of the initial list',
    ],
  },
  {
    name: 'a-new-uid-is-a-new-object',
    find: '    for (const handler of this.#handlers)\n      if (before)',
    replace:
      '    for (const handler of this.#handlers)\n      if (before?.metadata.uid === object.metadata.uid && before)',
    fails: [
      'Watch > another uid under the same key is an update, if no deletion was seen',
      'A new list > another object of the same name, not seen to go and come, is an update',
    ],
  },
  {
    name: 'keeps-a-key-as-often-as-it-was-added',
    find: '    if (this.#dirty.has(key)) return;\n',
    replace: '',
    fails: ['One at a time > a key that waits is not added again and keeps its place'],
  },
  {
    name: 'a-key-that-is-added-again-goes-to-the-end',
    find: '    if (this.#dirty.has(key)) return;\n',
    replace:
      '    const place = this.#waiting.indexOf(key);\n    if (place >= 0) this.#waiting.push(...this.#waiting.splice(place, 1));\n    if (this.#dirty.has(key)) return;\n',
    fails: ['One at a time > a key that waits is not added again and keeps its place'],
  },
  {
    name: 'looks-keys-up-in-a-plain-object',
    find: '    if (this.#dirty.has(key)) return;\n',
    replace: '    if (this.#dirty.has(key) || key in {}) return;\n',
    fails: ['One at a time > a key can have any name'],
  },
  {
    name: 'takes-the-newest-key',
    find: 'this.#waiting.shift()',
    replace: 'this.#waiting.pop()',
    fails: ['One at a time > keys come in the order in which they were added'],
  },
  {
    name: 'gives-a-key-to-two-workers',
    find: 'if (!this.#processing.has(key)) this.#waiting.push(key);',
    replace: 'this.#waiting.push(key);',
    fails: [
      'One at a time > a key that is added while somebody works on it is not given to a second worker',
    ],
  },
  {
    name: 'forgets-what-is-added-meanwhile',
    find: '    if (this.#dirty.has(key)) return;\n',
    replace: '    if (this.#dirty.has(key) || this.#processing.has(key)) return;\n',
    fails: ['One at a time > at done it comes back, once'],
  },
  {
    name: 'comes-back-before-the-others',
    find: 'this.#dirty.has(key)) this.#waiting.push(key);',
    replace: 'this.#dirty.has(key)) this.#waiting.unshift(key);',
    fails: ['One at a time > at done it joins the end'],
  },
  {
    name: 'one-worker-is-done-for-all',
    find: '    if (this.#processing.delete(key) && this.#dirty.has(key)) this.#waiting.push(key);',
    replace:
      '    if (!this.#processing.has(key)) return;\n    for (const each of this.#processing) if (this.#dirty.has(each)) this.#waiting.push(each);\n    this.#processing.clear();',
    fails: ['One at a time > done of one key leaves the others with their workers'],
  },
  {
    name: 'a-key-stays-wanted',
    find: '    this.#dirty.delete(key);\n',
    replace: '',
    fails: ['One at a time > a key that was not added during the work does not come back'],
  },
  {
    name: 'done-doubles-a-key-that-waits',
    find: 'this.#processing.delete(key) && this',
    replace: '(this.#processing.delete(key) || true) && this',
    fails: ['One at a time > done of a key that waits, or is not there, does nothing'],
  },
  {
    name: 'counts-what-is-worked-on',
    find: 'return this.#waiting.length;',
    replace: 'return this.#waiting.length + this.#processing.size;',
    fails: [
      'One at a time > several keys can be worked on at once, and length counts only those that wait',
    ],
  },
  {
    name: 'leaves-out-what-has-not-changed',
    find: 'onUpdate: (_before, after) => queue.add(keyOf(after)),',
    replace:
      'onUpdate: (before, after) => {\n      if (before.metadata.resourceVersion !== after.metadata.resourceVersion) queue.add(keyOf(after));\n    },',
    fails: ['One item of work > also the key of an object in which nothing has changed'],
  },
  {
    name: 'a-tombstone-has-no-name',
    find: "'lastKnown' in object ? object.key : keyOf(object)",
    replace: 'keyOf(object as KubernetesObject)',
    fails: [
      'One item of work > also the key of an object whose deletion was missed',
      'One item of work > story: a missed event does no harm, because sync looks at the state',
    ],
  },
  {
    name: 'works-with-empty-caches',
    find: '  if (!informers.every((informer) => informer.hasSynced())) return undefined;\n',
    replace: '',
    fails: ['One item of work > nothing is taken while a cache is still empty'],
  },
  {
    name: 'one-full-cache-is-enough',
    find: 'informers.every(',
    replace: 'informers.some(',
    fails: ['One item of work > nothing is taken while a cache is still empty'],
  },
  {
    name: 'takes-a-key-and-drops-it',
    find: '  if (!informers.every((informer) => informer.hasSynced())) return undefined;\n  const key = queue.get();\n',
    replace:
      '  const key = queue.get();\n  if (!informers.every((informer) => informer.hasSynced())) return undefined;\n',
    fails: ['One item of work > nothing is taken while a cache is still empty'],
  },
  {
    name: 'does-not-forget',
    find: '    queue.forget(key);\n',
    replace: '',
    fails: ['One item of work > failures in a row are counted, and a success ends the count'],
  },
  {
    name: 'forgets-only-what-does-not-come-back',
    find: '    queue.forget(key);\n    if (result) queue.addAfter(key, result.requeueAfterMs);',
    replace:
      '    if (result) queue.addAfter(key, result.requeueAfterMs);\n    else queue.forget(key);',
    fails: ['One item of work > a success that asks to be called again ends the count, too'],
  },
  {
    name: 'forgets-before-the-work',
    find: '  try {\n    const result = controller.sync(key);\n    queue.forget(key);\n',
    replace: '  try {\n    queue.forget(key);\n    const result = controller.sync(key);\n',
    fails: ['One item of work > failures in a row are counted, and a success ends the count'],
  },
  {
    name: 'drops-what-fails',
    find: '    queue.addRateLimited(key);\n',
    replace: '',
    fails: [
      'One item of work > if sync throws, the key comes back after the back-off, and the error is in the result',
    ],
  },
  {
    name: 'repeats-what-fails-at-once',
    find: 'queue.addRateLimited(key);',
    replace: 'queue.add(key);',
    fails: [
      'One item of work > if sync throws, the key comes back after the back-off, and the error is in the result',
    ],
  },
  {
    name: 'throws-the-error-on',
    find: 'return { key, error };',
    replace: 'throw error;',
    fails: [
      'One item of work > if sync throws, the key comes back after the back-off, and the error is in the result',
    ],
  },
  {
    name: 'swallows-the-error',
    find: 'return { key, error };',
    replace: 'return { key };',
    fails: [
      'One item of work > if sync throws, the key comes back after the back-off, and the error is in the result',
    ],
  },
  {
    name: 'makes-a-text-of-the-error',
    find: 'return { key, error };',
    replace: 'return { key, error: String(error) };',
    fails: [
      'One item of work > if sync throws, the key comes back after the back-off, and the error is in the result',
    ],
  },
  {
    name: 'does-not-come-back-though-asked',
    find: '    if (result) queue.addAfter(key, result.requeueAfterMs);\n',
    replace: '',
    fails: ['One item of work > sync can ask to be called again later'],
  },
  {
    name: 'takes-0-for-never',
    find: 'if (result) queue',
    replace: 'if (result?.requeueAfterMs) queue',
    fails: ['One item of work > sync can ask to be called again at once'],
  },
  {
    name: 'counts-coming-back-as-a-failure',
    find: 'queue.addAfter(key, result.requeueAfterMs)',
    replace: 'queue.addRateLimited(key)',
    fails: ['One item of work > sync can ask to be called again later'],
  },
  {
    name: 'never-done',
    find: '    queue.done(key);\n',
    replace: '',
    fails: ['One item of work > one key is taken, given to sync, and done'],
  },
  {
    name: 'done-before-the-work',
    find: 'const key = queue.get();',
    replace: 'const key = queue.get();\n  if (key !== undefined) queue.done(key);',
    fails: ['One item of work > a key that is added during sync comes back after it'],
  },
  {
    name: 'done-only-when-it-went-well',
    find: '    return { key };\n  } catch (error) {\n    queue.addRateLimited(key);\n    return { key, error };\n  } finally {\n    queue.done(key);\n  }',
    replace:
      '    queue.done(key);\n    return { key };\n  } catch (error) {\n    queue.addRateLimited(key);\n    return { key, error };\n  }',
    fails: [
      'One item of work > if sync throws, the key comes back after the back-off, and the error is in the result',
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
    fails: ['Watch > an object that has not changed is told again, as at each resync'],
  },
  {
    name: 'a-deletion-needs-the-uid-of-the-cache',
    find: "if (event.type === 'DELETED') this.#remove(keyOf(event.object), event.object);",
    replace: `const known = this.#cache.get(keyOf(event.object))?.metadata.uid;
    if (event.type === 'DELETED') {
      if (known === event.object.metadata.uid) this.#remove(keyOf(event.object), event.object);
    }`,
    fails: ['Watch > a deletion counts, even if the creation of this uid was not seen'],
  },
  {
    name: 'each-handler-must-hear-of-tombstones',
    find: 'for (const [key, lastKnown] of gone) this.#remove(key, { key, lastKnown });',
    replace: `for (const [key, lastKnown] of gone) {
      this.#cache.delete(key);
      for (const handler of this.#handlers) handler.onDelete!({ key, lastKnown });
    }`,
    fails: ['A new list > each handler hears of what it has a method for'],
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
    fails: ['One at a time > the queue does not grow with each time that a key comes back'],
  },
  {
    name: 'takes-sync-out-of-its-controller',
    find: 'const result = controller.sync(key);',
    replace: 'const { sync } = controller;\n    const result = sync(key);',
    fails: ['One item of work > sync is a method, and can use `this`'],
  },
  {
    name: 'repeats-conflicts-at-once',
    find: '    queue.addRateLimited(key);',
    replace: `    if ((error as { reason?: string }).reason === 'Conflict') queue.add(key);
    else queue.addRateLimited(key);`,
    fails: ['One item of work > whatever sync throws, the key comes back after the back-off'],
  },
  {
    name: 'gives-up-after-15-failures',
    find: '    queue.addRateLimited(key);',
    replace: '    if (queue.numRequeues(key) < 15) queue.addRateLimited(key);',
    fails: ['One item of work > however often sync throws, the key comes back'],
  },
  {
    name: 'counts-milliseconds-in-32-bits',
    find: 'result.requeueAfterMs)',
    replace: 'result.requeueAfterMs | 0)',
    fails: ['One item of work > sync can ask to be called again in a month'],
  },
  {
    name: 'leaves-out-of-the-list-what-is-being-deleted',
    find: 'of objects) this.#store(object, true)',
    replace: 'of objects) if(!object.metadata.deletionTimestamp) this.#store(object, true)',
    fails: [
      'First list > an object that is being deleted is like any other, and keeps all of its fields',
    ],
  },
  {
    name: 'a-late-handler-misses-what-is-being-deleted',
    find: 'values()) handler.onAdd',
    replace: 'values()) if(!object.metadata.deletionTimestamp) handler.onAdd',
    fails: [
      'First list > an object that is being deleted is like any other, and keeps all of its fields',
    ],
  },
  {
    name: 'saves-the-memory-of-annotations',
    find: '    this.#cache.set(key, object);\n',
    replace:
      "    Reflect.deleteProperty(object.metadata, 'annotations');\n    this.#cache.set(key, object);\n",
    fails: [
      'First list > an object that is being deleted is like any other, and keeps all of its fields',
    ],
  },
  {
    name: 'takes-a-deletion-timestamp-for-a-deletion',
    find: "event.type === 'DELETED'",
    replace: "event.type === 'DELETED' || event.object.metadata.deletionTimestamp",
    fails: ['Watch > an object that is being deleted stays until the event DELETED'],
  },
  {
    name: 'keeps-a-deleted-object-with-finalizers',
    find: "event.type === 'DELETED'",
    replace: "event.type === 'DELETED' && !event.object.metadata.finalizers?.length",
    fails: ['Watch > an object that is being deleted stays until the event DELETED'],
  },
  {
    name: 'merges-the-new-object-into-the-old-one',
    find: '    this.#cache.set(key, object);\n',
    replace: '    this.#cache.set(key, { ...before, ...object });\n',
    fails: ['Watch > a field that the object has lost is gone from the cache, too'],
  },
  {
    name: 'leaves-out-lower-resource-versions',
    find: '    this.#cache.set(key, object);\n',
    replace:
      '    if (before && +object.metadata.resourceVersion < +before.metadata.resourceVersion) return;\n    this.#cache.set(key, object);\n',
    fails: ['Watch > the last event counts, whatever its resourceVersion is'],
  },
  {
    name: 'takes-on-delete-out-of-its-handler',
    find: 'handler.onDelete?.(told)',
    replace: '{\n      const { onDelete } = handler;\n      onDelete?.(told);\n    }',
    fails: ['Watch > a handler can use `this` in onUpdate and onDelete, and can keep the objects'],
  },
  {
    name: 'changes-an-object-that-a-handler-has',
    find: '      if (before) handler.onUpdate?.(before, object);',
    replace: '      if (before) handler.onUpdate?.({ ...before }, Object.assign(before, object));',
    fails: ['Watch > a handler can use `this` in onUpdate and onDelete, and can keep the objects'],
  },
  {
    name: 'no-tombstone-for-what-was-being-deleted',
    find: '{ key, lastKnown });',
    replace: 'lastKnown.metadata.deletionTimestamp ? lastKnown : { key, lastKnown });',
    fails: [
      'A new list > an object that was being deleted gets a Tombstone, too, with all of its fields',
    ],
  },
  {
    name: 'tells-at-most-500-tombstones',
    find: 'of gone) this',
    replace: 'of [...gone].slice(0, 500)) this',
    fails: ['A new list > each of 600 objects that are gone gets its Tombstone'],
  },
  {
    name: 'enqueues-only-another-object',
    find: '(_before, after) => queue.add(keyOf(after))',
    replace: '(before, after) => before !== after && queue.add(keyOf(after))',
    fails: ['One item of work > also the key of an object in which nothing has changed'],
  },
  {
    name: 'enqueues-only-a-new-generation',
    find: '(_before, after) => queue.add(keyOf(after))',
    replace:
      '({ metadata: { generation = -1 } }, after) =>\n      generation !== after.metadata.generation && queue.add(keyOf(after))',
    fails: [
      'One item of work > also the key of an object that has an owner, is being deleted or has no namespace',
    ],
  },
  {
    name: 'does-not-enqueue-what-is-being-deleted',
    find: 'queue.add(keyOf(after))',
    replace: 'after.metadata.deletionTimestamp || queue.add(keyOf(after))',
    fails: [
      'One item of work > also the key of an object that has an owner, is being deleted or has no namespace',
    ],
  },
  {
    name: 'enqueues-the-owner',
    find: '(object) => queue.add(keyOf(object))',
    replace:
      '({ metadata }) =>\n      queue.add(keyOf({ metadata: { ...metadata, ...metadata.ownerReferences?.[0] } }))',
    fails: [
      'One item of work > also the key of an object that has an owner, is being deleted or has no namespace',
    ],
  },
  {
    name: 'every-deleted-object-has-a-namespace',
    find: 'object.key : keyOf(object)',
    replace: "object.key : [object.metadata.namespace, object.metadata.name].join('/')",
    fails: [
      'One item of work > also the key of an object that has an owner, is being deleted or has no namespace',
    ],
  },
  {
    name: 'throws-bugs-on',
    find: '    queue.addRateLimited(key);\n',
    replace: '    if (error instanceof TypeError) throw error;\n    queue.addRateLimited(key);\n',
    fails: ['One item of work > also a bug in sync only brings the key back'],
  },
  {
    name: 'takes-the-beginning-of-a-key-for-the-key',
    find: 'gone.delete(keyOf(object));',
    replace: 'for (const key of gone.keys()) if (key.startsWith(keyOf(object))) gone.delete(key);',
    fails: ['A new list > an object whose name only begins like another one is another object'],
  },
  {
    name: 'takes-a-list-for-the-first-if-the-cache-is-empty',
    find: 'gone.delete(keyOf(object));\n      this.#store(object, false);',
    replace: 'gone.delete(keyOf(object));\n      this.#store(object, this.#cache.size === 0);',
    fails: ['A new list > a new list is not the first one, even if the cache is empty'],
  },
];
