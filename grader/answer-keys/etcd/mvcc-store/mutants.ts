import type { Mutant } from '../../../author/mutant.ts';

const recordDeletions = 'this.#history.push(...kvs.map((kv) => deletion(kv.key, revision)));';

/** Common mistakes in the MVCC store exercise, each a single change to the reference solution. */
export const mutants: Mutant[] = [
  {
    name: 'begins-at-revision-0',
    find: '#revision = 1;',
    replace: '#revision = 0;',
    fails: [
      'Revisions and versions > starts at revision 1, and creates the next revision on each put (rule 1)',
    ],
  },
  {
    name: 'ignores-a-put-of-the-same-value',
    find: '    const revision = this.#nextRevision();\n    this.#history.push({',
    replace:
      '    if (previous?.value === value) return { revision: this.#revision };\n    const revision = this.#nextRevision();\n    this.#history.push({',
    fails: [
      'Revisions and versions > updates modRevision and version but not createRevision on another put, even of the same value (rule 2)',
    ],
  },
  {
    name: 'creates-a-key-anew-with-each-put',
    find: 'createRevision: previous?.createRevision ?? revision',
    replace: 'createRevision: revision',
    fails: [
      'Revisions and versions > updates modRevision and version but not createRevision on another put, even of the same value (rule 2)',
      'Reading the past > reads a key as it was at each revision (rule 5)',
    ],
  },
  {
    name: 'keeps-the-lease-of-an-earlier-put',
    find: 'lease: options.lease ?? 0',
    replace: 'lease: options.lease ?? previous?.lease ?? 0',
    fails: ['Revisions and versions > gives a key the lease from its latest put, or none (rule 2)'],
  },
  {
    name: 'gives-the-replaced-version-unasked',
    find: '...(options.prevKv && previous && { prevKv: previous })',
    replace: '...(previous && { prevKv: previous })',
    fails: [
      'Revisions and versions > returns the replaced key-value when asked, if there was one (rule 3)',
    ],
  },
  {
    name: 'gives-the-replaced-version-only-if-the-value-is-another',
    find: '...(options.prevKv && previous && { prevKv: previous })',
    replace: '...(options.prevKv && previous && previous.value !== value && { prevKv: previous })',
    fails: [
      'Revisions and versions > returns the replaced key-value when asked, if there was one (rule 3)',
    ],
  },
  {
    name: 'takes-an-empty-value-for-none',
    find: 'const previous = this.#at(key, this.#revision);',
    replace:
      "const found = this.#at(key, this.#revision);\n    const previous = found?.value === '' ? undefined : found;",
    fails: ['Revisions and versions > accepts an empty value (rule 4)'],
  },
  {
    name: 'makes-a-revision-before-it-refuses',
    find: "    if (key === '') throw new EtcdError('EmptyKey');\n    const previous = this.#at(key, this.#revision);\n    const revision = this.#nextRevision();",
    replace:
      "    const previous = this.#at(key, this.#revision);\n    const revision = this.#nextRevision();\n    if (key === '') throw new EtcdError('EmptyKey');",
    fails: [
      'Revisions and versions > rejects a put with an empty key, and creates no revision (rule 4)',
    ],
  },
  {
    name: 'finds-keys-that-begin-alike',
    find: 'change.key === key && change.modRevision',
    replace: 'change.key.startsWith(key) && change.modRevision',
    fails: ['Revisions and versions > handles keys that share a prefix or are named constructor'],
  },
  {
    name: 'counts-revisions-itself',
    find: '    const revision = this.#nextRevision();\n    this.#history.push({',
    replace:
      '    this.#revision += 1;\n    const revision = this.#revision;\n    this.#history.push({',
    fails: ['Revisions and versions > gives all the puts in one write the same revision (rule 1)'],
  },
  {
    name: 'changes-what-it-keeps',
    find: '    this.#history.push({\n      key,',
    replace:
      '    if (previous) Object.assign(previous, { value });\n    this.#history.push({\n      key,',
    fails: ['Reading the past > reads a key as it was at each revision (rule 5)'],
  },
  {
    name: 'reads-only-the-present',
    find: ' && change.modRevision <= revision',
    replace: '',
    fails: ['Reading the past > reads a key as it was at each revision (rule 5)'],
  },
  {
    name: 'reads-what-was-one-revision-earlier',
    find: 'change.modRevision <= revision',
    replace: 'change.modRevision < revision',
    fails: ['Reading the past > reads a key as it was at each revision (rule 5)'],
  },
  {
    name: 'tells-the-revision-that-was-read',
    find: 'answerRange(found, options, this.#revision)',
    replace: 'answerRange(found, options, revision)',
    fails: [
      'Reading the past > reads a range as it was, and reports the current revision (rule 5)',
    ],
  },
  {
    name: 'reads-the-future-as-the-present',
    find: "    if (revision > this.#revision) throw new EtcdError('FutureRev');\n    if (revision < this",
    replace: '    if (revision < this',
    fails: ["Reading the past > rejects a revision that the store hasn't reached (rule 6)"],
  },
  {
    name: 'makes-a-revision-when-nothing-was-deleted',
    find: 'if (kvs.length > 0) {',
    replace: 'if (kvs.length >= 0) {',
    fails: ['Deleting > creates no revision when there is nothing to delete (rule 7)'],
  },
  {
    name: 'makes-a-revision-for-each-key-of-a-range-delete',
    find: `const revision = this.#nextRevision();\n      ${recordDeletions}`,
    replace: 'for (const kv of kvs) this.#history.push(deletion(kv.key, this.#nextRevision()));',
    fails: [
      'Deleting > deletes everything that range finds, in one revision (rule 7)',
      'Reading the changes > reports only the key and revision of a deletion (rule 13)',
    ],
  },
  {
    name: 'deletes-only-the-first-key',
    find: 'this.range(key, { rangeEnd: options.rangeEnd })',
    replace: 'this.range(key)',
    fails: ['Deleting > deletes everything that range finds, in one revision (rule 7)'],
  },
  {
    name: 'removes-a-key-from-the-past-too',
    find: recordDeletions,
    replace:
      'this.#history = this.#history.filter((kv) => !kvs.some((gone) => gone.key === kv.key));',
    fails: [
      'Deleting > finds a key one revision before its deletion, but not at it (rule 8)',
      'Deleting > lets a client restore accidentally deleted keys from the history (rule 8)',
    ],
  },
  {
    name: 'shows-what-was-deleted',
    find: 'return last?.version === 0 ? undefined : last;',
    replace: 'return last;',
    fails: [
      'Deleting > deletes a key and creates one new revision (rule 7)',
      'Deleting > finds a key one revision before its deletion, but not at it (rule 8)',
    ],
  },
  {
    name: 'finds-the-put-before-a-deletion',
    find: '(change) => change.key === key && change.modRevision <= revision',
    replace:
      '(change) => change.key === key && change.version > 0 && change.modRevision <= revision',
    fails: ['Deleting > deletes a key and creates one new revision (rule 7)'],
  },
  {
    name: 'refuses-the-compacted-revision-itself',
    find: 'if (revision < this.#compactRevision)',
    replace: 'if (revision <= this.#compactRevision)',
    fails: [
      'Compaction > rejects reads below the compacted revision, and allows the rest (rule 10)',
    ],
  },
  {
    name: 'forgets-keys-that-have-not-changed-since',
    find: ' || change === this.#at(change.key, revision)',
    replace: '',
    fails: [
      'Compaction > keeps a long-unchanged key, with its version and createRevision (rule 12)',
    ],
  },
  {
    name: 'keeps-only-what-exists-now',
    find: 'change === this.#at(change.key, revision)',
    replace: 'change === this.#at(change.key, this.#revision)',
    fails: [
      "Compaction > still reads a key at the compacted revision if it's deleted later (rule 12)",
    ],
  },
  {
    name: 'hides-the-past-but-keeps-it',
    find: 'this.#history = this.#history.filter(',
    replace: 'this.#history.filter(',
    fails: [
      "Compaction > keeps each key's last change up to the compacted revision (unless it's a deletion) and all later ones (rule 12)",
    ],
  },
  {
    name: 'keeps-deletions-for-ever',
    find: 'change === this.#at(change.key, revision)',
    replace:
      'change === this.#history.findLast((kv) => kv.key === change.key && kv.modRevision <= revision)',
    fails: [
      "Compaction > keeps each key's last change up to the compacted revision (unless it's a deletion) and all later ones (rule 12)",
    ],
  },
  {
    name: 'keeps-all-changes-that-share-a-revision',
    find: 'change === this.#at(change.key, revision)',
    replace: 'change.modRevision === this.#at(change.key, revision)?.modRevision',
    fails: [
      'Compaction > keeps the last of several changes that one write made to a key (rule 12)',
    ],
  },
  {
    name: 'compacts-the-same-revision-twice',
    find: 'if (revision <= this.#compactRevision)',
    replace: 'if (revision < this.#compactRevision)',
    fails: ['Compaction > rejects compacting an already compacted or future revision (rule 11)'],
  },
  {
    name: 'leaves-out-the-revision-it-was-asked-from',
    find: 'change.modRevision >= fromRevision',
    replace: 'change.modRevision > fromRevision',
    fails: [
      'Reading the changes > returns the changes from the given revision on, in order (rule 13)',
      'Reading the changes > lets a reader that fell behind relist and continue from there (rule 14)',
    ],
  },
  {
    name: 'refuses-changes-that-are-to-come',
    find: '    return this.#history\n      .filter((change) => change.modRevision >= fromRevision)',
    replace:
      "    if (fromRevision > this.#revision + 1) throw new EtcdError('FutureRev');\n    return this.#history\n      .filter((change) => change.modRevision >= fromRevision)",
    fails: ['Reading the changes > returns no changes for a future revision (rule 13)'],
  },
  {
    name: 'replaces-what-the-same-write-has-put',
    find: '    const revision = this.#nextRevision();\n    this.#history.push({',
    replace:
      '    const revision = this.#nextRevision();\n    this.#history = this.#history.filter((kv) => kv.key !== key || kv.modRevision < revision);\n    this.#history.push({',
    fails: [
      'Reading the changes > returns every change when one write changes a key several times (rule 13)',
    ],
  },
  {
    name: 'compacts-at-0',
    find: 'if (revision <= this.#compactRevision)',
    replace: 'if (revision && revision <= this.#compactRevision)',
    fails: ['Compaction > rejects compacting an already compacted or future revision (rule 11)'],
  },
  {
    name: 'tells-what-a-compaction-has-left',
    find: 'if (fromRevision <= this.#compactRevision)',
    replace: 'if (fromRevision < this.#compactRevision)',
    fails: [
      'Reading the changes > rejects requests for changes at or below the compacted revision (rule 14)',
    ],
  },
  {
    name: 'tells-the-changes-key-by-key',
    find: '      .filter((change) => change.modRevision >= fromRevision)\n',
    replace:
      '      .filter((change) => change.modRevision >= fromRevision)\n      .sort((a, b) => a.modRevision - b.modRevision || (a.key < b.key ? -1 : 1))\n',
    fails: [
      'Reading the changes > returns the changes within a revision in the order they were made (rule 13)',
    ],
  },
  {
    name: 'tells-deletions-as-puts',
    find: "kv.version === 0 ? 'DELETE' : 'PUT'",
    replace: "'PUT'",
    fails: ['Reading the changes > reports only the key and revision of a deletion (rule 13)'],
  },
  {
    name: 'cuts-lease-ids-to-32-bits',
    find: 'lease: options.lease ?? 0',
    replace: 'lease: (options.lease ?? 0) | 0',
    fails: ['Revisions and versions > gives a key the lease from its latest put, or none (rule 2)'],
  },
  {
    name: 'ignores-spaces-around-a-key',
    find: 'change.key === key && change.modRevision',
    replace: 'change.key.trim() === key.trim() && change.modRevision',
    fails: [
      'Revisions and versions > treats similar strings as different keys, and stores values unchanged',
    ],
  },
  {
    name: 'keeps-only-the-last-thousand-changes',
    find: '    const revision = this.#nextRevision();\n    this.#history.push({',
    replace:
      '    const revision = this.#nextRevision();\n    if (this.#history.length === 1000) this.#history.shift();\n    this.#history.push({',
    fails: [
      'Reading the past > still reads the first of many versions (rule 5)',
      'Deleting > deletes every key in a large range (rule 7)',
      'Reading the changes > reads and compacts all of a long history (rule 13)',
    ],
  },
  {
    name: 'cuts-a-long-key-in-its-deletion',
    find: 'deletion(kv.key, revision)',
    replace: 'deletion(kv.key.slice(0, 1000), revision)',
    fails: ['Deleting > deletes a very long key (rule 7)'],
  },
  {
    name: 'compacts-with-an-object-as-its-table',
    find: '    this.#history = this.#history.filter(\n      (change) => change.modRevision > revision || change === this.#at(change.key, revision),\n    );\n',
    replace:
      '    const last: Record<string, KeyValue> = {};\n    for (const each of this.#history) if (each.modRevision <= revision) last[each.key] = each;\n    const kept = Object.values(last).filter(({ version }) => version > 0);\n    this.#history = [...kept, ...this.#history.filter((each) => each.modRevision > revision)];\n',
    fails: ['Compaction > keeps keys whatever their names (rule 12)'],
  },
  {
    name: 'compacts-without-regard-to-case',
    find: '    this.#history = this.#history.filter(\n      (change) => change.modRevision > revision || change === this.#at(change.key, revision),\n    );\n',
    replace:
      '    const last = new Map<string, KeyValue>();\n    for (const each of this.#history) if (each.modRevision <= revision) last.set(each.key.toLowerCase(), each);\n    const kept = [...last.values()].filter(({ version }) => version > 0);\n    this.#history = [...kept, ...this.#history.filter((each) => each.modRevision > revision)];\n',
    fails: ['Compaction > keeps keys whatever their names (rule 12)'],
  },
  {
    name: 'keeps-a-table-that-writes-do-not-change',
    find: '  #at(key: string, revision: number): KeyValue | undefined {\n',
    replace:
      '  #found = new Map<string, KeyValue | undefined>();\n  #at(key: string, revision: number): KeyValue | undefined {\n    const id = revision + key;\n    if (!this.#found.has(id)) this.#found.set(id, this.#find(key, revision));\n    return this.#found.get(id);\n  }\n  #find(key: string, revision: number): KeyValue | undefined {\n',
    fails: ['Deleting > lets a write see its own changes, and keeps them afterward (rule 7)'],
  },
  {
    name: 'forgets-the-options-of-a-range',
    find: 'answerRange(found, options, this.#revision)',
    replace: 'answerRange(found, {}, this.#revision)',
    fails: ['Reading the past > sorts, limits and counts a past range like any other (rule 5)'],
  },
  {
    name: 'sorts-deleted-keys-as-javascript-does',
    find: 'prevKvs: kvs }',
    replace: 'prevKvs: kvs.toSorted((a, b) => (a.key < b.key ? -1 : 1)) }',
    fails: ['Deleting > returns prevKvs in the same order as range (rule 9)'],
  },
  {
    name: 'keeps-its-last-changes-while-the-history-has-the-same-length',
    find: '  changes(fromRevision: number): KeyValueEvent[] {\n',
    replace:
      "  changes(fromRevision: number): KeyValueEvent[] {\n    if (fromRevision <= this.#compactRevision) throw new EtcdError('Compacted');\n    const id = [fromRevision, this.#history.length].join();\n    if (this.#last?.id !== id) this.#last = { id, events: this.#read(fromRevision) };\n    return this.#last.events;\n  }\n  #last?: { id: string; events: KeyValueEvent[] };\n  #read(fromRevision: number): KeyValueEvent[] {\n",
    fails: [
      'Reading the changes > returns new changes to a reader that asks again, even after a compaction (rule 13)',
    ],
  },
  {
    name: 'takes-a-space-for-an-empty-key',
    find: "PutResponse {\n    if (key === '')",
    replace: "PutResponse {\n    if (key.trim() === '')",
    fails: [
      'Revisions and versions > treats similar strings as different keys, and stores values unchanged',
    ],
  },
  {
    name: 'drops-at-most-1000-changes-at-a-time',
    find: '(change) => change.modRevision > revision || change === this.#at(change.key, revision),',
    replace:
      '(change, i) => i >= 1000 || change.modRevision > revision || change === this.#at(change.key, revision),',
    fails: ['Reading the changes > reads and compacts all of a long history (rule 13)'],
  },
  {
    name: 'takes-an-empty-value-for-a-deletion-in-changes',
    find: "kv.version === 0 ? 'DELETE'",
    replace: "kv.value === '' ? 'DELETE'",
    fails: ["Reading the changes > doesn't report a put of an empty value as a deletion (rule 13)"],
  },
];
