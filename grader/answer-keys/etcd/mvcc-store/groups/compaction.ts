import { fromKey } from 'course/kit';
import { expect, it } from 'vitest';
import { expectEtcdError, expectKeys, expectValues } from '../expectations.ts';
import { applyCalls, compact, createStore, deleteRange, put, putKeys } from '../harness.ts';

/**
 * Tests compaction, which discards the history before a revision (rules 10 to 12 of the exercise's
 * brief). `createStore` applies its arguments to an empty store at revision 1, so the first put is
 * revision 2. `versionCount` is the number of changes that the store still holds, and
 * `rangeEnd: fromKey` means every key from this one on.
 */
export function testCompaction(): void {
  it('rejects reads below the compacted revision, and allows the rest (rule 10)', () => {
    const store = createStore(put('a', 'x'), put('a', 'y'), put('a', 'z'));
    expect(store.compact(3)).toEqual({ revision: 4 });
    const readCompacted = () => store.range('a', { revision: 2 });
    expectEtcdError(readCompacted, 'Compacted', 'A range below the compacted revision');
    expectValues(store.range('a', { revision: 3 }), ['y'], 'Values at the compacted revision');
    expectValues(store.range('a', { revision: 4 }), ['z'], 'Values at the next revision');
    expectValues(store.range('a'), ['z'], 'Current values');
  });

  it('keeps a long-unchanged key, with its version and createRevision (rule 12)', () => {
    const store = createStore(
      ...[put('old', 'x'), put('old', 'y'), ...putKeys('a', 'b')],
      ...[compact(5), put('old', 'z')],
    );
    expect(store.range('old', { revision: 5 }).kvs, 'Key "old" at the compacted revision').toEqual([
      { key: 'old', value: 'y', createRevision: 2, modRevision: 3, version: 2, lease: 0 },
    ]);
    expect(store.range('old').kvs, 'Key "old" after one more put').toEqual([
      { key: 'old', value: 'z', createRevision: 2, modRevision: 6, version: 3, lease: 0 },
    ]);
  });

  it('keeps keys whatever their names (rule 12)', () => {
    const names = ['Key', '__proto__', 'constructor', 'key', 'toString'];
    const store = createStore(...putKeys(...names), put('key', 'new'), compact(7));
    expectKeys(store.range('\0', { rangeEnd: fromKey }), names, 'Keys after the compaction');
  });

  it("doesn't bring back a deleted key, and recreates it on the next put (rule 12)", () => {
    const store = createStore(put('a', 'x'), deleteRange('a'), put('b', 'y'), compact(4));
    expectKeys(store.range('a', { rangeEnd: fromKey }), ['b'], 'Keys after the compaction');
    store.put('a', 'z');
    expect(store.range('a').kvs[0], 'Key "a" after it is recreated').toMatchObject({
      createRevision: 5,
      version: 1,
    });
  });

  it("still reads a key at the compacted revision if it's deleted later (rule 12)", () => {
    const store = createStore(...putKeys('a', 'b'), deleteRange('a'), compact(3));
    const readAt = (revision: number) => store.range('a', { rangeEnd: fromKey, revision });
    expectKeys(readAt(3), ['a', 'b'], 'Keys at revision 3, the compacted one');
    expectKeys(readAt(4), ['b'], 'Keys at revision 4, where the deletion happened');
  });

  it("keeps each key's last change up to the compacted revision (unless it's a deletion) and all later ones (rule 12)", () => {
    const store = createStore(
      ...['1', '2', '3'].map((value) => put('a', value)), // revisions 2, 3, 4
      put('b', '1'), // revision 5
      deleteRange('b'), // revision 6
      ...putKeys('c', 'c'), // revisions 7, 8
      deleteRange('c'), // revision 9
    );
    expect(store.versionCount, 'versionCount before the compaction: all changes').toBe(8);
    store.compact(7);
    expect(
      store.versionCount,
      'versionCount right after compact(7): the last put to a and the three changes to c',
    ).toBe(4);
  });

  it('keeps the last of several changes that one write made to a key (rule 12)', () => {
    const store = createStore();
    const txn = store.write();
    applyCalls(txn, put('a', 'x'), put('a', 'y'));
    txn.end();
    store.compact(2);
    expect(store.versionCount, 'versionCount right after the compaction').toBe(1);
    expect(store.range('a').kvs).toMatchObject([{ value: 'y', version: 2 }]);
  });

  it("doesn't bring back a key that was deleted at the compacted revision (rules 10 and 12)", () => {
    const store = createStore(put('a', 'x'), deleteRange('a'), compact(3));
    expectKeys(store.range('a'), [], 'Keys after the compaction');
    expect(store.versionCount, 'versionCount: only the tombstone may remain').toBeLessThanOrEqual(
      1,
    );
    expect(store.put('b', 'x'), 'The next put').toEqual({ revision: 4 });
  });

  it('keeps a key that was deleted and recreated (rule 12)', () => {
    for (const revision of [3, 4]) {
      const store = createStore(put('a', 'x'), deleteRange('a'), put('a', 'y'), compact(revision));
      expect(store.range('a').kvs, `Key "a" after compact(${revision})`).toMatchObject([
        { value: 'y', createRevision: 4, version: 1 },
      ]);
    }
  });

  it('keeps a key with an empty value, along with its lease (rule 12)', () => {
    const store = createStore(put('a', '', { lease: 7 }), put('b', 'x'), compact(3));
    expect(store.range('a').kvs).toMatchObject([{ value: '', lease: 7 }]);
  });

  it('also discards what an earlier compaction kept (rule 12)', () => {
    const store = createStore(
      ...putKeys('a', 'b', 'c'),
      compact(4),
      put('a', 'new'),
      deleteRange('b'),
      put('d', 'x'),
      compact(7),
    );
    expect(store.versionCount, 'versionCount: one change each for a, c and d').toBe(3);
    expectKeys(
      store.range('a', { rangeEnd: fromKey }),
      ['a', 'c', 'd'],
      'Keys after both compactions',
    );
  });

  it("rejects a compacted revision even for a key that is unchanged or doesn't exist (rule 10)", () => {
    const store = createStore(...putKeys('a', 'b', 'b'), compact(4));
    for (const key of ['a', 'c'])
      expectEtcdError(
        () => store.range(key, { revision: 3 }),
        'Compacted',
        `A range for ${key} at revision 3`,
      );
    expectKeys(
      store.range('a', { revision: 0 }),
      ['a'],
      'Keys at revision 0, which means the current one',
    );
  });

  it('can overwrite and delete keys that survived a compaction (rule 10)', () => {
    const store = createStore(put('a', 'x'), put('b', 'y'), put('c', 'z'), compact(4));
    expect(store.put('a', 'new', { prevKv: true }).prevKv).toMatchObject({
      value: 'x',
      modRevision: 2,
    });
    expect(store.deleteRange('b')).toEqual({ revision: 6, deleted: 1 });
  });

  it('reports compactRevision as 0 at first, then as the latest compaction (rule 10)', () => {
    const store = createStore(...putKeys('a', 'b'));
    expect(store.compactRevision, 'compactRevision before any compaction').toBe(0);
    store.compact(1);
    expect(store.compactRevision, 'compactRevision after compact(1)').toBe(1);
    store.compact(3);
    expect(store.compactRevision, 'compactRevision after compact(3), the current revision').toBe(3);
  });

  it('rejects compacting an already compacted or future revision (rule 11)', () => {
    const store = createStore(...putKeys('a', 'a', 'a'), compact(3));
    expectEtcdError(() => store.compact(3), 'Compacted', 'compact at compactRevision');
    expectEtcdError(() => store.compact(2), 'Compacted', 'compact below compactRevision');
    expectEtcdError(() => store.compact(0), 'Compacted', 'compact(0) after a compaction');
    expectEtcdError(() => store.compact(5), 'FutureRev', "compact above the store's revision");
    expect(store.compactRevision, 'compactRevision after the rejected calls').toBe(3);
    expect(store.versionCount, 'versionCount after the rejected calls').toBe(2);
  });
}
