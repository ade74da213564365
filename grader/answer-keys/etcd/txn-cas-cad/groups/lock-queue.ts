import { beforeEach, expect, it } from 'vitest';
import { acquire } from '#exercise/etcd/txn-cas-cad';
import { attachCalls } from '#suite';
import { expectRequests } from '../expectations.ts';
import { FakeEtcd } from '../fake-etcd.ts';
import { allFromKey } from '../requests.ts';

/**
 * Tests `acquire(etcd, lock, owner, lease)`, a fair lock built on etcd (rules 12 to 14 of the
 * exercise's brief). Each owner joins the queue by creating the key `<lock>/<owner>`, its claim.
 * The oldest claim holds the lock, and every other owner is told to watch the key just ahead of its
 * own (`waitFor`).
 */
export function testLockQueue(): void {
  let server: FakeEtcd;
  beforeEach(() => {
    server = new FakeEtcd(acquire);
  });

  /** Adds other owners' claims to the queue, in this order. */
  function enqueue(...owners: string[]): void {
    for (const owner of owners) server.store.put(`jobs/${owner}`, '');
  }

  it('gives the lock to the first owner (rules 12 and 13)', () => {
    expect(
      acquire(server.etcd, 'jobs', 'anna'),
      "The queue was empty, so anna's key is the oldest",
    ).toEqual({
      key: 'jobs/anna',
      createRevision: 2,
      held: true,
    });
    expect(
      server.rawStore.range('\0', allFromKey).kvs,
      'Rule 12. Compared: the key-values in the store afterward',
    ).toMatchObject([{ key: 'jobs/anna', value: '', version: 1, lease: 0 }]);
  });

  it('makes the next owner wait, with a key to watch and a start revision (rule 14)', () => {
    enqueue('anna');
    server.store.put('other', 'x');
    const ben = acquire(server.etcd, 'jobs', 'ben');
    const rule = ben?.createRevision === 4 && !ben.held ? 14 : 13;
    expect(
      ben,
      `Rule ${rule}: The key of anna was created at revision 2, and that of the caller, ben, at 4`,
    ).toEqual({
      key: 'jobs/ben',
      createRevision: 4,
      held: false,
      waitFor: { key: 'jobs/anna', startRevision: 5 },
    });
  });

  it('has each owner watch only the key ahead, so a release wakes just one (rule 14)', () => {
    const names = ['anna', 'ben', 'cleo', 'dan'];
    const claims = names.map((name) => acquire(server.etcd, 'jobs', name));
    for (const [i, { waitFor }] of claims.entries())
      expect(
        waitFor?.key,
        `The queue is anna, ben, cleo, dan. Compared: waitFor.key in ${names[i]}'s claim`,
      ).toBe(i === 0 ? undefined : `jobs/${names[i - 1]}`);
  });

  it('handles a long queue (rule 14)', () => {
    attachCalls(() => [
      'store.put("jobs/worker-0", ""), and the same up to worker-109',
      'acquire(etcd, "jobs", "anna")',
    ]);
    enqueue(...Array.from({ length: 110 }, (_, number) => `worker-${number}`));
    for (const time of ['first', 'second']) {
      const { waitFor } = acquire(server.etcd, 'jobs', 'anna');
      expect(
        waitFor?.key,
        `There are 110 keys ahead of anna's. Compared: waitFor.key from her ${time} acquire`,
      ).toBe('jobs/worker-109');
    }
  });

  it('compares revisions as numbers, so 9 comes before 10 (rules 13 and 14)', () => {
    for (let i = 0; i < 7; i++) server.store.put('other', 'x');
    enqueue('anna');
    expect(
      acquire(server.etcd, 'jobs', 'ben').held,
      "Rule 13: The key of anna was created at revision 9, and ben's at 10. Compared: held in the claim of ben",
    ).toBe(false);
  });

  it('orders the queue by arrival, not by name (rules 13 and 14)', () => {
    enqueue('zoe', 'ben');
    expect(
      acquire(server.etcd, 'jobs', 'anna').waitFor?.key,
      'Rule 14: The queue is zoe, ben, anna. Compared: waitFor.key in the claim of anna',
    ).toBe('jobs/ben');
  });

  it("changes nothing and keeps the owner's place on a repeated acquire (rule 12)", () => {
    enqueue('anna', 'ben', 'cleo');
    const unchanged =
      "The caller's key exists, so nothing should be written. Compared: the store's revision";
    const ben = acquire(server.etcd, 'jobs', 'ben');
    expect(server.rawStore.revision, unchanged).toBe(4);
    const rule = ben?.createRevision === 3 && !ben.held ? 14 : 13;
    expect(
      ben,
      `Rule ${rule}: The queue is anna, ben, cleo. The key of ben was created at revision 3, and etcd is now at 4`,
    ).toEqual({
      key: 'jobs/ben',
      createRevision: 3,
      held: false,
      waitFor: { key: 'jobs/anna', startRevision: 5 },
    });
    expect(
      acquire(server.etcd, 'jobs', 'anna'),
      'Rule 13: The key of anna is the oldest',
    ).toMatchObject({ createRevision: 2, held: true });
    expect(server.store.revision, unchanged).toBe(4);
  });

  it('orders the queue by creation, even if a key is updated later (rules 13 and 14)', () => {
    enqueue('anna', 'ben');
    server.store.put('jobs/anna', 'still here');
    expect(
      acquire(server.etcd, 'jobs', 'anna'),
      'Rules 13 and 12: The key of anna was created first, at revision 2, and only updated at 4',
    ).toMatchObject({
      createRevision: 2,
      held: true,
    });
    expect(
      acquire(server.etcd, 'jobs', 'ben'),
      'Rule 14: The key of anna was created first, at revision 2, and only updated at 4',
    ).toMatchObject({
      waitFor: { key: 'jobs/anna' },
    });
  });

  it('grants the lock on a repeated acquire once the key ahead is gone (rule 13)', () => {
    enqueue('anna', 'ben');
    server.store.deleteRange('jobs/anna');
    expect(
      acquire(server.etcd, 'jobs', 'ben'),
      "The key of anna was deleted, so ben's is the oldest",
    ).toEqual({
      key: 'jobs/ben',
      createRevision: 3,
      held: true,
    });
  });

  it('waits for the next key ahead when someone in the middle gives up (rule 14)', () => {
    enqueue('anna', 'ben', 'cleo');
    server.store.deleteRange('jobs/ben');
    expect(
      acquire(server.etcd, 'jobs', 'cleo'),
      'The queue is now anna, cleo, and etcd is at revision 5',
    ).toMatchObject({
      held: false,
      waitFor: { key: 'jobs/anna', startRevision: 6 },
    });
  });

  it('sends an owner that lost its place to the back of the queue (rules 12 and 14)', () => {
    enqueue('anna', 'ben');
    server.store.deleteRange('jobs/anna');
    expect(
      acquire(server.etcd, 'jobs', 'anna'),
      "The key of anna was deleted, so her new key comes after ben's",
    ).toEqual({
      key: 'jobs/anna',
      createRevision: 5,
      held: false,
      waitFor: { key: 'jobs/ben', startRevision: 6 },
    });
  });

  it('keeps locks separate when their names share a prefix (rules 12 to 14)', () => {
    for (const key of ['jobs2/anna', 'job/ben', 'jobs']) server.store.put(key, '');
    expect(
      acquire(server.etcd, 'jobs', 'cleo'),
      'Rule 13: No other key starts with "jobs/"',
    ).toMatchObject({ held: true });
  });

  it('allows slashes in a lock name (rules 12 to 14)', () => {
    const lock = 'locks/dev/jobs';
    acquire(server.etcd, lock, 'anna');
    expect(acquire(server.etcd, lock, 'ben')).toEqual({
      key: 'locks/dev/jobs/ben',
      createRevision: 3,
      held: false,
      waitFor: { key: 'locks/dev/jobs/anna', startRevision: 4 },
    });
  });

  it('keeps owners separate when their names share a prefix or suffix (rules 12 to 14)', () => {
    enqueue('joanna', 'annabel');
    expect(
      acquire(server.etcd, 'jobs', 'anna'),
      'Rules 13 and 14: The queue is joanna, annabel, anna',
    ).toMatchObject({
      createRevision: 4,
      held: false,
      waitFor: { key: 'jobs/annabel' },
    });
    const pod = 'a-pod-whose-name-is-as-long-as-those-of-deployments-can-be-5d8f7c9b6d';
    enqueue('team/ben', `${pod}-x`);
    const claim = acquire(server.etcd, 'jobs', `${pod}-y`);
    expect(claim.waitFor?.key, 'Rule 14. Compared: waitFor.key in the last claim').toBe(
      `jobs/${pod}-x`,
    );
    expect(
      acquire(server.etcd, 'jobs', 'ben').createRevision,
      'Rule 13: "jobs/ben" and "jobs/team/ben" are different keys. Compared: createRevision in the last claim',
    ).toBe(8);
  });

  it("uses the owner's name unchanged (rule 12)", () => {
    enqueue('system:node/web');
    expect(
      acquire(server.etcd, 'jobs', 'system:node/Web'),
      "The two owners' names differ in case",
    ).toEqual({
      key: 'jobs/system:node/Web',
      createRevision: 3,
      held: false,
      waitFor: { key: 'jobs/system:node/web', startRevision: 4 },
    });
  });

  it('ignores leases when deciding who waits for whom (rule 14)', () => {
    enqueue('anna');
    const ben = acquire(server.etcd, 'jobs', 'ben', 7);
    expect(
      ben.waitFor?.key,
      'Only ben has a lease. Compared: waitFor.key in the claim of ben',
    ).toBe('jobs/anna');
    server.store.deleteRange('jobs/anna');
    const cleo = acquire(server.etcd, 'jobs', 'cleo', 7);
    expect(
      cleo.waitFor?.key,
      'Both ben and cleo use lease 7. Compared: waitFor.key in the claim of cleo',
    ).toBe('jobs/ben');
  });

  it('attaches the claim to the lease, if there is one (rule 12)', () => {
    acquire(server.etcd, 'jobs', 'anna', 7);
    expect(
      server.rawStore.range('jobs/anna').kvs[0]?.lease,
      'Compared: the lease of "jobs/anna" in etcd',
    ).toBe(7);
    const lease = 7_587_000_000_000_001;
    acquire(server.etcd, 'jobs', 'ben', lease);
    expect(
      server.rawStore.range('jobs/ben').kvs[0]?.lease,
      'Compared: the lease of "jobs/ben" in etcd',
    ).toBe(lease);
  });

  it('changes nothing on a repeated acquire with a different lease (rule 12)', () => {
    acquire(server.etcd, 'jobs', 'anna', 7);
    acquire(server.etcd, 'jobs', 'anna', 8);
    expect(
      server.rawStore.range('jobs/anna').kvs,
      'Compared: the key-values stored for "jobs/anna" afterward',
    ).toMatchObject([{ lease: 7, version: 1 }]);
  });

  it('sends a single request to join the queue, so nobody can act in between (rule 12)', () => {
    server.interleave(() => server.store.put('jobs/ben', ''));
    expect(
      acquire(server.etcd, 'jobs', 'anna'),
      'Another client puts "jobs/ben" just before your first request arrives',
    ).toMatchObject({ held: false, waitFor: { key: 'jobs/ben' } });
    expectRequests(server, 1);
  });
}
