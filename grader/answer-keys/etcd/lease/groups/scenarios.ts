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
    expect(lessor.expired(10_000), 'Only worker 2 has sent a keep-alive since 0').toEqual([1]);
    const { revision } = lessor.revoke(1);
    expectEvents(
      store.changes(revision),
      ['DELETE workers/1 at 7', 'DELETE workers/1/load at 7'],
      'What a watcher sees when worker 1 is gone',
    );
    const workers = store.range('workers/', { rangeEnd: prefixEnd('workers/') });
    expect(workers.kvs, 'Remaining workers').toMatchObject([{ key: 'workers/2' }]);
    expect(store.range('results/1').count, 'Is the key without a lease still there?').toBe(1);
    expectEtcdError(() => lessor.keepAlive(1, 10_500), 'LeaseNotFound', 'Worker 1, back at 10500,');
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
    expect(lessor.expired(6000), 'The old leader no longer expires leases').toEqual([]);
    expect(otherLessor.expired(1_005_000), 'The new leader expires leases').toEqual([7]);
    for (const server of servers) server.lessor.revoke(7);
    expectEvents(store.changes(3), ['DELETE lock at 3'], 'What a watcher sees');
    expect(store.changes(2), 'The changes on both servers').toEqual(otherStore.changes(2));
  });
}
