import type { EtcdErrorCode, TxnRequest } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { txn } from '#exercise/etcd/txn-cas-cad';
import { shown } from '#suite';
import { expectEtcdError, expectNoEtcdError } from '../../mvcc-store/expectations.ts';
import { expectKeys } from '../expectations.ts';
import { CountingStore } from '../fake-etcd.ts';
import { absent, allFromKey, get, present, put, request } from '../requests.ts';

/** Tests that `txn` rejects a read at a missing revision before it writes anything (rule 4). */
export function testRevisionChecks(): void {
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
    expect(
      rawStore.openWriteCount(),
      `${description} must throw before it calls store.write(). Compared: the number of writes opened but never ended`,
    ).toBe(0);
    expect(
      rawStore.range('\0', allFromKey),
      "Compared: the store's contents after the rejected txn",
    ).toEqual(before);
    store.put('later', 'y');
    const keys = new Set([...before.kvs.map(({ key }) => key), 'later']);
    expectKeys(rawStore, [...keys]);
  }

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
    const note =
      'There are no conditions, so the success branch runs. Only the failure branch reads the future revision 9.';
    const response = expectNoEtcdError(() => txn(rawStore, txnRequest), note);
    expect(response, note).toMatchObject({ succeeded: true, revision: 2 });
  });

  it('checks revisions only in the branch that runs (rule 4)', () => {
    store.put('a', 'x');
    const txnRequest = request({
      compare: [absent('a')],
      success: [{ op: 'range', key: 'a', revision: 9 }],
      failure: [put('b')],
    });
    const note =
      "The condition doesn't hold, so the failure branch runs. Only the success branch reads the future revision 9.";
    const response = expectNoEtcdError(() => txn(rawStore, txnRequest), note);
    expect(response, note).toMatchObject({ succeeded: false, revision: 3 });
  });
}
