import { prefixEnd } from 'course/kit';
import { expect, it } from 'vitest';
import { LeasedStore, Lessor } from '#exercise/etcd/lease';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { expectEtcdError, expectEvents } from '../expectations.ts';
import { createLeader, grantAll } from './harness.ts';

/** Runs end-to-end scenarios that use the lessor and the leased store together. */
export function testScenarios(): void {
  it('removes a worker that goes silent, along with everything it wrote', () => {
    const { rawStore, lessor, store } = createLeader();
    const leased = new LeasedStore(rawStore, lessor);
    grantAll(lessor, [1, 10], [2, 10]);
    leased.put('workers/1', 'ready', { lease: 1 });
    leased.put('workers/1/load', '80', { lease: 1 });
    leased.put('workers/2', 'ready', { lease: 2 });
    leased.put('results/1', 'without a lease');

    lessor.keepAlive(2, 6000);
    leased.put('workers/1/load', '90', { ignoreLease: true });
    expect(
      lessor.expired(10_000),
      'Rules 10 and 12: Both leases were granted until 10000, and only lease 2 was kept alive',
    ).toEqual([1]);
    const { revision } = lessor.revoke(1);
    expectEvents(store.changes(revision), ['DELETE workers/1 at 7', 'DELETE workers/1/load at 7']);
    const workers = store.range('workers/', { rangeEnd: prefixEnd('workers/') });
    expect(
      workers.kvs,
      'Rule 7: Only lease 1 was revoked. Compared: the key-values under "workers/"',
    ).toMatchObject([{ key: 'workers/2' }]);
    expect(
      store.range('results/1').count,
      'Rule 14: "results/1" has no lease. Compared: the number of keys with that name',
    ).toBe(1);
    expectEtcdError(
      () => lessor.keepAlive(1, 10_500),
      'LeaseNotFound',
      'Rule 13: Lease 1 was revoked, so keepAlive',
    );
  });

  it('gives two servers the same history for the same calls, whichever is the leader', () => {
    const { rawStore, lessor, store } = createLeader();
    const otherStore = new MvccStore();
    const otherLessor = new Lessor(otherStore);
    const servers = [
      { lessor, leased: new LeasedStore(rawStore, lessor) },
      { lessor: otherLessor, leased: new LeasedStore(otherStore, otherLessor) },
    ];
    for (const server of servers) server.lessor.grant(7, 5, 0);
    for (const { leased } of servers) leased.put('lock', 'mine', { lease: 7 });
    lessor.demote();
    otherLessor.promote(1_000_000);
    expect(lessor.expired(6000), 'Rule 11: This lessor was demoted').toEqual([]);
    expect(
      otherLessor.expired(1_005_000),
      'Rules 12 and 10: On the new leader, lease 7 expires at 1000000 + 5 * 1000',
    ).toEqual([7]);
    for (const server of servers) server.lessor.revoke(7);
    expectEvents(store.changes(3), ['DELETE lock at 3']);
    expect(
      store.changes(2),
      "Rules 7 and 14. Compared: the first server's changes, against the second's",
    ).toEqual(otherStore.changes(2));
  });
}
