// Tests attaching keys to etcd leases, and revoking a lease, which deletes its keys. The lessor
// manages the leases. The store starts at revision 1 and `putAndAttach` uses one revision per key,
// so `DELETE a at 5` is the first change after three puts.
import { fromKey } from 'course/kit';
import { expect, it } from 'vitest';
import { Lessor } from '#exercise/etcd/lease';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { batch, shown } from '#suite';
import { expectEtcdError, expectEvents, expectKeysOnLease } from '../expectations.ts';
import { createLeader, grantAll, putAndAttach } from './harness.ts';

const longKey = `long ${'key/'.repeat(300)}`;

/** Creates a leader and grants leases 7 and 8. */
function createLeaderWithLeases() {
  const server = createLeader();
  grantAll(server.lessor, [7, 10], [8, 10]);
  return server;
}

export function testRevoke(): void {
  it("deletes all of a revoked lease's keys in one revision (rule 7)", () => {
    const server = createLeaderWithLeases();
    putAndAttach(server, 7, 'b', 'a', 'c');
    expect(
      server.lessor.revoke(7),
      'Rules 7 and 6: The store is at revision 4, and "a", "b" and "c" were attached to lease 7',
    ).toEqual({ revision: 5 });
    expectEvents(server.store.changes(5), ['DELETE a at 5', 'DELETE b at 5', 'DELETE c at 5']);
  });

  it('deletes the keys in byte order (rule 8)', () => {
    const server = createLeaderWithLeases();
    putAndAttach(server, 7, '😀', 'é', 'B', 'Ａ', 'ab', 'a');
    server.lessor.revoke(7);
    expectEvents(
      server.store.changes(8),
      ['B', 'a', 'ab', 'é', 'Ａ', '😀'].map((key) => `DELETE ${key} at 8`),
      `The keys were attached in a different order. In byte order, "Ａ" comes before "😀", while JavaScript's default sort puts it after`,
    );
  });

  it('deletes neither the keys in between nor those on other leases (rule 7)', () => {
    const server = createLeaderWithLeases();
    putAndAttach(server, 7, 'a', 'c');
    putAndAttach(server, 8, 'b');
    server.store.put('a/', 'x');
    server.lessor.revoke(7);
    const { kvs } = server.store.range('\0', { rangeEnd: fromKey });
    const keys = kvs.map(({ key }) => key);
    expect(keys, 'Only "a" and "c" were on lease 7. Compared: the keys left in the store').toEqual([
      'a/',
      'b',
    ]);
    expectKeysOnLease(
      server.lessor,
      8,
      ['b'],
      'Rules 4 and 9: "b" is on lease 8, and only lease 7 was revoked.',
    );
  });

  it('deletes all the keys, however many or long they are (rule 7)', () => {
    const server = createLeaderWithLeases();
    const keys = Array.from({ length: 300 }, (_, number) => `key ${number}`);
    const txn = server.rawStore.write();
    for (const key of [...keys, longKey]) txn.put(key, 'x');
    txn.end();
    batch(
      server.lessor,
      [...keys, longKey].map((key) => ['attach', key, 7]),
    );
    server.lessor.revoke(7);
    const left = server.store.range('k', { rangeEnd: fromKey }).count;
    expect(
      left,
      'All 301 keys were on lease 7. Compared: the number of keys left in the store',
    ).toBe(0);
  });

  it('removes a revoked lease and detaches its keys (rule 9)', () => {
    const server = createLeaderWithLeases();
    const { lessor } = server;
    putAndAttach(server, 7, 'a');
    lessor.revoke(7);
    expect(lessor.leases(), 'Lease 7 was revoked, so only lease 8 should be left').toEqual([8]);
    expect(lessor.leaseOf('a'), '"a" was on lease 7, which was revoked').toBe(0);
    expectEtcdError(() => lessor.revoke(7), 'LeaseNotFound', 'A second revoke(7)');
  });

  it('grants a revoked id again, without the old keys (rule 9)', () => {
    const server = createLeaderWithLeases();
    const { lessor, store } = server;
    putAndAttach(server, 7, 'a');
    lessor.revoke(7);
    store.put('a', 'a new key');
    lessor.grant(7, 30, 5000);
    expect(lessor.timeToLive(7, 5000), 'Lease 7 was revoked, and then granted again').toEqual({
      id: 7,
      ttl: 30,
      grantedTtl: 30,
      keys: [],
    });
    lessor.revoke(7);
    expect(
      store.range('a').count,
      `"a" isn't attached to the new lease 7. Compared: the number of keys named "a" in the store`,
    ).toBe(1);
  });

  it('revokes a lease with no keys in the store without creating a revision (rules 8 and 9)', () => {
    const { lessor, store } = createLeaderWithLeases();
    store.put('a', 'x');
    expect(
      lessor.revoke(7),
      'Rules 8 and 7: Lease 7 has no keys, and the store is at revision 2',
    ).toEqual({ revision: 2 });
    lessor.attach('gone', 8);
    expect(lessor.revoke(8), "Rule 7: The lease's only key isn't in the store").toEqual({
      revision: 2,
    });
    expect(lessor.leaseOf('gone'), 'Rule 9: "gone" was on lease 8, which was revoked').toBe(0);
  });

  it('ends every write that revoke opens, exactly once (rules 7 and 8)', () => {
    const rawStore = new CountingStore();
    const lessor = new Lessor(rawStore);
    const store = shown(rawStore, 'store', lessor);
    grantAll(lessor, [7, 10], [8, 10]);
    lessor.attach('a', 8);
    lessor.revoke(7);
    lessor.revoke(8);
    expectEtcdError(() => lessor.revoke(8), 'LeaseNotFound', 'Rule 9: A second revoke(8)');
    const count = store.count();
    const rule = count.opened > 2 ? 9 : count.ended < 2 ? 8 : 7;
    expect(
      count,
      `Rule ${rule}: Lease 7 had no keys, lease 8 had one, and the third revoke was rejected. Compared: the number of writes opened and ended`,
    ).toEqual({
      opened: 2,
      ended: 2,
    });
  });
}

export function testAttach(): void {
  it('keeps a key only on the lease it was last attached to (rule 6)', () => {
    const { lessor } = createLeaderWithLeases();
    lessor.attach('a', 7);
    lessor.attach('a', 8);
    expect(lessor.leaseOf('a'), '"a" was attached to lease 7, and then to lease 8').toBe(8);
    expectKeysOnLease(lessor, 7, [], '"a" was attached to lease 7, and then to lease 8.');
    expectKeysOnLease(lessor, 8, ['a'], '"a" was attached to lease 7, and then to lease 8.');
  });

  it('lists a key once when it is attached to the same lease twice (rule 6)', () => {
    const { lessor } = createLeaderWithLeases();
    lessor.attach('a', 7);
    lessor.attach('a', 7);
    expectKeysOnLease(lessor, 7, ['a']);
  });

  it("leaves other leases' keys attached after a revoke (rule 9)", () => {
    const { lessor } = createLeaderWithLeases();
    lessor.attach('a', 7);
    lessor.attach('a', 8);
    lessor.revoke(7);
    expect(lessor.leaseOf('a'), '"a" had moved to lease 8 before the revoke').toBe(8);
  });

  it("doesn't delete a key that has left the revoked lease (rules 6 and 7)", () => {
    const server = createLeaderWithLeases();
    const { lessor, store } = server;
    putAndAttach(server, 7, 'a', 'b');
    lessor.attach('a', 8);
    lessor.detach('b');
    lessor.revoke(7);
    expect(
      store.range('a', { rangeEnd: 'c' }).count,
      'Both keys had left lease 7. Compared: the number of keys in the store',
    ).toBe(2);
  });

  it('rejects attaching to a nonexistent lease, and leaves the key where it was (rule 6)', () => {
    const { lessor } = createLeaderWithLeases();
    lessor.attach('a', 7);
    expectEtcdError(
      () => lessor.attach('a', 9),
      'LeaseNotFound',
      'Lease 9 was never granted, so attach',
    );
    expect(lessor.leaseOf('a'), 'A rejected attach changes nothing').toBe(7);
  });

  it('handles keys whatever their names (rules 6 and 7)', () => {
    const server = createLeaderWithLeases();
    putAndAttach(server, 7, '__proto__', 'constructor');
    expect(server.lessor.leaseOf('toString'), 'Rule 6: "toString" was never attached').toBe(0);
    server.lessor.revoke(7);
    expectEvents(server.store.changes(4), ['DELETE __proto__ at 4', 'DELETE constructor at 4']);
  });
}

/** A store that counts how many write transactions are opened and ended. */
class CountingStore {
  #store = new MvccStore();
  #opened = 0;
  #ended = 0;

  write() {
    this.#opened++;
    const txn = this.#store.write();
    return {
      deleteRange: (key: string) => txn.deleteRange(key),
      end: () => {
        this.#ended++;
        return txn.end();
      },
    };
  }

  count() {
    return { opened: this.#opened, ended: this.#ended };
  }
}
