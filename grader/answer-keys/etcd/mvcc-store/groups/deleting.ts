import { fromKey, prefixEnd } from 'course/kit';
import { expect, it } from 'vitest';
import { attachCalls, batch } from '#suite';
import { expectEtcdError, expectKeys, expectKvs } from '../expectations.ts';
import { applyCalls, createStore, deleteRange, put, putKeys } from '../harness.ts';

/**
 * Tests `deleteRange`, and reading deleted keys at earlier revisions (rules 7 to 9 of the
 * exercise's brief). `createStore` applies its arguments to an empty store at revision 1, so the
 * first put is revision 2. `rangeEnd: fromKey` means every key from this one on.
 */
export function testDeleting(): void {
  it('deletes a key and creates one new revision (rule 7)', () => {
    const store = createStore(...putKeys('a', 'b'));
    const response = store.deleteRange('a');
    const note = response?.prevKvs === undefined ? '' : "Rule 9: The caller didn't ask for prevKv";
    expect(response, note).toEqual({ revision: 4, deleted: 1 });
    expect(store.range('a'), 'Rule 8: "a" was deleted at revision 4').toEqual({
      revision: 4,
      kvs: [],
      count: 0,
      more: false,
    });
    expectKeys(
      store.range('a', { rangeEnd: fromKey }),
      ['b'],
      'Only "a" should have been deleted.',
    );
  });

  it('deletes everything that range finds, in one revision (rule 7)', () => {
    const store = createStore(...putKeys('a', 'b', 'c', 'd', '😀'));
    expect(
      store.deleteRange('b', { rangeEnd: 'd' }),
      'The store is at revision 6, and the range holds "b" and "c"',
    ).toEqual({ revision: 7, deleted: 2 });
    expectKeys(
      store.range('a', { rangeEnd: fromKey }),
      ['a', 'd', '😀'],
      'Only "b" and "c" should have been deleted.',
    );
    expect(
      store.deleteRange('b', { rangeEnd: fromKey }),
      'This rangeEnd means every key from "b" on, and two of those are left',
    ).toEqual({ revision: 8, deleted: 2 });
    expect(
      store.put('e', 'x'),
      'Rules 7 and 1: This is an ordinary put, after the deletion that created revision 8',
    ).toEqual({ revision: 9 });
  });

  it('deletes every key in a large range (rule 7)', () => {
    const store = createStore();
    const keys = Array.from({ length: 1100 }, (_, number) => `key ${number}`);
    batch(
      store,
      keys.map((key) => ['put', key, 'x']),
    );
    const all = { rangeEnd: fromKey };
    expect(store.deleteRange('k', all), 'The store has 1,100 keys, all in the range').toEqual({
      revision: 1102,
      deleted: 1100,
    });
    expect(
      store.range('k', all).count,
      'All 1,100 keys should be gone. Compared: the count that range returned',
    ).toBe(0);
  });

  it('deletes a very long key (rule 7)', () => {
    const path = 'path/'.repeat(250);
    attachCalls(() => [
      'const path = "path/".repeat(250)',
      'put(path + "a", path)',
      'put(path + "b", path)',
      'deleteRange(path + "a")',
      'range(path, { rangeEnd: fromKey })',
    ]);
    const store = createStore(
      put(`${path}a`, path),
      put(`${path}b`, path),
      deleteRange(`${path}a`),
    );
    const { kvs } = store.range(path, { rangeEnd: fromKey });
    const lengths = kvs.map(({ key, value }) => ({
      keyLength: key.length,
      valueLength: value.length,
    }));
    expect(
      lengths,
      'Only path + "b" should remain. Compared: the key and value lengths that range found',
    ).toEqual([{ keyLength: 1251, valueLength: 1250 }]);
  });

  it('creates no revision when there is nothing to delete (rule 7)', () => {
    const store = createStore(put('a', 'x'));
    expect(store.deleteRange('b'), `"b" doesn't exist`).toEqual({ revision: 2, deleted: 0 });
    store.deleteRange('a');
    const again = store.deleteRange('a');
    expect(again, '"a" was already deleted at revision 3').toEqual({ revision: 3, deleted: 0 });
    expect(
      store.put('c', 'y'),
      'The last deleteRange deleted nothing, so the store should still be at revision 3',
    ).toEqual({ revision: 4 });
  });

  it('deletes only the key itself when there is no rangeEnd (rule 7)', () => {
    const store = createStore(...putKeys('a', 'a/', 'a/b', 'A'), deleteRange('a'));
    expectKeys(
      store.range('A', { rangeEnd: fromKey }),
      ['A', 'a/', 'a/b'],
      'Only "a" should have been deleted.',
    );
  });

  it("deletes nothing if rangeEnd isn't after the key (rule 7)", () => {
    const store = createStore(...putKeys('a', 'b'));
    for (const rangeEnd of ['a', 'b'])
      expect(
        store.deleteRange('b', { rangeEnd }),
        `The range from "b" up to "${rangeEnd}" is empty`,
      ).toEqual({ revision: 3, deleted: 0 });
  });

  it('counts each key in a range once, and only if it currently exists (rules 7 and 9)', () => {
    const store = createStore(put('a', 'old'), put('a', ''), put('b', 'x'), deleteRange('b'));
    const response = store.deleteRange('a', { rangeEnd: 'c', prevKv: true });
    const rule = response?.revision === 6 && response.deleted === 1 ? 9 : 7;
    expect(
      response,
      `Rule ${rule}: "a" was put twice, last with an empty value, and "b" is already deleted`,
    ).toMatchObject({
      revision: 6,
      deleted: 1,
      prevKvs: [{ key: 'a', value: '', version: 2 }],
    });
  });

  it('reads a key correctly before, between and after its deletions (rule 8)', () => {
    const store = createStore(
      put('a', 'x'),
      deleteRange('a'),
      put('b', 'x'),
      put('a', 'y'),
      put('a', 'z'),
      deleteRange('a'),
    );
    const readAt = (revision: number) => store.range('a', { revision });
    expectKvs(readAt(2), `"a" isn't deleted until revision 3.`).toMatchObject([
      { value: 'x', createRevision: 2 },
    ]);
    expectKvs(readAt(4), `"a" is deleted at revision 3, and isn't put again until 5.`).toEqual([]);
    expectKvs(readAt(6), '"a" is recreated at revision 5, and put again at 6.').toMatchObject([
      { value: 'z', createRevision: 5, version: 2 },
    ]);
    expectKvs(readAt(7), '"a" is deleted again at revision 7.').toEqual([]);
  });

  it('finds a key one revision before its deletion, but not at it (rule 8)', () => {
    const store = createStore(
      ...putKeys('a', 'b'),
      deleteRange('a', { rangeEnd: fromKey }),
      put('a', 'new'),
    );
    const readAt = (revision: number) => store.range('a', { rangeEnd: fromKey, revision });
    expectKeys(readAt(3), ['a', 'b'], 'Both keys are deleted at revision 4.');
    expectKeys(readAt(4), [], 'Both keys are deleted at revision 4.');
    expectKeys(readAt(5), ['a'], 'Both keys are deleted at revision 4, and "a" is put again at 5.');
  });

  it('recreates a key that is put after its deletion (rule 8)', () => {
    const store = createStore(put('a', 'x'), put('a', 'y'), deleteRange('a'));
    const again = store.put('a', 'z', { prevKv: true });
    expect(again, 'A put after the deletion replaces nothing, so there is no prevKv').toEqual({
      revision: 5,
    });
    expectKvs(store.range('a'), '"a" is deleted at revision 4, and recreated at 5.').toEqual([
      { key: 'a', value: 'z', createRevision: 5, modRevision: 5, version: 1, lease: 0 },
    ]);
  });

  it('returns the deleted key-values, sorted by key, only when asked (rule 9)', () => {
    const store = createStore(put('b', 'y'), put('a', 'x', { lease: 7 }));
    const a = { key: 'a', value: 'x', createRevision: 3, modRevision: 3, version: 1, lease: 7 };
    const b = { key: 'b', value: 'y', createRevision: 2, modRevision: 2, version: 1, lease: 0 };
    const all = { rangeEnd: fromKey, prevKv: true };
    expect(
      store.deleteRange('a', all),
      'This rangeEnd means every key from "a" on. "b" was put before "a"',
    ).toEqual({ revision: 4, deleted: 2, prevKvs: [a, b] });
    const emptyResponse = { revision: 4, deleted: 0, prevKvs: [] };
    expect(store.deleteRange('a', all), 'Nothing is left to delete').toEqual(emptyResponse);
    store.put('a', 'z');
    expect(store.deleteRange('a', { prevKv: false }), 'The last call has prevKv: false').toEqual({
      revision: 6,
      deleted: 1,
    });
  });

  it('returns prevKvs in the same order as range (rule 9)', () => {
    const store = createStore(...putKeys('😀', 'a', 'Ａ', 'B'));
    const { prevKvs = [] } = store.deleteRange('A', { rangeEnd: fromKey, prevKv: true });
    expect(
      prevKvs.map(({ key }) => key),
      'Keys are sorted by their UTF-8 bytes, as in range. Compared: the keys in prevKvs',
    ).toEqual(['B', 'a', 'Ａ', '😀']);
  });

  it('rejects a deleteRange with an empty key (rule 4)', () => {
    const store = createStore(put('a', 'x'));
    const all = () => store.deleteRange('', { rangeEnd: fromKey });
    expectEtcdError(all, 'EmptyKey', 'A deleteRange with an empty key');
    expect(store.revision, 'A rejected deleteRange creates no revision').toBe(2);
  });

  it('gives a deletion and a put in the same write one revision (rule 7)', () => {
    const store = createStore(put('a', 'x'));
    const txn = store.write();
    const note = 'The store is at revision 2, so all the changes in this write share revision 3';
    expect(txn.deleteRange('a'), note).toEqual({ revision: 3, deleted: 1 });
    expect(txn.put('a', 'y'), note).toEqual({ revision: 3 });
    expect(txn.end(), note).toBe(3);
    const recreated = { value: 'y', createRevision: 3, modRevision: 3, version: 1 };
    expectKvs(
      store.range('a'),
      'Rule 8: One write deletes "a" and then recreates it.',
    ).toMatchObject([recreated]);
  });

  it('lets a write see its own changes, and keeps them afterward (rule 7)', () => {
    const store = createStore(put('a', 'x'), put('b', 'y'));
    const txn = store.write();
    const versions = () => txn.range('a', { rangeEnd: fromKey }).kvs.map(({ version }) => version);
    expect(
      versions(),
      'Rule 2: This is the ordinary case, before the write changes anything. Compared: the versions that range found',
    ).toEqual([1, 1]);
    applyCalls(txn, put('a', 'x'));
    expect(
      versions(),
      'Rule 2: The write has put "a" a second time. Compared: the versions that range found',
    ).toEqual([2, 1]);
    applyCalls(txn, put('a', 'x'), deleteRange('b'));
    expect(
      versions(),
      'Rules 8 and 2: "a" was put three times, and "b" was deleted. Compared: the versions that range found',
    ).toEqual([3]);
    txn.end();
    applyCalls(store, put('a', 'x'), put('b', 'y'));
    expectKvs(
      store.range('a', { rangeEnd: fromKey }),
      'Rules 8 and 2: "a" was put four times, and "b" was recreated at revision 6.',
    ).toMatchObject([
      { key: 'a', createRevision: 2, modRevision: 5, version: 4 },
      { key: 'b', createRevision: 6, modRevision: 6, version: 1 },
    ]);
  });

  it('lets a client restore accidentally deleted keys from the history (rule 8)', () => {
    const store = createStore(
      put('config/colour', 'blue'),
      put('config/size', '10'),
      put('config/colour', 'red'),
    );
    const config = { rangeEnd: prefixEnd('config/') };
    const { revision } = store.deleteRange('config/', config);

    const lost = store.range('config/', { ...config, revision: revision - 1 }).kvs;
    for (const { key, value } of lost) store.put(key, value);

    expectKvs(
      store.range('config/', config),
      'Both keys were deleted at revision 5, read at 4, and put back at 6 and 7.',
    ).toEqual([
      {
        key: 'config/colour',
        value: 'red',
        lease: 0,
        createRevision: 6,
        modRevision: 6,
        version: 1,
      },
      {
        key: 'config/size',
        value: '10',
        lease: 0,
        createRevision: 7,
        modRevision: 7,
        version: 1,
      },
    ]);
  });
}
