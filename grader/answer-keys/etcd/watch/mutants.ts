import type { Mutant } from '../../../author/mutant.ts';

/** Mistakes that people make when they write a hub, each as one change to the reference. */
export const mutants: Mutant[] = [
  {
    name: 'begins-at-the-first-drain',
    find: '    const next = options.startRevision || this.#history.revision + 1;\n    this.#watchers.set(id, { key, options, next });\n    return id;\n  }\n\n  /** Returns the events that the watcher hasn't received yet. */\n  drain(watchId: number): WatchResponse[] {\n    const watcher = this.#watchers.get(watchId);\n    if (!watcher) return [];\n',
    replace:
      '    const next = options.startRevision ?? 0;\n    this.#watchers.set(id, { key, options, next });\n    return id;\n  }\n\n  drain(watchId: number): WatchResponse[] {\n    const watcher = this.#watchers.get(watchId);\n    if (!watcher) return [];\n    watcher.next ||= this.#history.revision + 1;\n',
    fails: [
      'Watching new changes > what is written between the call of watch and the first drain is not lost',
    ],
  },
  {
    name: 'tells-the-present-to-who-asked-for-what-comes',
    find: '|| this.#history.revision + 1',
    replace: '|| this.#history.revision',
    fails: [
      'Watching new changes > a watcher gets what is written after the call of watch, and nothing from before',
    ],
  },
  {
    name: 'takes-start-0-for-the-beginning',
    find: 'options.startRevision || this',
    replace: 'options.startRevision ?? this',
    fails: ['Replaying the past > a startRevision of 0 means the same as none'],
  },
  {
    name: 'tells-everything-again-at-each-drain',
    find: '    watcher.next = Math.max(watcher.next, revision + 1);\n',
    replace: '',
    fails: [
      'Watching new changes > each event comes once, drain by drain',
      'Replaying the past > after the past comes the present, with no gap and no event twice (rules 3 and 6)',
    ],
  },
  {
    name: 'tells-the-last-revision-twice',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'Math.max(watcher.next, revision)',
    fails: ['Watching new changes > each event comes once, drain by drain'],
  },
  {
    name: 'skips-the-open-write-when-it-moves-on',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'Math.max(watcher.next, revision + 2)',
    fails: [
      'Watching new changes > each event comes once, drain by drain',
      'Watching new changes > the events of an open write come when it has ended, all of them',
    ],
  },
  {
    name: 'begins-after-the-next-write',
    find: '|| this.#history.revision + 1',
    replace: '|| this.#history.revision + 2',
    fails: [
      'Watching new changes > what is written between the call of watch and the first drain is not lost',
    ],
  },
  {
    name: 'takes-the-start-for-the-last-one-seen',
    find: '.changes(next)',
    replace: '.changes(next + 1)',
    fails: [
      'Replaying the past > a watcher gets the events from startRevision on, and none before',
    ],
  },
  {
    name: 'replays-only-what-is-latest-of-each-key',
    find: '      .changes(next)\n',
    replace:
      '      .changes(next)\n      .filter((each, i, all) => !all.slice(i + 1).some(({ kv }) => kv.key === each.kv.key))\n',
    fails: ['Replaying the past > the replay has each event, not only the last one of a key'],
  },
  {
    name: 'forgets-a-start-that-is-to-come',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'revision + 1',
    fails: [
      'Replaying the past > a startRevision in the future holds, however often the watcher drains before',
    ],
  },
  {
    name: 'takes-a-start-to-come-for-now',
    find: '    const next = options.startRevision || this.#history.revision + 1;\n',
    replace:
      '    const now = this.#history.revision + 1;\n    const next = Math.min(options.startRevision || now, now);\n',
    fails: [
      'Replaying the past > a startRevision in the future holds, if the first drain comes after it',
    ],
  },
  {
    name: 'forgets-the-range',
    find: 'isInRange(kv.key, key, options.rangeEnd)',
    replace: 'kv.key === key',
    fails: [
      'Watching new changes > a watcher of a range gets the events of its keys, in the order in which they were made',
    ],
  },
  {
    name: 'takes-the-key-for-a-prefix',
    find: 'isInRange(kv.key, key, options.rangeEnd)',
    replace: 'isInRange(kv.key, key, options.rangeEnd) || kv.key.startsWith(key)',
    fails: ['Watching new changes > a watcher of one key gets only the events of this key'],
  },
  {
    name: 'orders-the-events-by-key',
    find: '.changes(next)\n',
    replace: '.changes(next)\n      .toSorted((a, b) => compareBytes(a.kv.key, b.kv.key))\n',
    fails: [
      'Watching new changes > a watcher of a range gets the events of its keys, in the order in which they were made',
      'Watching new changes > all events of one revision come in one response',
    ],
  },
  {
    name: 'names-the-revision-of-the-last-event',
    find: 'return events.length === 0 ? [] : [{ watchId, revision, events }];',
    replace:
      'return events.length === 0\n      ? []\n      : [{ watchId, revision: events.at(-1)?.kv.modRevision ?? 0, events }];',
    fails: [
      'Watching new changes > a response has the id of its watcher and the revision of the store',
    ],
  },
  {
    name: 'makes-a-response-of-each-event',
    find: '[{ watchId, revision, events }]',
    replace: 'events.map((event) => ({ watchId, revision, events: [event] }))',
    fails: ['Watching new changes > all events of one revision come in one response'],
  },
  {
    name: 'answers-with-an-empty-response',
    find: 'events.length === 0 ? [] : [{',
    replace: '[{',
    fails: [
      'Watching new changes > a watcher gets what is written after the call of watch, and nothing from before',
      'Filters and previous values > both together leave out everything',
    ],
  },
  {
    name: 'takes-the-filters-the-wrong-way-round',
    find: "type === 'PUT' ? 'noput' : 'nodelete'",
    replace: "type === 'PUT' ? 'nodelete' : 'noput'",
    fails: [
      'Filters and previous values > noput leaves out puts',
      'Filters and previous values > nodelete leaves out deletions',
    ],
  },
  {
    name: 'heeds-only-the-first-filter',
    find: "!options.filters?.includes(type === 'PUT' ? 'noput' : 'nodelete')",
    replace: "options.filters?.[0] !== (type === 'PUT' ? 'noput' : 'nodelete')",
    fails: ['Filters and previous values > both together leave out everything'],
  },
  {
    name: 'takes-an-empty-list-of-filters-for-both',
    find: '!options.filters?.includes(',
    replace: 'options.filters?.length !== 0 && !options.filters?.includes(',
    fails: ['Filters and previous values > an empty list leaves out nothing'],
  },
  {
    name: 'looks-for-the-previous-value-in-the-present',
    find: 'range(key, { revision: modRevision - 1 })',
    replace: 'range(key)',
    fails: ['Filters and previous values > an event has the key-value that it replaced or deleted'],
  },
  {
    name: 'looks-for-the-previous-value-at-the-event-itself',
    find: 'revision: modRevision - 1',
    replace: 'revision: modRevision',
    fails: ['Filters and previous values > an event has the key-value that it replaced or deleted'],
  },
  {
    name: 'looks-for-the-previous-value-before-the-present',
    find: 'revision: modRevision - 1',
    replace: 'revision: this.#history.revision - 1',
    fails: ['Filters and previous values > an event has the key-value that it replaced or deleted'],
  },
  {
    name: 'takes-another-key-for-the-previous-value',
    find: 'range(key, { revision: modRevision - 1 })',
    replace: "range(key, { rangeEnd: '\\0', revision: modRevision - 1 })",
    fails: ['Filters and previous values > a new key has no prevKv, even if other keys exist'],
  },
  {
    name: 'takes-an-empty-previous-value-for-none',
    find: 'return prevKv ? {',
    replace: 'return prevKv?.value ? {',
    fails: ['Filters and previous values > an empty value is a previous value, too'],
  },
  {
    name: 'has-no-previous-value-right-after-a-compaction',
    find: 'return prevKv ? {',
    replace: 'return prevKv && modRevision - 1 > this.#history.compactRevision ? {',
    fails: ['Filters and previous values > the revision before an event can be the compacted one'],
  },
  {
    name: 'gives-previous-values-unasked',
    find: 'options.prevKv ? events.map((event) => this.#addPrevious(event)) : events',
    replace: 'events.map((event) => this.#addPrevious(event))',
    fails: [
      'Filters and previous values > a watcher that does not ask for prevKv does not get it (rule 9)',
    ],
  },
  {
    name: 'has-no-previous-value-for-a-deletion',
    find: 'return prevKv ? { ...event, prevKv } : event;',
    replace: "return prevKv && event.type === 'PUT' ? { ...event, prevKv } : event;",
    fails: ['Filters and previous values > an event has the key-value that it replaced or deleted'],
  },
  {
    name: 'gives-no-previous-value-beside-a-filter',
    find: 'return options.prevKv ?',
    replace: 'return options.prevKv && !options.filters?.length ?',
    fails: ['Filters and previous values > filters and prevKv work together'],
  },
  {
    name: 'moves-the-cursors-of-all-watchers',
    find: '    watcher.next = Math.max(watcher.next, revision + 1);\n',
    replace:
      '    for (const each of this.#watchers.values()) each.next = Math.max(each.next, revision + 1);\n',
    fails: ['Watching new changes > each watcher has its own place in the history'],
  },
  {
    name: 'counts-living-watchers-for-an-id',
    find: 'const id = this.#nextId++;',
    replace: 'const id = this.#watchers.size + 0 * this.#nextId++;',
    fails: ['Canceling and compaction > a new watcher never has the id of one that has ended (rule 1)'],
  },
  {
    name: 'cancels-all-watchers-of-the-key',
    find: '    this.#watchers.delete(watchId);\n',
    replace:
      '    const ended = this.#watchers.get(watchId);\n    for (const [id, each] of this.#watchers) if (each.key === ended?.key) this.#watchers.delete(id);\n',
    fails: [
      'Canceling and compaction > after cancel, a watcher gets nothing more (rule 10)',
      'Canceling and compaction > a watcher that was too late has ended (rule 12)',
    ],
  },
  {
    name: 'tells-what-is-left-after-cancel',
    find: '    this.#watchers.delete(watchId);\n',
    replace:
      '    const watcher = this.#watchers.get(watchId);\n    if (watcher) watcher.next = this.#history.revision + 1;\n',
    fails: ['Canceling and compaction > after cancel, a watcher gets nothing more (rule 10)'],
  },
  {
    name: 'throws-at-a-watcher-that-there-is-not',
    find: '    if (!watcher) return [];',
    replace: "    if (!watcher) throw new Error('no such watcher');",
    fails: [
      'Canceling and compaction > drain and cancel do nothing if no watcher has the id (rule 11)',
    ],
  },
  {
    name: 'throws-when-it-is-too-late',
    find: 'if (watcher.next <= compactRevision) {',
    replace: 'if (watcher.next < 0) {',
    fails: [
      'Canceling and compaction > a watcher that did not drain before a compaction is too late (rule 12)',
    ],
  },
  {
    name: 'is-too-late-only-for-keys-that-have-changed',
    find: 'if (watcher.next <= compactRevision) {',
    replace:
      'if (watcher.next <= compactRevision && this.#history.range(watcher.key).count === 0) watcher.next = compactRevision + 1;\n    if (watcher.next <= compactRevision) {',
    fails: [
      'Canceling and compaction > a watcher can be too late even if its key has not changed (rule 12)',
    ],
  },
  {
    name: 'refuses-a-compacted-start-in-watch',
    find: '    this.#watchers.set(id, { key, options, next });',
    replace:
      "    if (next <= this.#history.compactRevision) throw new Error('compacted');\n    this.#watchers.set(id, { key, options, next });",
    fails: [
      'Canceling and compaction > a startRevision that is gone is too late, but watch does not refuse it (rule 12)',
    ],
  },
  {
    name: 'is-too-late-at-every-drain',
    find: '      this.cancel(watchId);\n',
    replace: '',
    fails: ['Canceling and compaction > a watcher that was too late has ended (rule 12)'],
  },
  {
    name: 'goes-on-after-the-gap-as-if-nothing-was-lost',
    find: '      this.cancel(watchId);\n      return [{ watchId, revision, events: [], canceled: true, compactRevision }];\n',
    replace: '      watcher.next = compactRevision + 1;\n',
    fails: [
      'Canceling and compaction > a watcher that did not drain before a compaction is too late (rule 12)',
      'Canceling and compaction > a client that was away for too long lists again and watches from there',
    ],
  },
  {
    name: 'tells-what-is-left-with-the-cancellation',
    find: 'revision, events: [], canceled: true',
    replace:
      'revision, events: this.#readNews({ ...watcher, next: compactRevision + 1 }), canceled: true',
    fails: [
      'Canceling and compaction > a watcher that did not drain before a compaction is too late (rule 12)',
    ],
  },
  {
    name: 'judges-by-the-start-instead-of-the-cursor',
    find: 'if (watcher.next <= compactRevision) {',
    replace: 'if ((watcher.options.startRevision || revision + 1) <= compactRevision) {',
    fails: [
      'Canceling and compaction > a watcher that did not drain before a compaction is too late (rule 12)',
    ],
  },
  {
    name: 'moves-on-only-with-events',
    find: '    watcher.next = Math.max(watcher.next, revision + 1);\n',
    replace: '    if (events.length > 0) watcher.next = Math.max(watcher.next, revision + 1);\n',
    fails: [
      'Canceling and compaction > a watcher that drains is in time, even if its key does not change for a long time (rule 13)',
      'Canceling and compaction > a watcher that drains is in time, even if its filters leave out all events (rule 13)',
    ],
  },
  {
    name: 'moves-on-to-the-last-event-only',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'Math.max(watcher.next, (events.at(-1)?.kv.modRevision ?? revision) + 1)',
    fails: [
      'Canceling and compaction > a watcher that drains is in time, even if its last event is old (rule 13)',
    ],
  },
  {
    name: 'ends-who-is-just-in-time',
    find: 'watcher.next <= compactRevision',
    replace: 'watcher.next <= compactRevision + 1',
    fails: [
      'Canceling and compaction > a startRevision right after the compaction is in time (rule 12)',
    ],
  },
  {
    name: 'ends-who-is-too-late-one-revision-late',
    find: 'watcher.next <= compactRevision',
    replace: 'watcher.next <= compactRevision - 2',
    fails: [
      'Canceling and compaction > a startRevision that is gone is too late, but watch does not refuse it (rule 12)',
    ],
  },
  {
    name: 'ends-nobody-at-the-compacted-revision-itself',
    find: 'watcher.next <= compactRevision',
    replace: 'watcher.next < compactRevision',
    fails: [
      'Canceling and compaction > a watcher that needs the very revision of the compaction is too late (rule 12)',
    ],
  },
  {
    name: 'cuts-revisions-to-32-bits',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'Math.max(watcher.next, (revision + 1) | 0)',
    fails: ['Canceling and compaction > a store that has lived for long has large revisions'],
  },
  {
    name: 'compares-only-the-beginning-of-a-key',
    find: 'isInRange(kv.key, key, options.rangeEnd)',
    replace: 'isInRange(kv.key.slice(0, 1000), key.slice(0, 1000), options.rangeEnd)',
    fails: [
      'Canceling and compaction > long keys that differ only in their last letter are different keys',
    ],
  },
  {
    name: 'tells-a-thousand-events-at-most',
    find: '      .changes(next)\n',
    replace: '      .changes(next)\n      .slice(0, 1000)\n',
    fails: ['Canceling and compaction > a watcher that was away for long gets all that it missed'],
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
    fails: ['Filters and previous values > filters and prevKv work together'],
  },
  {
    name: 'is-too-late-only-at-the-first-drain',
    find: '    if (watcher.next <= compactRevision) {',
    replace:
      "    const isFirst = !('drained' in watcher);\n    Object.assign(watcher, { drained: true });\n    if (isFirst && watcher.next <= compactRevision) {",
    fails: [
      'Canceling and compaction > a watcher that has drained can be too late the next time (rule 12)',
    ],
  },
  {
    name: 'ends-a-watcher-that-is-far-behind',
    find: 'if (watcher.next <= compactRevision)',
    replace: 'if (watcher.next <= compactRevision || revision - watcher.next > 1000)',
    fails: ['Canceling and compaction > a watcher that was away for long gets all that it missed'],
  },
  {
    name: 'compares-its-position-as-text',
    find: 'Math.max(watcher.next, revision + 1)',
    replace: 'String(watcher.next) > String(revision + 1) ? watcher.next : revision + 1',
    fails: ['Replaying the past > a startRevision can be far in the future'],
  },
  {
    name: 'takes-a-far-start-for-now',
    find: 'options.startRevision || this.#history.revision + 1',
    replace:
      '(options.startRevision! <= this.#history.revision + 100 && options.startRevision) || this.#history.revision + 1',
    fails: ['Replaying the past > a startRevision can be far in the future'],
  },
  {
    name: 'shares-its-watchers-with-other-hubs',
    find: '  readonly #watchers = new Map<number, Watcher>();',
    replace:
      '  static readonly #all = new Map<number, Watcher>();\n  readonly #watchers = WatchHub.#all;',
    fails: ['Watching new changes > each hub has its own watchers'],
  },
  {
    name: 'keeps-its-position-in-the-options',
    find: 'this.#watchers.set(id, { key, options, next });',
    replace: 'this.#watchers.set(id, Object.assign(options, { key, options, next }));',
    fails: ['Watching new changes > two watchers can be made with the same object of options'],
  },
  {
    name: 'writes-prev-kv-into-the-event-of-the-store',
    find: '{ ...event, prevKv }',
    replace: 'Object.assign(event, { prevKv })',
    fails: [
      'Filters and previous values > prevKv is only for its watcher, even if changes gives the same objects each time',
    ],
  },
  {
    name: 'compares-the-compaction-as-text',
    find: 'watcher.next <= compactRevision',
    replace: 'String(watcher.next) <= String(compactRevision)',
    fails: ['Canceling and compaction > a startRevision in the future is in time (rule 7)'],
  },
  {
    name: 'remembers-the-cancel-of-an-unknown-id',
    find: '    this.#watchers.delete(watchId);\n  }\n\n  #readNews({ key, options, next }: Watcher): KeyValueEvent[] {\n',
    replace:
      '    this.#watchers.delete(watchId);\n    this.#ended.add(watchId);\n  }\n  #ended = new Set<number>();\n\n  #readNews(watcher: Watcher): KeyValueEvent[] {\n    if ([...this.#ended].some((id) => this.#watchers.get(id) === watcher)) return [];\n    const { key, options, next } = watcher;\n',
    fails: [
      'Canceling and compaction > a cancel of an id that no watcher has yet does not end a later watcher (rule 11)',
    ],
  },
  {
    name: 'keeps-previous-values-by-key-and-revision-in-one-text',
    find: '  #addPrevious(event: KeyValueEvent): KeyValueEvent {\n    const { key, modRevision } = event.kv;\n    const [prevKv] = this.#history.range(key, { revision: modRevision - 1 }).kvs;\n',
    replace:
      "  #previous = new Map<string, KeyValueEvent['prevKv']>();\n  #addPrevious(event: KeyValueEvent): KeyValueEvent {\n    const { key, modRevision } = event.kv;\n    const id = key + modRevision;\n    if (!this.#previous.has(id)) this.#previous.set(id, this.#history.range(key, { revision: modRevision - 1 }).kvs[0]);\n    const prevKv = this.#previous.get(id);\n",
    fails: [
      'Filters and previous values > the key web1 at revision 3 is not the key web at revision 13',
    ],
  },
  {
    name: 'ends-a-watcher-after-100-empty-drains',
    find: '    return events.length === 0',
    replace:
      '    const counted = watcher as { empty?: number };\n    counted.empty = events.length > 0 ? 0 : (counted.empty ?? 0) + 1;\n    if (counted.empty > 100) this.cancel(watchId);\n    return events.length === 0',
    fails: ['Canceling and compaction > a watcher goes on, however often it drains without an event'],
  },
];
