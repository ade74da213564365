import { fromKey } from 'course/kit';
import { expect, it } from 'vitest';
import {
  expectEtcdError,
  expectKeys,
  expectKvs,
  expectNoEtcdError,
  expectValues,
} from '../expectations.ts';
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
    expect(
      store.compact(3),
      'The store is at revision 4, and compact creates no new revision',
    ).toEqual({ revision: 4 });
    const readCompacted = () => store.range('a', { revision: 2 });
    expectEtcdError(readCompacted, 'Compacted', 'After compact(3), a read at revision 2');
    expectValues(
      expectNoEtcdError(
        () => store.range('a', { revision: 3 }),
        "After compact(3), compactRevision should be 3, and a read at revision 3 isn't below that.",
      ),
      ['y'],
      'Rule 12: "a" is set to "y" at revision 3, and to "z" at 4. After compact(3), the read at revision 2 is correctly rejected, but a read at 3 must still find "y".',
      3,
    );
    expectValues(
      store.range('a', { revision: 4 }),
      ['z'],
      'Rule 12: The put of "z" at revision 4 is newer than the compacted revision, 3.',
      4,
    );
    expectValues(
      store.range('a'),
      ['z'],
      'Rule 12: The put of "z" at revision 4 is newer than the compacted revision, 3.',
    );
  });

  it('keeps a long-unchanged key, with its version and createRevision (rule 12)', () => {
    const store = createStore(
      ...[put('old', 'x'), put('old', 'y'), ...putKeys('a', 'b')],
      ...[compact(5), put('old', 'z')],
    );
    expectKvs(
      store.range('old', { revision: 5 }),
      'The put at revision 3 is the last change to "old" up to the compacted revision, 5.',
    ).toEqual([
      { key: 'old', value: 'y', createRevision: 2, modRevision: 3, version: 2, lease: 0 },
    ]);
    expectKvs(store.range('old'), 'The put at revision 6 is the third put of "old".').toEqual([
      { key: 'old', value: 'z', createRevision: 2, modRevision: 6, version: 3, lease: 0 },
    ]);
  });

  it('keeps keys whatever their names (rule 12)', () => {
    const names = ['Key', '__proto__', 'constructor', 'key', 'toString'];
    const store = createStore(...putKeys(...names), put('key', 'new'), compact(7));
    expectKeys(
      store.range('\0', { rangeEnd: fromKey }),
      names,
      'None of the five keys was deleted.',
    );
  });

  it("doesn't bring back a deleted key, and recreates it on the next put (rule 12)", () => {
    const store = createStore(put('a', 'x'), deleteRange('a'), put('b', 'y'), compact(4));
    expectKeys(
      store.range('a', { rangeEnd: fromKey }),
      ['b'],
      '"a" was deleted at revision 3, and "b" was put at 4.',
    );
    store.put('a', 'z');
    expect(
      store.range('a').kvs[0],
      'Rules 8 and 12: The put at revision 5 recreates "a". Compared: kvs[0] from range',
    ).toMatchObject({
      createRevision: 5,
      version: 1,
    });
  });

  it("still reads a key at the compacted revision if it's deleted later (rule 12)", () => {
    const store = createStore(...putKeys('a', 'b'), deleteRange('a'), compact(3));
    const readAt = (revision: number) => store.range('a', { rangeEnd: fromKey, revision });
    expectKeys(readAt(3), ['a', 'b'], `"a" isn't deleted until revision 4.`);
    expectKeys(
      readAt(4),
      ['b'],
      'The deletion of "a" at revision 4 is newer than the compacted revision, 3.',
    );
  });

  it("keeps each key's last change up to the compacted revision (unless it's a deletion) and all later ones (rule 12)", () => {
    const store = createStore(
      ...['1', '2', '3'].map((value) => put('a', value)), // revisions 2, 3, 4
      put('b', '1'), // revision 5
      deleteRange('b'), // revision 6
      ...putKeys('c', 'c'), // revisions 7, 8
      deleteRange('c'), // revision 9
    );
    expect(
      store.versionCount,
      'Rules 1 and 7: This is the ordinary case, before any compaction. Six puts and two deletions make 8 changes',
    ).toBe(8);
    store.compact(7);
    expect(
      store.versionCount,
      '"a" is put at revisions 2 to 4, "b" is put at 5 and deleted at 6, and "c" changes at 7 to 9. Only 4, 7, 8 and 9 should remain',
    ).toBe(4);
  });

  it('keeps the last of several changes that one write made to a key (rule 12)', () => {
    const store = createStore();
    const txn = store.write();
    applyCalls(txn, put('a', 'x'), put('a', 'y'));
    txn.end();
    store.compact(2);
    expect(store.versionCount, 'Both puts have revision 2, and only the second should remain').toBe(
      1,
    );
    expectKvs(store.range('a'), 'Both puts have revision 2, and "y" came last.').toMatchObject([
      { value: 'y', version: 2 },
    ]);
  });

  it("doesn't bring back a key that was deleted at the compacted revision (rules 10 and 12)", () => {
    const store = createStore(put('a', 'x'), deleteRange('a'), compact(3));
    expectKeys(
      store.range('a'),
      [],
      'Rule 12: The last change to "a" up to revision 3 is its deletion.',
    );
    expect(
      store.versionCount,
      'Rule 12: Only the tombstone at revision 3 may remain',
    ).toBeLessThanOrEqual(1);
    expect(
      store.put('b', 'x'),
      "Rule 10: The store was at revision 3, and compact doesn't change that",
    ).toEqual({ revision: 4 });
  });

  it('keeps a key that was deleted and recreated (rule 12)', () => {
    for (const revision of [3, 4]) {
      const store = createStore(put('a', 'x'), deleteRange('a'), put('a', 'y'), compact(revision));
      expectKvs(
        store.range('a'),
        `"a" was recreated at revision 4, and the store is compacted at ${revision}.`,
      ).toMatchObject([{ value: 'y', createRevision: 4, version: 1 }]);
    }
  });

  it('keeps a key with an empty value, along with its lease (rule 12)', () => {
    const store = createStore(put('a', '', { lease: 7 }), put('b', 'x'), compact(3));
    expectKvs(store.range('a'), 'The only change to "a" is a put of an empty value.').toMatchObject(
      [{ value: '', lease: 7 }],
    );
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
    expect(
      store.versionCount,
      'After compact(4), "a" was put again, "b" deleted and "d" created. So compact(7) should keep one put each for "a", "c" and "d"',
    ).toBe(3);
    expectKeys(
      store.range('a', { rangeEnd: fromKey }),
      ['a', 'c', 'd'],
      'Of the four keys, only "b" was deleted.',
    );
  });

  it("rejects a compacted revision even for a key that is unchanged or doesn't exist (rule 10)", () => {
    const store = createStore(...putKeys('a', 'b', 'b'), compact(4));
    for (const key of ['a', 'c'])
      expectEtcdError(
        () => store.range(key, { revision: 3 }),
        'Compacted',
        `After compact(4), a read at revision 3`,
      );
    const note =
      "The reads at revision 3 are correctly rejected. This read is the ordinary case: revision 0 means the current revision, 4, which isn't below compactRevision.";
    expectKeys(
      expectNoEtcdError(() => store.range('a', { revision: 0 }), note),
      ['a'],
      note,
    );
  });

  it('can overwrite and delete keys that survived a compaction (rule 10)', () => {
    const store = createStore(put('a', 'x'), put('b', 'y'), put('c', 'z'), compact(4));
    expect(
      store.put('a', 'new', { prevKv: true }).prevKv,
      'Rules 10 and 3. Compared: the prevKv that put returned',
    ).toMatchObject({
      value: 'x',
      modRevision: 2,
    });
    expect(
      store.deleteRange('b'),
      '"b" was put at revision 3, so it still exists after compact(4)',
    ).toEqual({ revision: 6, deleted: 1 });
  });

  it('reports compactRevision as 0 at first, then as the latest compaction (rule 10)', () => {
    const store = createStore(...putKeys('a', 'b'));
    expect(store.compactRevision).toBe(0);
    store.compact(1);
    expect(store.compactRevision).toBe(1);
    store.compact(3);
    expect(store.compactRevision).toBe(3);
  });

  it('rejects compacting an already compacted or future revision (rule 11)', () => {
    const store = createStore(...putKeys('a', 'a', 'a'), compact(3));
    expectEtcdError(() => store.compact(3), 'Compacted', 'After compact(3), another compact(3)');
    expectEtcdError(() => store.compact(2), 'Compacted', 'After compact(3), compact(2)');
    expectEtcdError(() => store.compact(0), 'Compacted', 'compact(0) after a compaction');
    expectEtcdError(
      () => store.compact(5),
      'FutureRev',
      'The store is at revision 4, so compact(5)',
    );
    expect(
      store.compactRevision,
      'Only the first compact(3) succeeded, and a rejected call changes nothing',
    ).toBe(3);
    expect(
      store.versionCount,
      'Only the first compact(3) succeeded, and a rejected call changes nothing',
    ).toBe(2);
  });
}
