// Tests attaching keys to etcd leases, and revoking a lease, which deletes its keys. The lessor
// manages the leases. The store starts at revision 1 and `putAndAttach` uses one revision per key,
// so `DELETE a at 5` is the first change after three puts.
import { fromKey } from 'course/kit';
import { expect, it } from 'vitest';
import { Lessor } from '#exercise/etcd/lease';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { batch, shown } from '#suite';
import { expectEtcdError, expectEvents } from '../expectations.ts';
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
    expect(server.lessor.revoke(7), 'rule 7').toEqual({ revision: 5 });
    expectEvents(
      server.store.changes(5),
      ['DELETE a at 5', 'DELETE b at 5', 'DELETE c at 5'],
      'What a watcher sees of the revoke, rules 7 and 8',
    );
  });

  it('deletes the keys in byte order (rule 8)', () => {
    const server = createLeaderWithLeases();
    putAndAttach(server, 7, '😀', 'é', 'B', 'Ａ', 'ab', 'a');
    server.lessor.revoke(7);
    expectEvents(
      server.store.changes(8),
      ['B', 'a', 'ab', 'é', 'Ａ', '😀'].map((key) => `DELETE ${key} at 8`),
      'What a watcher sees of the revoke, rule 8',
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
    expect(keys, 'Keys in the store after revoke(7), rule 7').toEqual(['a/', 'b']);
    expect(server.lessor.timeToLive(8, 0).keys, 'Keys on lease 8').toEqual(['b']);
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
    expect(left, 'Keys remaining out of the 301 on lease 7, rule 7').toBe(0);
  });

  it('removes a revoked lease and detaches its keys (rule 9)', () => {
    const server = createLeaderWithLeases();
    const { lessor } = server;
    putAndAttach(server, 7, 'a');
    lessor.revoke(7);
    expect(lessor.leases(), 'Leases after revoke(7), rule 9').toEqual([8]);
    expect(lessor.leaseOf('a'), 'leaseOf("a") after revoke(7), rule 9').toBe(0);
    expectEtcdError(() => lessor.revoke(7), 'LeaseNotFound', 'A second revoke(7)');
  });

  it('grants a revoked id again, without the old keys (rule 9)', () => {
    const server = createLeaderWithLeases();
    const { lessor, store } = server;
    putAndAttach(server, 7, 'a');
    lessor.revoke(7);
    store.put('a', 'a new key');
    lessor.grant(7, 30, 5000);
    expect(lessor.timeToLive(7, 5000), 'The new lease 7').toEqual({
      id: 7,
      ttl: 30,
      grantedTtl: 30,
      keys: [],
    });
    lessor.revoke(7);
    expect(
      store.range('a').count,
      'Is "a" in the store? It wasn\'t attached to the new lease',
    ).toBe(1);
  });

  it('revokes a lease with no keys in the store without creating a revision (rules 8 and 9)', () => {
    const { lessor, store } = createLeaderWithLeases();
    store.put('a', 'x');
    expect(lessor.revoke(7), 'No key was attached to lease 7, rule 8').toEqual({ revision: 2 });
    lessor.attach('gone', 8);
    expect(lessor.revoke(8), "The lease's only key isn't in the store").toEqual({ revision: 2 });
    expect(lessor.leaseOf('gone'), 'leaseOf("gone") after revoke(8), rule 9').toBe(0);
  });

  it('ends every write that revoke opens, exactly once (rules 7 and 8)', () => {
    const rawStore = new CountingStore();
    const lessor = new Lessor(rawStore);
    const store = shown(rawStore, 'store', lessor);
    grantAll(lessor, [7, 10], [8, 10]);
    lessor.attach('a', 8);
    lessor.revoke(7);
    lessor.revoke(8);
    expectEtcdError(() => lessor.revoke(8), 'LeaseNotFound', 'A second revoke(8)');
    expect(store.count(), 'Two leases were revoked, and one call was rejected').toEqual({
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
    expect(lessor.leaseOf('a'), 'leaseOf("a") after attach("a", 8), rule 6').toBe(8);
    expect(lessor.timeToLive(7, 0).keys, 'Keys on lease 7, rule 6').toEqual([]);
    expect(lessor.timeToLive(8, 0).keys, 'Keys on lease 8, rule 6').toEqual(['a']);
  });

  it('lists a key once when it is attached to the same lease twice (rule 6)', () => {
    const { lessor } = createLeaderWithLeases();
    lessor.attach('a', 7);
    lessor.attach('a', 7);
    expect(lessor.timeToLive(7, 0).keys, 'Keys on lease 7, rule 6').toEqual(['a']);
  });

  it("leaves other leases' keys attached after a revoke (rule 9)", () => {
    const { lessor } = createLeaderWithLeases();
    lessor.attach('a', 7);
    lessor.attach('a', 8);
    lessor.revoke(7);
    expect(lessor.leaseOf('a'), 'leaseOf("a"), which has moved to lease 8, rule 9').toBe(8);
  });

  it("doesn't delete a key that has left the revoked lease (rules 6 and 7)", () => {
    const server = createLeaderWithLeases();
    const { lessor, store } = server;
    putAndAttach(server, 7, 'a', 'b');
    lessor.attach('a', 8);
    lessor.detach('b');
    lessor.revoke(7);
    expect(store.range('a', { rangeEnd: 'c' }).count, 'How many of a and b are left?').toBe(2);
  });

  it('rejects attaching to a nonexistent lease, and leaves the key where it was (rule 6)', () => {
    const { lessor } = createLeaderWithLeases();
    lessor.attach('a', 7);
    expectEtcdError(() => lessor.attach('a', 9), 'LeaseNotFound', 'attach("a", 9)');
    expect(lessor.leaseOf('a'), 'leaseOf("a") after the rejected attach, rule 6').toBe(7);
  });

  it('handles keys whatever their names (rules 6 and 7)', () => {
    const server = createLeaderWithLeases();
    putAndAttach(server, 7, '__proto__', 'constructor');
    expect(server.lessor.leaseOf('toString'), 'leaseOf for a key that has no lease').toBe(0);
    server.lessor.revoke(7);
    expectEvents(
      server.store.changes(4),
      ['DELETE __proto__ at 4', 'DELETE constructor at 4'],
      'What a watcher sees of the revoke, rule 7',
    );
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
