import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in the watch exercise, each a single change to the reference solution. */
export const mutants: Mutant[] = [
  {
    name: 'begins-at-the-first-drain',
    find: "    const next = options.startRevision || this.#history.revision + 1;\n    this.#watchers.set(id, { key, options, next });\n    return id;\n  }\n\n  /** Returns the events that the watcher hasn't received yet. */\n  drain(watchId: number): WatchResponse[] {\n    const watcher = this.#watchers.get(watchId);\n    if (!watcher) return [];\n",
    replace:
      '    const next = options.startRevision ?? 0;\n    this.#watchers.set(id, { key, options, next });\n    return id;\n  }\n\n  drain(watchId: number): WatchResponse[] {\n    const watcher = this.#watchers.get(watchId);\n    if (!watcher) return [];\n    watcher.next ||= this.#history.revision + 1;\n',
    fails: [
      "Watching new changes > doesn't lose writes between the call to watch and the first drain",
    ],
  },
  {
    name: 'tells-the-present-to-who-asked-for-what-comes',
    find: '|| this.#history.revision + 1',
    replace: '|| this.#history.revision',
    fails: [
      'Watching new changes > delivers what is written after the call to watch, and nothing from before',
    ],
  },
  {
    name: 'takes-start-0-for-the-beginning',
    find: 'options.startRevision || this',
    replace: 'options.startRevision ?? this',
    fails: ['Replaying the past > treats a startRevision of 0 like no startRevision'],
  },
  {
    name: 'tells-everything-again-at-each-drain',
    find: '    watcher.next = Math.max(watcher.next, revision + 1);\n',
    replace: '',
    fails: [
      'Watching new changes > delivers each event exactly once across drains',
      'Replaying the past > follows past events with new ones, with no gaps or duplicates (rules 3 and 6)',
    ],
  },
  {
    name: 'tells-the-last-revision-twice',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'Math.max(watcher.next, revision)',
    fails: ['Watching new changes > delivers each event exactly once across drains'],
  },
  {
    name: 'skips-the-open-write-when-it-moves-on',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'Math.max(watcher.next, revision + 2)',
    fails: [
      'Watching new changes > delivers each event exactly once across drains',
      "Watching new changes > delivers all of a write's events once the write ends",
    ],
  },
  {
    name: 'begins-after-the-next-write',
    find: '|| this.#history.revision + 1',
    replace: '|| this.#history.revision + 2',
    fails: [
      "Watching new changes > doesn't lose writes between the call to watch and the first drain",
    ],
  },
  {
    name: 'takes-the-start-for-the-last-one-seen',
    find: '.changes(next)',
    replace: '.changes(next + 1)',
    fails: ['Replaying the past > delivers the events from startRevision on, and none before'],
  },
  {
    name: 'replays-only-what-is-latest-of-each-key',
    find: '      .changes(next)\n',
    replace:
      '      .changes(next)\n      .filter((each, i, all) => !all.slice(i + 1).some(({ kv }) => kv.key === each.kv.key))\n',
    fails: ["Replaying the past > replays every event, not just each key's last one"],
  },
  {
    name: 'forgets-a-start-that-is-to-come',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'revision + 1',
    fails: [
      'Replaying the past > honors a future startRevision, however often the watcher drains before it',
    ],
  },
  {
    name: 'takes-a-start-to-come-for-now',
    find: '    const next = options.startRevision || this.#history.revision + 1;\n',
    replace:
      '    const now = this.#history.revision + 1;\n    const next = Math.min(options.startRevision || now, now);\n',
    fails: [
      'Replaying the past > honors a future startRevision when the first drain comes after it',
    ],
  },
  {
    name: 'forgets-the-range',
    find: 'isInRange(kv.key, key, options.rangeEnd)',
    replace: 'kv.key === key',
    fails: ['Watching new changes > sends a range watcher the events for its keys, in order'],
  },
  {
    name: 'takes-the-key-for-a-prefix',
    find: 'isInRange(kv.key, key, options.rangeEnd)',
    replace: 'isInRange(kv.key, key, options.rangeEnd) || kv.key.startsWith(key)',
    fails: ['Watching new changes > sends a single-key watcher only the events for that key'],
  },
  {
    name: 'orders-the-events-by-key',
    find: '.changes(next)\n',
    replace: '.changes(next)\n      .toSorted((a, b) => compareBytes(a.kv.key, b.kv.key))\n',
    fails: [
      'Watching new changes > sends a range watcher the events for its keys, in order',
      'Watching new changes > delivers all the events of a revision in one response',
    ],
  },
  {
    name: 'names-the-revision-of-the-last-event',
    find: 'return events.length === 0 ? [] : [{ watchId, revision, events }];',
    replace:
      'return events.length === 0\n      ? []\n      : [{ watchId, revision: events.at(-1)?.kv.modRevision ?? 0, events }];',
    fails: [
      "Watching new changes > includes the watcher's id and the store's revision in a response",
    ],
  },
  {
    name: 'makes-a-response-of-each-event',
    find: '[{ watchId, revision, events }]',
    replace: 'events.map((event) => ({ watchId, revision, events: [event] }))',
    fails: ['Watching new changes > delivers all the events of a revision in one response'],
  },
  {
    name: 'answers-with-an-empty-response',
    find: 'events.length === 0 ? [] : [{',
    replace: '[{',
    fails: [
      'Watching new changes > delivers what is written after the call to watch, and nothing from before',
      'Filters and previous values > skips everything with both noput and nodelete',
    ],
  },
  {
    name: 'takes-the-filters-the-wrong-way-round',
    find: "type === 'PUT' ? 'noput' : 'nodelete'",
    replace: "type === 'PUT' ? 'nodelete' : 'noput'",
    fails: [
      'Filters and previous values > skips puts with noput',
      'Filters and previous values > skips deletions with nodelete',
    ],
  },
  {
    name: 'heeds-only-the-first-filter',
    find: "!options.filters?.includes(type === 'PUT' ? 'noput' : 'nodelete')",
    replace: "options.filters?.[0] !== (type === 'PUT' ? 'noput' : 'nodelete')",
    fails: ['Filters and previous values > skips everything with both noput and nodelete'],
  },
  {
    name: 'takes-an-empty-list-of-filters-for-both',
    find: '!options.filters?.includes(',
    replace: 'options.filters?.length !== 0 && !options.filters?.includes(',
    fails: ['Filters and previous values > skips nothing when filters is empty'],
  },
  {
    name: 'looks-for-the-previous-value-in-the-present',
    find: 'range(key, { revision: modRevision - 1 })',
    replace: 'range(key)',
    fails: [
      'Filters and previous values > includes the key-value that an event replaced or deleted',
    ],
  },
  {
    name: 'looks-for-the-previous-value-at-the-event-itself',
    find: 'revision: modRevision - 1',
    replace: 'revision: modRevision',
    fails: [
      'Filters and previous values > includes the key-value that an event replaced or deleted',
    ],
  },
  {
    name: 'looks-for-the-previous-value-before-the-present',
    find: 'revision: modRevision - 1',
    replace: 'revision: this.#history.revision - 1',
    fails: [
      'Filters and previous values > includes the key-value that an event replaced or deleted',
    ],
  },
  {
    name: 'takes-another-key-for-the-previous-value',
    find: 'range(key, { revision: modRevision - 1 })',
    replace: "range(key, { rangeEnd: '\\0', revision: modRevision - 1 })",
    fails: ['Filters and previous values > omits prevKv for a new key, even if other keys exist'],
  },
  {
    name: 'takes-an-empty-previous-value-for-none',
    find: 'return prevKv ? {',
    replace: 'return prevKv?.value ? {',
    fails: ['Filters and previous values > returns an empty value as a previous value'],
  },
  {
    name: 'has-no-previous-value-right-after-a-compaction',
    find: 'return prevKv ? {',
    replace: 'return prevKv && modRevision - 1 > this.#history.compactRevision ? {',
    fails: ['Filters and previous values > reads prevKv at the compacted revision'],
  },
  {
    name: 'gives-previous-values-unasked',
    find: 'options.prevKv ? events.map((event) => this.#addPrevious(event)) : events',
    replace: 'events.map((event) => this.#addPrevious(event))',
    fails: [
      "Filters and previous values > omits prevKv for a watcher that doesn't ask for it (rule 9)",
    ],
  },
  {
    name: 'has-no-previous-value-for-a-deletion',
    find: 'return prevKv ? { ...event, prevKv } : event;',
    replace: "return prevKv && event.type === 'PUT' ? { ...event, prevKv } : event;",
    fails: [
      'Filters and previous values > includes the key-value that an event replaced or deleted',
    ],
  },
  {
    name: 'gives-no-previous-value-beside-a-filter',
    find: 'return options.prevKv ?',
    replace: 'return options.prevKv && !options.filters?.length ?',
    fails: ['Filters and previous values > combines filters and prevKv'],
  },
  {
    name: 'moves-the-cursors-of-all-watchers',
    find: '    watcher.next = Math.max(watcher.next, revision + 1);\n',
    replace:
      '    for (const each of this.#watchers.values()) each.next = Math.max(each.next, revision + 1);\n',
    fails: ['Watching new changes > tracks a separate position for each watcher'],
  },
  {
    name: 'counts-living-watchers-for-an-id',
    find: 'const id = this.#nextId++;',
    replace: 'const id = this.#watchers.size + 0 * this.#nextId++;',
    fails: ['Canceling and compaction > never reuses the id of a watcher that has ended (rule 1)'],
  },
  {
    name: 'cancels-all-watchers-of-the-key',
    find: '    this.#watchers.delete(watchId);\n',
    replace:
      '    const ended = this.#watchers.get(watchId);\n    for (const [id, each] of this.#watchers) if (each.key === ended?.key) this.#watchers.delete(id);\n',
    fails: [
      'Canceling and compaction > sends a watcher nothing after cancel (rule 10)',
      'Canceling and compaction > sends nothing more after canceling a watcher that fell behind (rule 12)',
    ],
  },
  {
    name: 'tells-what-is-left-after-cancel',
    find: '    this.#watchers.delete(watchId);\n',
    replace:
      '    const watcher = this.#watchers.get(watchId);\n    if (watcher) watcher.next = this.#history.revision + 1;\n',
    fails: ['Canceling and compaction > sends a watcher nothing after cancel (rule 10)'],
  },
  {
    name: 'throws-at-a-watcher-that-there-is-not',
    find: '    if (!watcher) return [];',
    replace: "    if (!watcher) throw new Error('no such watcher');",
    fails: [
      'Canceling and compaction > does nothing when drain or cancel gets an unknown id (rule 11)',
    ],
  },
  {
    name: 'throws-when-it-is-too-late',
    find: 'if (watcher.next <= compactRevision) {',
    replace: 'if (watcher.next < 0) {',
    fails: [
      "Canceling and compaction > cancels a watcher that didn't drain before a compaction (rule 12)",
    ],
  },
  {
    name: 'is-too-late-only-for-keys-that-have-changed',
    find: 'if (watcher.next <= compactRevision) {',
    replace:
      'if (watcher.next <= compactRevision && this.#history.range(watcher.key).count === 0) watcher.next = compactRevision + 1;\n    if (watcher.next <= compactRevision) {',
    fails: [
      "Canceling and compaction > cancels a watcher that is too far behind even if its key hasn't changed (rule 12)",
    ],
  },
  {
    name: 'refuses-a-compacted-start-in-watch',
    find: '    this.#watchers.set(id, { key, options, next });',
    replace:
      "    if (next <= this.#history.compactRevision) throw new Error('compacted');\n    this.#watchers.set(id, { key, options, next });",
    fails: [
      'Canceling and compaction > accepts a compacted startRevision in watch, and cancels it on drain (rule 12)',
    ],
  },
  {
    name: 'is-too-late-at-every-drain',
    find: '      this.cancel(watchId);\n',
    replace: '',
    fails: [
      'Canceling and compaction > sends nothing more after canceling a watcher that fell behind (rule 12)',
    ],
  },
  {
    name: 'goes-on-after-the-gap-as-if-nothing-was-lost',
    find: '      this.cancel(watchId);\n      return [{ watchId, revision, events: [], canceled: true, compactRevision }];\n',
    replace: '      watcher.next = compactRevision + 1;\n',
    fails: [
      "Canceling and compaction > cancels a watcher that didn't drain before a compaction (rule 12)",
      'Canceling and compaction > lets a client that fell too far behind relist and watch from there',
    ],
  },
  {
    name: 'tells-what-is-left-with-the-cancellation',
    find: 'revision, events: [], canceled: true',
    replace:
      'revision, events: this.#readEvents({ ...watcher, next: compactRevision + 1 }), canceled: true',
    fails: [
      "Canceling and compaction > cancels a watcher that didn't drain before a compaction (rule 12)",
    ],
  },
  {
    name: 'judges-by-the-start-instead-of-the-cursor',
    find: 'if (watcher.next <= compactRevision) {',
    replace: 'if ((watcher.options.startRevision || revision + 1) <= compactRevision) {',
    fails: [
      "Canceling and compaction > cancels a watcher that didn't drain before a compaction (rule 12)",
    ],
  },
  {
    name: 'moves-on-only-with-events',
    find: '    watcher.next = Math.max(watcher.next, revision + 1);\n',
    replace: '    if (events.length > 0) watcher.next = Math.max(watcher.next, revision + 1);\n',
    fails: [
      "Canceling and compaction > keeps a watcher that drains, even if its key doesn't change for a long time (rule 13)",
      'Canceling and compaction > keeps a watcher that drains, even if its filters skip every event (rule 13)',
    ],
  },
  {
    name: 'moves-on-to-the-last-event-only',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'Math.max(watcher.next, (events.at(-1)?.kv.modRevision ?? revision) + 1)',
    fails: [
      'Canceling and compaction > keeps a watcher that drains, even if its last event is old (rule 13)',
    ],
  },
  {
    name: 'ends-who-is-just-in-time',
    find: 'watcher.next <= compactRevision',
    replace: 'watcher.next <= compactRevision + 1',
    fails: [
      'Canceling and compaction > serves a startRevision just after the compacted revision (rule 12)',
    ],
  },
  {
    name: 'ends-who-is-too-late-one-revision-late',
    find: 'watcher.next <= compactRevision',
    replace: 'watcher.next <= compactRevision - 2',
    fails: [
      'Canceling and compaction > accepts a compacted startRevision in watch, and cancels it on drain (rule 12)',
    ],
  },
  {
    name: 'ends-nobody-at-the-compacted-revision-itself',
    find: 'watcher.next <= compactRevision',
    replace: 'watcher.next < compactRevision',
    fails: [
      'Canceling and compaction > cancels a watcher that needs exactly the compacted revision (rule 12)',
    ],
  },
  {
    name: 'cuts-revisions-to-32-bits',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'Math.max(watcher.next, (revision + 1) | 0)',
    fails: ['Canceling and compaction > handles the large revisions of a long-running store'],
  },
  {
    name: 'compares-only-the-beginning-of-a-key',
    find: 'isInRange(kv.key, key, options.rangeEnd)',
    replace: 'isInRange(kv.key.slice(0, 1000), key.slice(0, 1000), options.rangeEnd)',
    fails: [
      'Canceling and compaction > distinguishes long keys that differ only in their last character',
    ],
  },
  {
    name: 'tells-a-thousand-events-at-most',
    find: '      .changes(next)\n',
    replace: '      .changes(next)\n      .slice(0, 1000)\n',
    fails: [
      'Canceling and compaction > delivers everything that a watcher missed during a long absence',
    ],
  },
  {
    name: 'counts-ids-downwards',
    find: 'this.#nextId++',
    replace: 'this.#nextId--',
    fails: [],
    equivalent: 'the ids still differ, and a learner can choose the numbers',
  },
  {
    name: 'takes-what-it-told-last-for-the-previous-value',
    find: '  #addPrevious(event: KeyValueEvent): KeyValueEvent {\n    const { key, modRevision } = event.kv;\n    const [prevKv] = this.#history.range(key, { revision: modRevision - 1 }).kvs;\n',
    replace:
      "  #told = new Map<string, KeyValueEvent>();\n  #addPrevious(event: KeyValueEvent): KeyValueEvent {\n    const { key, modRevision } = event.kv;\n    const told = this.#told.get(key);\n    const isKnown = told && told.type === 'PUT' && told.kv.modRevision < modRevision;\n    const prevKv = isKnown ? told.kv : this.#history.range(key, { revision: modRevision - 1 }).kvs[0];\n    this.#told.set(key, event);\n",
    fails: ['Filters and previous values > combines filters and prevKv'],
  },
  {
    name: 'is-too-late-only-at-the-first-drain',
    find: '    if (watcher.next <= compactRevision) {',
    replace:
      "    const isFirst = !('drained' in watcher);\n    Object.assign(watcher, { drained: true });\n    if (isFirst && watcher.next <= compactRevision) {",
    fails: [
      'Canceling and compaction > cancels a watcher that has drained before but then falls behind (rule 12)',
    ],
  },
  {
    name: 'ends-a-watcher-that-is-far-behind',
    find: 'if (watcher.next <= compactRevision)',
    replace: 'if (watcher.next <= compactRevision || revision - watcher.next > 1000)',
    fails: [
      'Canceling and compaction > delivers everything that a watcher missed during a long absence',
    ],
  },
  {
    name: 'compares-its-position-as-text',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'String(watcher.next) > String(revision + 1) ? watcher.next : revision + 1',
    fails: ['Replaying the past > accepts a startRevision far in the future'],
  },
  {
    name: 'takes-a-far-start-for-now',
    find: 'options.startRevision || this.#history.revision + 1',
    replace:
      '(options.startRevision! <= this.#history.revision + 100 && options.startRevision) || this.#history.revision + 1',
    fails: ['Replaying the past > accepts a startRevision far in the future'],
  },
  {
    name: 'shares-its-watchers-with-other-hubs',
    find: '  readonly #watchers = new Map<number, Watcher>();',
    replace:
      '  static readonly #all = new Map<number, Watcher>();\n  readonly #watchers = WatchHub.#all;',
    fails: ["Watching new changes > keeps each hub's watchers separate"],
  },
  {
    name: 'keeps-its-position-in-the-options',
    find: 'this.#watchers.set(id, { key, options, next });',
    replace: 'this.#watchers.set(id, Object.assign(options, { key, options, next }));',
    fails: ['Watching new changes > lets two watchers share the same options object'],
  },
  {
    name: 'writes-prev-kv-into-the-event-of-the-store',
    find: '{ ...event, prevKv }',
    replace: 'Object.assign(event, { prevKv })',
    fails: [
      "Filters and previous values > doesn't leak prevKv to other watchers when changes returns the same objects",
    ],
  },
  {
    name: 'compares-the-compaction-as-text',
    find: 'watcher.next <= compactRevision',
    replace: 'String(watcher.next) <= String(compactRevision)',
    fails: [
      'Canceling and compaction > keeps a watcher with a future startRevision through a compaction (rule 7)',
    ],
  },
  {
    name: 'remembers-the-cancel-of-an-unknown-id',
    find: '    this.#watchers.delete(watchId);\n  }\n\n  #readEvents({ key, options, next }: Watcher): KeyValueEvent[] {\n',
    replace:
      '    this.#watchers.delete(watchId);\n    this.#ended.add(watchId);\n  }\n  #ended = new Set<number>();\n\n  #readEvents(watcher: Watcher): KeyValueEvent[] {\n    if ([...this.#ended].some((id) => this.#watchers.get(id) === watcher)) return [];\n    const { key, options, next } = watcher;\n',
    fails: [
      "Canceling and compaction > doesn't end a later watcher when an unused id is canceled (rule 11)",
    ],
  },
  {
    name: 'keeps-previous-values-by-key-and-revision-in-one-text',
    find: '  #addPrevious(event: KeyValueEvent): KeyValueEvent {\n    const { key, modRevision } = event.kv;\n    const [prevKv] = this.#history.range(key, { revision: modRevision - 1 }).kvs;\n',
    replace:
      "  #previous = new Map<string, KeyValueEvent['prevKv']>();\n  #addPrevious(event: KeyValueEvent): KeyValueEvent {\n    const { key, modRevision } = event.kv;\n    const id = key + modRevision;\n    if (!this.#previous.has(id)) this.#previous.set(id, this.#history.range(key, { revision: modRevision - 1 }).kvs[0]);\n    const prevKv = this.#previous.get(id);\n",
    fails: [
      "Filters and previous values > doesn't confuse key web1 at revision 3 with key web at revision 13",
    ],
  },
  {
    name: 'ends-a-watcher-after-100-empty-drains',
    find: '    return events.length === 0',
    replace:
      '    const counted = watcher as { empty?: number };\n    counted.empty = events.length > 0 ? 0 : (counted.empty ?? 0) + 1;\n    if (counted.empty > 100) this.cancel(watchId);\n    return events.length === 0',
    fails: [
      'Canceling and compaction > keeps a watcher however often it drains without getting an event',
    ],
  },
];
