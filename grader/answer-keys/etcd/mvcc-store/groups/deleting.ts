import { fromKey, prefixEnd } from 'course/kit';
import { expect, it } from 'vitest';
import { attachCalls, batch } from '#suite';
import { expectKeys, expectRefused } from '../expectations.ts';
import { callInRow, deleteRange, makeStore, put, putKeys } from '../make-store.ts';

/** Rules 7 to 9. */
export function testDeleting(): void {
  it('a deletion makes one new revision and the key is gone (rule 7)', () => {
    const store = makeStore(...putKeys('a', 'b'));
    expect(store.deleteRange('a')).toEqual({ revision: 4, deleted: 1 });
    expect(store.range('a'), 'Rule 8').toEqual({ revision: 4, kvs: [], count: 0, more: false });
    expectKeys(store.range('a', { rangeEnd: fromKey }), ['b'], 'Keys left');
  });

  it('deleteRange deletes what range finds, and all of it shares one revision (rule 7)', () => {
    const store = makeStore(...putKeys('a', 'b', 'c', 'd', '😀'));
    expect(store.deleteRange('b', { rangeEnd: 'd' })).toEqual({ revision: 7, deleted: 2 });
    expectKeys(store.range('a', { rangeEnd: fromKey }), ['a', 'd', '😀'], 'Keys left');
    expect(store.deleteRange('b', { rangeEnd: fromKey })).toEqual({ revision: 8, deleted: 2 });
    expect(store.put('e', 'x')).toEqual({ revision: 9 });
  });

  it('a range of many keys is deleted as a whole (rule 7)', () => {
    const store = makeStore();
    const keys = Array.from({ length: 1100 }, (_, number) => `key ${number}`);
    batch(
      store,
      keys.map((key) => ['put', key, 'x']),
    );
    const all = { rangeEnd: fromKey };
    expect(store.deleteRange('k', all), '1,100 keys').toEqual({ revision: 1102, deleted: 1100 });
    expect(store.range('k', all).count, 'How many keys are left?').toBe(0);
  });

  it('a long key is deleted like any other (rule 7)', () => {
    const path = 'path/'.repeat(250);
    attachCalls(() => [
      'const path = "path/".repeat(250)',
      'put(path + "a", path)',
      'put(path + "b", path)',
      'deleteRange(path + "a")',
    ]);
    const store = makeStore(put(`${path}a`, path), put(`${path}b`, path), deleteRange(`${path}a`));
    const { kvs } = store.range(path, { rangeEnd: fromKey });
    const lengths = kvs.map(({ key, value }) => [key.length, value.length]);
    expect(lengths, 'Length of the key that is left, and of its value').toEqual([[1251, 1250]]);
  });

  it('deleting what does not exist makes no new revision (rule 7)', () => {
    const store = makeStore(put('a', 'x'));
    expect(store.deleteRange('b')).toEqual({ revision: 2, deleted: 0 });
    store.deleteRange('a');
    const again = store.deleteRange('a');
    expect(again, 'A second deletion of a').toEqual({ revision: 3, deleted: 0 });
    expect(store.put('c', 'y')).toEqual({ revision: 4 });
  });

  it('without rangeEnd, only the key itself is deleted (rule 7)', () => {
    const store = makeStore(...putKeys('a', 'a/', 'a/b', 'A'), deleteRange('a'));
    expectKeys(store.range('A', { rangeEnd: fromKey }), ['A', 'a/', 'a/b'], 'Keys left');
  });

  it('a range that does not end after its key deletes nothing (rule 7)', () => {
    const store = makeStore(...putKeys('a', 'b'));
    for (const rangeEnd of ['a', 'b'])
      expect(store.deleteRange('b', { rangeEnd })).toEqual({ revision: 3, deleted: 0 });
  });

  it('each key of a range counts once, and only if it exists now (rules 7 and 9)', () => {
    const store = makeStore(put('a', 'old'), put('a', ''), put('b', 'x'), deleteRange('b'));
    expect(store.deleteRange('a', { rangeEnd: 'c', prevKv: true })).toMatchObject({
      revision: 6,
      deleted: 1,
      prevKvs: [{ key: 'a', value: '', version: 2 }],
    });
  });

  it('each life of a key can be read, and so can the time between them (rule 8)', () => {
    const store = makeStore(
      put('a', 'x'),
      deleteRange('a'),
      put('b', 'x'),
      put('a', 'y'),
      put('a', 'z'),
      deleteRange('a'),
    );
    const at = (revision: number) => store.range('a', { revision }).kvs;
    expect(at(2), 'a in its first life').toMatchObject([{ value: 'x', createRevision: 2 }]);
    expect(at(4), 'a between its lives').toEqual([]);
    expect(at(6), 'a in its second life').toMatchObject([
      { value: 'z', createRevision: 5, version: 2 },
    ]);
    expect(at(7), 'a after its second deletion').toEqual([]);
  });

  it('a key is gone at the revision of its deletion and there one revision earlier (rule 8)', () => {
    const store = makeStore(
      ...putKeys('a', 'b'),
      deleteRange('a', { rangeEnd: fromKey }),
      put('a', 'new'),
    );
    const at = (revision: number) => store.range('a', { rangeEnd: fromKey, revision });
    expectKeys(at(3), ['a', 'b'], 'Keys at revision 3, one before the deletion');
    expectKeys(at(4), [], 'Keys at revision 4, that of the deletion');
    expectKeys(at(5), ['a'], 'Keys at revision 5, that of the new put');
  });

  it('a key that is put after its deletion begins a new life (rule 8)', () => {
    const store = makeStore(put('a', 'x'), put('a', 'y'), deleteRange('a'));
    const again = store.put('a', 'z', { prevKv: true });
    expect(again, 'A put after the deletion replaces nothing, so there is no prevKv').toEqual({
      revision: 5,
    });
    expect(store.range('a').kvs).toEqual([
      { key: 'a', value: 'z', createRevision: 5, modRevision: 5, version: 1, lease: 0 },
    ]);
  });

  it('deleteRange gives what it deleted, by key, but only when asked to (rule 9)', () => {
    const store = makeStore(put('b', 'y'), put('a', 'x', { lease: 7 }));
    const a = { key: 'a', value: 'x', createRevision: 3, modRevision: 3, version: 1, lease: 7 };
    const b = { key: 'b', value: 'y', createRevision: 2, modRevision: 2, version: 1, lease: 0 };
    const all = { rangeEnd: fromKey, prevKv: true };
    expect(store.deleteRange('a', all)).toEqual({ revision: 4, deleted: 2, prevKvs: [a, b] });
    const nothing = { revision: 4, deleted: 0, prevKvs: [] };
    expect(store.deleteRange('a', all), 'The same again, when nothing is left').toEqual(nothing);
    store.put('a', 'z');
    expect(store.deleteRange('a', { prevKv: false }), 'prevKvs were not asked for').toEqual({
      revision: 6,
      deleted: 1,
    });
  });

  it('prevKvs are in the order in which range gives the keys (rule 9)', () => {
    const store = makeStore(...putKeys('😀', 'a', 'Ａ', 'B'));
    const { prevKvs = [] } = store.deleteRange('A', { rangeEnd: fromKey, prevKv: true });
    expectKeys({ kvs: prevKvs }, ['B', 'a', 'Ａ', '😀'], 'Keys of prevKvs, in order, rule 9');
  });

  it('deleteRange refuses an empty key (rule 4)', () => {
    const store = makeStore(put('a', 'x'));
    const all = () => store.deleteRange('', { rangeEnd: fromKey });
    expectRefused(all, 'EmptyKey', 'A deleteRange with an empty key');
    expect(store.revision, 'Revision after the refused deleteRange').toBe(2);
  });

  it('a deletion and a put of one write share one revision (rule 7)', () => {
    const store = makeStore(put('a', 'x'));
    const txn = store.write();
    expect(txn.deleteRange('a')).toEqual({ revision: 3, deleted: 1 });
    expect(txn.put('a', 'y')).toEqual({ revision: 3 });
    expect(txn.end()).toBe(3);
    const anew = { value: 'y', createRevision: 3, modRevision: 3, version: 1 };
    expect(store.range('a').kvs).toMatchObject([anew]);
  });

  it('a write sees its own changes, and the store goes on with them (rule 7)', () => {
    const store = makeStore(put('a', 'x'), put('b', 'y'));
    const txn = store.write();
    const versions = () => txn.range('a', { rangeEnd: fromKey }).kvs.map(({ version }) => version);
    expect(versions(), 'Versions of a and b when the write begins').toEqual([1, 1]);
    callInRow(txn, put('a', 'x'));
    expect(versions(), 'The same after a put of a').toEqual([2, 1]);
    callInRow(txn, put('a', 'x'), deleteRange('b'));
    expect(versions(), 'The same after another put of a and the deletion of b').toEqual([3]);
    txn.end();
    callInRow(store, put('a', 'x'), put('b', 'y'));
    expect(
      store.range('a', { rangeEnd: fromKey }).kvs,
      'a and b, put after the write',
    ).toMatchObject([
      { key: 'a', createRevision: 2, modRevision: 5, version: 4 },
      { key: 'b', createRevision: 6, modRevision: 6, version: 1 },
    ]);
  });

  it('what was deleted by mistake is put back from the past (rule 8)', () => {
    const store = makeStore(
      put('config/colour', 'blue'),
      put('config/size', '10'),
      put('config/colour', 'red'),
    );
    const config = { rangeEnd: prefixEnd('config/') };
    const { revision } = store.deleteRange('config/', config);

    const lost = store.range('config/', { ...config, revision: revision - 1 }).kvs;
    for (const { key, value } of lost) store.put(key, value);

    expect(store.range('config/', config).kvs, 'Both keys, put back at revisions 6 and 7').toEqual([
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
