// Tests that writes keep etcd's keys attached to the right leases. `leased` is the LeasedStore
// under test, which writes to the underlying `store` and updates the `lessor`, the owner of the
// leases. Each test starts at revision 1 with lease 7 granted for 10 seconds. Lease 0 means no
// lease.
import { fromKey } from 'course/kit';
import { expect, it } from 'vitest';
import { batch, copyBack } from '#suite';
import { expectEtcdError, expectKeysOnLease, expectNoEtcdError } from '../expectations.ts';
import { createLeasedStore } from './harness.ts';

const unchangedRevision =
  "The last put was rejected, so it must not reach the store. Compared: the store's revision";

export function testPut(): void {
  it('attaches a key to the lease that its put specifies (rule 14)', () => {
    const { leased, lessor, store } = createLeasedStore();
    expect(leased.put('a', 'x', { lease: 7 })).toEqual({ revision: 2 });
    expect(lessor.leaseOf('a')).toBe(7);
    expect(store.range('a').kvs, `Compared: the store's key-values for "a"`).toMatchObject([
      { value: 'x', lease: 7 },
    ]);
  });

  it('moves a key when a put specifies a different lease (rule 14)', () => {
    const { leased, lessor, store } = createLeasedStore();
    lessor.grant(8, 10, 0);
    leased.put('a', 'x', { lease: 7 });
    leased.put('a', 'y', { lease: 8 });
    expect(lessor.leaseOf('a')).toBe(8);
    lessor.revoke(7);
    expect(
      store.range('a').kvs,
      `"a" had moved to lease 8. Compared: the store's key-values for "a"`,
    ).toMatchObject([{ lease: 8 }]);
  });

  it('detaches a key when a put specifies no lease (rule 14)', () => {
    const { leased, lessor, store } = createLeasedStore();
    for (const key of ['a', 'b']) leased.put(key, 'x', { lease: 7 });
    const note = "The last put has no lease, so there's none to look up or attach the key to.";
    expectNoEtcdError(() => leased.put('a', 'y'), note);
    expectNoEtcdError(() => leased.put('b', 'y', { lease: 0 }), note);
    expect(lessor.leaseOf('a'), 'The last put of "a" has no lease').toBe(0);
    expect(lessor.leaseOf('b'), 'The last put of "b" has lease 0').toBe(0);
    lessor.revoke(7);
    expect(
      store.range('a', { rangeEnd: fromKey }).count,
      'Both keys had left lease 7. Compared: the number of keys in the store',
    ).toBe(2);
  });

  it("keeps a key's lease with ignoreLease (rule 15)", () => {
    const { leased, lessor, store } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    leased.put('a', 'y', { ignoreLease: true });
    expect(lessor.leaseOf('a'), '"a" had lease 7 before the put with ignoreLease').toBe(7);
    expect(
      store.range('a').kvs,
      `Rules 15 and 14: "a" had lease 7 before a put with ignoreLease. The lessor still knows that lease, but the store must too. Compared: the store's key-values for "a"`,
    ).toMatchObject([{ value: 'y', lease: 7 }]);
  });

  it('leaves a key without a lease unattached with ignoreLease (rule 15)', () => {
    const { leased, lessor } = createLeasedStore();
    leased.put('a', 'x');
    leased.put('a', 'y', { ignoreLease: true, lease: 0 });
    expect(lessor.leaseOf('a'), '"a" had no lease before the put with ignoreLease').toBe(0);
  });

  it('treats ignoreLease: false like no ignoreLease (rule 14)', () => {
    const { leased, lessor } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    leased.put('a', 'y', { ignoreLease: false });
    expect(lessor.leaseOf('a'), 'The last put of "a" has no lease').toBe(0);
  });

  it('treats a put of the same value and lease like any other put (rule 14)', () => {
    const { leased } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const again = leased.put('a', 'x', { lease: 7 });
    expect(again, 'The store creates a revision for every put').toEqual({ revision: 3 });
  });

  it('rejects a put with a nonexistent lease, and changes nothing (rule 16)', () => {
    const { leased, lessor, store } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const put = () => leased.put('a', 'y', { lease: 9 });
    expectEtcdError(put, 'LeaseNotFound', 'A put with lease 9, which was never granted,');
    expect(lessor.leaseOf('a'), 'A rejected put changes nothing').toBe(7);
    expect(store.revision, unchangedRevision).toBe(2);
  });

  it('rejects a put with a revoked lease, and changes nothing (rule 16)', () => {
    const { leased, lessor, store } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    lessor.revoke(7);
    const put = () => leased.put('a', 'y', { lease: 7 });
    expectEtcdError(put, 'LeaseNotFound', 'A put with lease 7, which was revoked,');
    expect(store.revision, unchangedRevision).toBe(3);
  });

  it('handles an empty value and a long lease id (rules 14 and 15)', () => {
    const { leased, lessor } = createLeasedStore();
    const id = 7_587_000_000_000_001;
    lessor.grant(id, 10, 0);
    leased.put('a', '', { lease: id });
    leased.put('a', '', { ignoreLease: true });
    expect(lessor.leaseOf('a'), 'Rules 15 and 14').toBe(id);
  });

  it("rejects ignoreLease for a key that doesn't exist (rule 16)", () => {
    const { leased, store } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    leased.deleteRange('a');
    leased.put('a-2', 'x', { lease: 7 });
    for (const key of ['a', 'b'])
      expectEtcdError(
        () => leased.put(key, 'y', { ignoreLease: true }),
        'KeyNotFound',
        `A put of "${key}", which doesn't exist, with ignoreLease`,
      );
    expect(store.revision, unchangedRevision).toBe(4);
  });

  it('throws the first error when a put has two problems (rule 16)', () => {
    const { leased, store } = createLeasedStore();
    const expectError = (code: 'EmptyKey' | 'LeaseProvided', key: string, options: object) =>
      expectEtcdError(
        () => leased.put(key, 'x', options),
        code,
        `A put of "${key}" with ${JSON.stringify(options)}`,
      );
    expectError('EmptyKey', '', { lease: 9 });
    expectError('EmptyKey', '', { lease: 7, ignoreLease: true });
    expectError('LeaseProvided', 'a', { lease: 9, ignoreLease: true });
    expect(store.revision, unchangedRevision).toBe(1);
  });

  it("rejects ignoreLease combined with a lease, even the key's current one (rule 16)", () => {
    const { leased } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const put = () => leased.put('a', 'y', { lease: 7, ignoreLease: true });
    expectEtcdError(put, 'LeaseProvided', 'A put with lease 7 and ignoreLease');
  });

  it('returns prevKv from a put with ignoreLease only when asked', () => {
    const { leased } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    expect(
      leased.put('a', 'y', { ignoreLease: true }),
      "The last put doesn't ask for prevKv, so its response must not have one",
    ).toEqual({
      revision: 3,
    });
    expect(
      leased.put('a', 'z', { ignoreLease: true, prevKv: true }).prevKv,
      'The last put asks for prevKv, so its response must have one. Compared: the prevKv that put returned',
    ).toMatchObject({ value: 'y', lease: 7 });
  });

  it("attaches a key to an expired lease that hasn't been revoked yet (rules 10 and 14)", () => {
    const { leased, lessor } = createLeasedStore();
    lessor.expired(10_000);
    leased.put('a', 'x', { lease: 7 });
    expect(lessor.leaseOf('a'), 'Lease 7 has expired, but still exists').toBe(7);
  });

  it('returns prevKv only when asked', () => {
    const { leased } = createLeasedStore();
    expect(
      leased.put('a', 'x', { lease: 7, prevKv: true }),
      '"a" is a new key, so the store returns no prevKv',
    ).toEqual({
      revision: 2,
    });
    expect(
      leased.put('a', 'y', { prevKv: true }),
      'The last put asks for prevKv, so its response must have one',
    ).toMatchObject({
      revision: 3,
      prevKv: { value: 'x', lease: 7 },
    });
    expect(
      leased.put('a', 'z'),
      "The last put doesn't ask for prevKv, so its response must not have one",
    ).toEqual({ revision: 4 });
  });
}

export function testDelete(): void {
  it('detaches the keys that deleteRange deletes (rule 17)', () => {
    const { leased, lessor, store } = createLeasedStore();
    for (const key of ['a', 'b', 'c']) leased.put(key, 'x', { lease: 7 });
    expect(
      leased.deleteRange('a', { rangeEnd: 'c' }),
      `With rangeEnd "c", the store should delete both "a" and "b". The call doesn't ask for prevKv`,
    ).toEqual({
      revision: 5,
      deleted: 2,
    });
    expectKeysOnLease(
      lessor,
      7,
      ['c'],
      `"a", "b" and "c" were on lease 7, and then "a" and "b" were deleted. The test doesn't ask for prevKv, and without it the store doesn't say which keys it deleted.`,
    );
    store.put('a', 'a new key');
    lessor.revoke(7);
    expect(
      store.range('a').count,
      'The new "a" has no lease. Compared: the number of keys named "a"',
    ).toBe(1);
  });

  it('detaches only the deleted key from its lease (rule 17)', () => {
    const { leased, lessor } = createLeasedStore();
    for (const key of ['a', 'ab']) leased.put(key, 'x', { lease: 7 });
    expect(leased.deleteRange('a', { prevKv: false }), 'The call has prevKv: false').toEqual({
      revision: 4,
      deleted: 1,
    });
    expectKeysOnLease(lessor, 7, ['ab'], 'Only "a" was deleted.');
  });

  it('also detaches deleted keys when the caller asks for prevKvs (rule 17)', () => {
    const { leased, lessor } = createLeasedStore();
    lessor.grant(8, 10, 0);
    leased.put('a', 'x', { lease: 7 });
    leased.put('b', 'x');
    leased.put('c', 'x', { lease: 8 });
    leased.deleteRange('a', { rangeEnd: 'z', prevKv: true });
    for (const key of ['a', 'c']) expect(lessor.leaseOf(key), `"${key}" was deleted`).toEqual(0);
  });

  it('detaches every key in a large range (rule 17)', () => {
    const { leased, lessor } = createLeasedStore();
    const keys = Array.from({ length: 300 }, (_, number) => `key ${number}`);
    batch(
      leased,
      keys.map((key) => ['put', key, 'x', { lease: 7 }]),
    );
    expect(
      lessor.timeToLive(7, 0).keys.length,
      'Rules 14 and 4. Compared: the number of keys on lease 7 after 300 puts',
    ).toBe(300);
    leased.deleteRange('k', { rangeEnd: fromKey });
    const left = lessor.timeToLive(7, 0).keys.length;
    expect(left, 'All 300 keys were deleted. Compared: the number of keys on lease 7').toBe(0);
  });

  it('returns prevKvs only when asked', () => {
    const { leased } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const all = { rangeEnd: fromKey, prevKv: true };
    expect(
      leased.deleteRange('a', all),
      'Rule 17: The call asks for prevKv, so its response must have prevKvs',
    ).toMatchObject({
      revision: 3,
      deleted: 1,
      prevKvs: [{ key: 'a', value: 'x', lease: 7 }],
    });
    expect(leased.deleteRange('a', all), 'Rule 17: Nothing is left to delete').toEqual({
      revision: 3,
      deleted: 0,
      prevKvs: [],
    });
  });

  it("doesn't modify the caller's options", () => {
    const { leased } = createLeasedStore();
    leased.put('a', 'x', { lease: 7 });
    const put = copyBack([leased, 'put'], 'a', 'y', { ignoreLease: true });
    expect(put.args[2], 'Compared: the options after put').toEqual({ ignoreLease: true });
    const deletion = copyBack([leased, 'deleteRange'], 'a', { rangeEnd: 'c' });
    expect(deletion.args[1], 'Compared: the options after deleteRange').toEqual({
      rangeEnd: 'c',
    });
  });
}
