import { type Compare, type EtcdErrorCode, fromKey, type TxnRequest } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { txn } from '#exercise/etcd/txn-cas-cad';
import { shown } from '#suite';
import { expectEtcdError } from '../../mvcc-store/expectations.ts';
import { CountingStore } from '../fake-etcd.ts';
import {
  absent,
  allFromKey,
  del,
  formatOperations,
  get,
  listKeys,
  present,
  put,
  request,
} from '../requests.ts';

/**
 * Tests `txn`, which evaluates a request's conditions and then atomically runs its success or
 * failure branch (rules 1 to 4 of the exercise's brief). `store` and `rawStore` are the same store,
 * but only calls through `store` appear in failure messages. Its first put is revision 2.
 */
export function testTransactions(): void {
  let rawStore: CountingStore;
  let store: CountingStore;

  beforeEach(() => {
    rawStore = new CountingStore();
    store = shown(rawStore, 'store', txn);
  });

  /**
   * Expects the request to be rejected without any effect, either immediately or after a later
   * write.
   */
  function expectRejectedAtomically(
    txnRequest: TxnRequest,
    code: EtcdErrorCode,
    description: string,
  ): void {
    const before = rawStore.range('\0', allFromKey);
    expectEtcdError(() => txn(rawStore, txnRequest), code, description);
    expect(rawStore.openWriteCount(), 'Writes that were opened but never ended').toBe(0);
    expect(rawStore.range('\0', allFromKey), 'All keys after the rejected transaction').toEqual(
      before,
    );
    store.put('later', 'y');
    const keys = new Set([...before.kvs.map(({ key }) => key), 'later']);
    expect(listKeys(store), "All keys after another client's next put").toEqual([...keys]);
  }

  it('runs the success branch when there are no conditions, with a response per operation (rules 1 and 2)', () => {
    store.put('a', 'x');
    const txnRequest = request({
      success: [put('b', 'y'), get('a'), del('a')],
      failure: [put('c')],
    });
    expect(txn(rawStore, txnRequest)).toEqual({
      revision: 3,
      succeeded: true,
      responses: [
        { revision: 3 },
        {
          revision: 3,
          kvs: [{ key: 'a', value: 'x', createRevision: 2, modRevision: 2, version: 1, lease: 0 }],
          count: 1,
          more: false,
        },
        { revision: 3, deleted: 1 },
      ],
    });
    expect(listKeys(store), 'Keys afterward').toEqual(['b']);
  });

  it('runs the success branch only if all conditions hold (rule 1)', () => {
    store.put('a', 'x');
    const txnRequest = (compare: Compare[]) =>
      request({ compare, success: [put('yes')], failure: [put('no')] });
    expect(
      txn(rawStore, txnRequest([present('a'), absent('b')])).succeeded,
      'The succeeded field',
    ).toBe(true);
    expect(
      txn(rawStore, txnRequest([present('a'), present('b')])).succeeded,
      'The succeeded field',
    ).toBe(false);
    expect(
      txn(rawStore, txnRequest([absent('a'), absent('b')])).succeeded,
      'The succeeded field',
    ).toBe(false);
  });

  it("runs the failure branch if a condition doesn't hold, and lets it write (rule 1)", () => {
    store.put('a', 'x');
    const txnRequest = request({
      compare: [absent('a')],
      success: [put('yes')],
      failure: [put('no', 'y'), get('a')],
    });
    expect(txn(rawStore, txnRequest)).toMatchObject({
      revision: 3,
      succeeded: false,
      responses: [{ revision: 3 }, { revision: 3, count: 1 }],
    });
    expect(listKeys(store), 'Keys afterward').toEqual(['a', 'no']);
  });

  it('evaluates conditions against the store as it was before the transaction (rule 1)', () => {
    const txnRequest = request({
      compare: [absent('a')],
      success: [put('a')],
      failure: [get('a')],
    });
    expect(txn(rawStore, txnRequest), 'The first time').toMatchObject({
      succeeded: true,
      revision: 2,
    });
    expect(txn(rawStore, txnRequest), 'The second time').toMatchObject({
      succeeded: false,
      revision: 2,
    });
  });

  it('evaluates each condition against its own key (rule 1)', () => {
    store.put('a', 'x');
    store.put('b', 'y');
    const value = (key: string, than: string): Compare => ({
      key,
      target: 'value',
      result: '=',
      than,
    });
    expect(
      txn(rawStore, request({ compare: [value('a', 'x'), value('b', 'y')] })).succeeded,
      'a holds x and b holds y',
    ).toBe(true);
    expect(
      txn(rawStore, request({ compare: [value('a', 'x'), value('b', 'x')] })).succeeded,
      'a holds x and b holds x',
    ).toBe(false);
    expect(
      txn(rawStore, request({ compare: [value('a', 'y'), value('a', 'x')] })).succeeded,
      'a holds y, and a holds x',
    ).toBe(false);
    store.put('web-2', 'x');
    expect(
      txn(rawStore, request({ compare: [absent('web'), absent('constructor')] })).succeeded,
      "web and constructor don't exist, but web-2 does",
    ).toBe(true);
  });

  it('gives all changes the same revision (rule 2)', () => {
    store.put('a', 'x');
    store.put('c', 'x');
    const txnRequest = request({ success: [put('a', 'y'), put('b', 'y'), del('c')] });
    expect(txn(rawStore, txnRequest)).toEqual({
      revision: 4,
      succeeded: true,
      responses: [{ revision: 4 }, { revision: 4 }, { revision: 4, deleted: 1 }],
    });
    expect(store.revision, "The store's revision afterward").toBe(4);
    expect(store.range('a', allFromKey).kvs, 'Keys afterward').toMatchObject([
      { key: 'a', createRevision: 2, modRevision: 4, version: 2 },
      { key: 'b', createRevision: 4, modRevision: 4, version: 1 },
    ]);
  });

  it('runs operations in order, each seeing the effects of earlier ones (rule 2)', () => {
    store.put('a', 'old');
    store.put('b', 'old');
    const txnRequest = request({
      success: [get('a'), put('a', 'new'), get('a'), del('b'), get('b')],
    });
    const { responses } = txn(rawStore, txnRequest);
    expect(responses, 'Responses').toMatchObject([
      { revision: 3, kvs: [{ value: 'old' }] },
      { revision: 4 },
      { revision: 4, kvs: [{ value: 'new', modRevision: 4 }] },
      { revision: 4, deleted: 1 },
      { revision: 4, kvs: [], count: 0 },
    ]);
  });

  it('handles 128 conditions and 128 operations (rules 1 and 2)', () => {
    const keys = Array.from({ length: 128 }, (_, index) => `key ${index}`);
    const puts = request({ success: keys.map((key) => put(key)) });
    expect(txn(rawStore, puts).responses.length, 'Responses').toBe(128);
    expect(listKeys(store).length, 'How many keys are there afterward?').toBe(128);
    for (const key of keys.slice(0, -1)) rawStore.deleteRange(key);
    const txnRequest = request({ compare: keys.map(absent) });
    expect(txn(rawStore, txnRequest).succeeded, 'Only the last condition is false').toBe(false);
  });

  it('creates no revision if nothing changes (rule 3)', () => {
    store.put('a', 'x');
    expect(txn(rawStore, request({})), 'A transaction without operations').toEqual({
      revision: 2,
      succeeded: true,
      responses: [],
    });
    expect(txn(rawStore, request({ success: [get('a'), del('b')] }))).toMatchObject({
      revision: 2,
      responses: [{ revision: 2 }, { revision: 2, deleted: 0 }],
    });
    expect(store.revision, "The store's revision afterward").toBe(2);
  });

  it("respects each operation's options (rule 2)", () => {
    for (const key of ['a', 'b', 'c']) store.put(key, `old ${key}`);
    const { responses } = txn(
      rawStore,
      request({
        success: [
          { op: 'put', key: 'a', value: 'new', lease: 7, prevKv: true },
          {
            op: 'range',
            key: 'a',
            rangeEnd: 'd',
            limit: 1,
            keysOnly: true,
            sort: { target: 'key', order: 'descend' },
          },
          { op: 'range', key: 'a', revision: 2 },
          { op: 'deleteRange', key: 'b', rangeEnd: fromKey, prevKv: true },
        ],
      }),
    );
    expect(responses, 'Responses').toMatchObject([
      { prevKv: { value: 'old a' } },
      { kvs: [{ key: 'c', value: '' }], count: 3, more: true },
      { kvs: [{ key: 'a', value: 'old a', modRevision: 2 }] },
      { deleted: 2, prevKvs: [{ value: 'old b' }, { value: 'old c' }] },
    ]);
    expect(store.range('a').kvs[0]?.lease, 'Lease of "a" after the put with lease 7').toBe(7);
  });

  it('ends every write that it opens, exactly once (rule 3)', () => {
    for (const operation of [put('b'), get('b'), del('c')]) {
      txn(rawStore, request({ success: [operation] }));
      const description = `Writes opened minus writes ended, for a transaction with success: ${formatOperations([operation])}`;
      expect(rawStore.openWriteCount(), description).toBe(0);
    }
  });

  it('rejects a range at a future revision before writing anything (rule 4)', () => {
    store.put('a', 'x');
    const txnRequest = request({ success: [put('b'), { op: 'range', key: 'a', revision: 9 }] });
    expectRejectedAtomically(
      txnRequest,
      'FutureRev',
      'A transaction that puts b, then reads at revision 9,',
    );
  });

  it('checks the last of many operations like the first (rule 4)', () => {
    const reads = Array.from({ length: 12 }, () => get('a'));
    const txnRequest = request({
      success: [put('b'), ...reads, { op: 'range', key: 'a', revision: 9 }],
    });
    expectRejectedAtomically(
      txnRequest,
      'FutureRev',
      'A transaction whose 14th operation reads at revision 9',
    );
  });

  it('rejects a range at a compacted revision before writing anything (rule 4)', () => {
    store.put('a', 'x');
    store.put('a', 'y');
    store.compact(3);
    const txnRequest = request({ success: [put('b'), { op: 'range', key: 'a', revision: 2 }] });
    expectRejectedAtomically(
      txnRequest,
      'Compacted',
      'A transaction that puts b, then reads at revision 2 of a store compacted at 3,',
    );
  });

  it('checks the failure branch when it is the one that runs (rule 4)', () => {
    const txnRequest = request({
      compare: [present('a')],
      failure: [put('b'), { op: 'range', key: 'a', revision: 9 }],
    });
    expectRejectedAtomically(
      txnRequest,
      'FutureRev',
      'A failure branch that puts b, then reads at revision 9,',
    );
  });

  it("doesn't check the failure branch when the success branch runs (rule 4)", () => {
    const txnRequest = request({
      success: [put('b')],
      failure: [{ op: 'range', key: 'a', revision: 9 }],
    });
    expect(txn(rawStore, txnRequest), 'rule 4').toMatchObject({ succeeded: true, revision: 2 });
  });

  it('checks revisions only in the branch that runs (rule 4)', () => {
    store.put('a', 'x');
    const txnRequest = request({
      compare: [absent('a')],
      success: [{ op: 'range', key: 'a', revision: 9 }],
      failure: [put('b')],
    });
    expect(txn(rawStore, txnRequest)).toMatchObject({ succeeded: false, revision: 3 });
  });
}
