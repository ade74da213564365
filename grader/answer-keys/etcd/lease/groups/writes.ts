import { expect, it } from 'vitest';
import { attachCalls } from '#suite';
import { expectEtcdError, expectKeysOnLease, expectNoEtcdError } from '../expectations.ts';
import { createLeasedStore } from './harness.ts';

/** Tests puts and deletions inside an open write. Each test starts with lease 7 granted. */
export function testWrite(): void {
  it('applies the same rules within a write of several changes (rules 14 and 17)', () => {
    const { leased, lessor, store } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const txn = leased.write();
    txn.put('b', 'x', { lease: 7 });
    txn.deleteRange('a');
    txn.put('c', 'x', { lease: 7 });
    txn.deleteRange('c');
    expectEtcdError(
      () => txn.put('b', 'y', { lease: 9 }),
      'LeaseNotFound',
      'Rule 16: A put with lease 9, which was never granted,',
    );
    expect(txn.end(), 'The changes made through on all share revision 3').toBe(3);
    expectKeysOnLease(
      lessor,
      7,
      ['b'],
      'Rules 17 and 14: "a" was on lease 7. One write put "b" and "c" on it, and deleted "a" and "c".',
    );
    expect(
      store.range('b').kvs,
      `Rules 14 and 16. Compared: the store's key-values for "b"`,
    ).toMatchObject([{ value: 'x', lease: 7 }]);
  });

  it('lets ignoreLease find a key created earlier in the same write (rule 15)', () => {
    const { leased, lessor } = createLeasedStore();
    const txn = leased.write();
    txn.put('a', 'x', { lease: 7 });
    const calls = [
      'txn = leasedStore.write()',
      'txn.put("a", "x", { lease: 7 })',
      'txn.put("a", "y", { ignoreLease: true })',
    ];
    attachCalls(() => calls);
    expectNoEtcdError(
      () => txn.put('a', 'y', { ignoreLease: true }),
      'An open write has put "a" with lease 7, so "a" exists in that write, but not yet in the store.',
    );
    calls.push('txn.end()', 'lessor.leaseOf("a")');
    txn.end();
    expect(
      lessor.leaseOf('a'),
      'The second put keeps the lease from the first. Compared: the result of leaseOf',
    ).toBe(7);
  });

  it('lets ignoreLease see earlier changes in the same write (rule 15)', () => {
    const { leased, lessor, store } = createLeasedStore();
    for (const key of ['a', 'b']) leased.put(key, 'x', { lease: 7 });
    const txn = leased.write();
    txn.put('a', 'y');
    txn.put('a', 'z', { ignoreLease: true });
    txn.deleteRange('b');
    const put = () => txn.put('b', 'y', { ignoreLease: true });
    expectEtcdError(
      put,
      'KeyNotFound',
      'Rules 15 and 16: The write has deleted "b", so a put with ignoreLease',
    );
    txn.end();
    expectKeysOnLease(lessor, 7, [], 'The write put "a" without a lease, and deleted "b".');
    expect(store.range('a').kvs, `Compared: the store's key-values for "a"`).toMatchObject([
      { value: 'z', lease: 0 },
    ]);
  });
}
