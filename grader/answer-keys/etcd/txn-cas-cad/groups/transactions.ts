import { type Compare, fromKey, type TxnResponse } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { txn } from '#exercise/etcd/txn-cas-cad';
import { shown } from '#suite';
import { expectKeys, expectSucceeded } from '../expectations.ts';
import { CountingStore } from '../fake-etcd.ts';
import { absent, allFromKey, del, get, listKeys, present, put, request } from '../requests.ts';

/**
 * Tests `txn`, which evaluates a request's conditions and then atomically runs its success or
 * failure branch (rules 1 to 3 of the exercise's brief). `store` and `rawStore` are the same store,
 * but only calls through `store` appear in failure messages. Its first put is revision 2.
 */
export function testTransactions(): void {
  let rawStore: CountingStore;
  let store: CountingStore;

  beforeEach(() => {
    rawStore = new CountingStore();
    store = shown(rawStore, 'store', txn);
  });

  it('runs the success branch when there are no conditions, with a response per operation (rules 1 and 2)', () => {
    store.put('a', 'x');
    const txnRequest = request({
      success: [put('b', 'y'), get('a'), del('a')],
      failure: [put('c')],
    });
    const response = txn(rawStore, txnRequest);
    expect(response, explainResponse(response)).toEqual({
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
    expectKeys(rawStore, ['b'], 'Rules 3 and 2: The changes reach the store when the write ends.');
  });

  it('runs the success branch only if all conditions hold (rule 1)', () => {
    store.put('a', 'x');
    const txnRequest = (compare: Compare[]) =>
      request({ compare, success: [put('yes')], failure: [put('no')] });
    expectSucceeded(
      txn(rawStore, txnRequest([present('a'), absent('b')])),
      true,
      'Both conditions hold.',
    );
    expectSucceeded(
      txn(rawStore, txnRequest([present('a'), present('b')])),
      false,
      'Only the first condition holds.',
    );
    expectSucceeded(
      txn(rawStore, txnRequest([absent('a'), absent('b')])),
      false,
      'Only the second condition holds.',
    );
  });

  it("runs the failure branch if a condition doesn't hold, and lets it write (rule 1)", () => {
    store.put('a', 'x');
    const txnRequest = request({
      compare: [absent('a')],
      success: [put('yes')],
      failure: [put('no', 'y'), get('a')],
    });
    expect(
      txn(rawStore, txnRequest),
      `"a" exists, so the condition doesn't hold. The failure branch puts "no" at revision 3, and reads "a"`,
    ).toMatchObject({
      revision: 3,
      succeeded: false,
      responses: [{ revision: 3 }, { revision: 3, count: 1 }],
    });
    expectKeys(rawStore, ['a', 'no']);
  });

  it('evaluates conditions against the store as it was before the transaction (rule 1)', () => {
    const txnRequest = request({
      compare: [absent('a')],
      success: [put('a')],
      failure: [get('a')],
    });
    expect(
      txn(rawStore, txnRequest),
      `"a" doesn't exist yet, so the condition holds`,
    ).toMatchObject({
      succeeded: true,
      revision: 2,
    });
    expect(
      txn(rawStore, txnRequest),
      'Rules 3 and 1: The first txn created "a" at revision 2, so the second takes the failure branch, which only reads',
    ).toMatchObject({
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
    expectSucceeded(
      txn(rawStore, request({ compare: [value('a', 'x'), value('b', 'y')] })),
      true,
      'Both conditions hold.',
    );
    expectSucceeded(
      txn(rawStore, request({ compare: [value('a', 'x'), value('b', 'x')] })),
      false,
      'Only the first condition holds.',
    );
    expectSucceeded(
      txn(rawStore, request({ compare: [value('a', 'y'), value('a', 'x')] })),
      false,
      'Only the second condition holds.',
    );
    store.put('web-2', 'x');
    expectSucceeded(
      txn(rawStore, request({ compare: [absent('web'), absent('constructor')] })),
      true,
      'Neither "web" nor "constructor" exists, so both conditions hold.',
    );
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
    expect(store.revision, "Compared: the store's revision afterward").toBe(4);
    expect(
      rawStore.range('a', allFromKey).kvs,
      'Compared: the key-values in the store afterward',
    ).toMatchObject([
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
    expect(responses, 'Compared: responses in the result of txn').toMatchObject([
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
    expect(
      txn(rawStore, puts).responses.length,
      'Rule 2. Compared: the number of responses to 128 puts',
    ).toBe(128);
    expect(listKeys(store).length, 'Rule 2. Compared: the number of keys after 128 puts').toBe(128);
    for (const key of keys.slice(0, -1)) rawStore.deleteRange(key);
    const txnRequest = request({ compare: keys.map(absent) });
    expectSucceeded(
      txn(rawStore, txnRequest),
      false,
      'Rule 1: All of the 128 conditions hold except the last.',
    );
  });

  it('creates no revision if nothing changes (rule 3)', () => {
    store.put('a', 'x');
    expect(txn(rawStore, request({})), 'The store is at revision 2').toEqual({
      revision: 2,
      succeeded: true,
      responses: [],
    });
    expect(txn(rawStore, request({ success: [get('a'), del('b')] }))).toMatchObject({
      revision: 2,
      responses: [{ revision: 2 }, { revision: 2, deleted: 0 }],
    });
    expect(store.revision, "Compared: the store's revision afterward").toBe(2);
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
    expect(responses, 'Compared: responses in the result of txn').toMatchObject([
      { prevKv: { value: 'old a' } },
      { kvs: [{ key: 'c', value: '' }], count: 3, more: true },
      { kvs: [{ key: 'a', value: 'old a', modRevision: 2 }] },
      { deleted: 2, prevKvs: [{ value: 'old b' }, { value: 'old c' }] },
    ]);
    expect(
      rawStore.range('a').kvs[0]?.lease,
      'Compared: the lease of "a" in the store afterward',
    ).toBe(7);
  });

  it('ends every write that it opens, exactly once (rule 3)', () => {
    for (const operation of [put('b'), get('b'), del('c')]) {
      txn(rawStore, request({ success: [operation] }));
      expect(
        rawStore.openWriteCount(),
        `The last transaction has one ${operation.op} operation. Compared: writes opened minus calls to end()`,
      ).toBe(0);
    }
  });
}

/** Picks the rule for a transaction that has no conditions and creates revision 3. */
function explainResponse(response: TxnResponse | undefined): string {
  if (!response?.succeeded) return 'Rule 1: The request has no conditions';
  if ((response.revision ?? 0) < 3) return 'Rule 3: One write takes the store from revision 2 to 3';
  return 'Rules 2 and 3: One write puts "b", reads "a" and deletes "a", all at revision 3';
}
