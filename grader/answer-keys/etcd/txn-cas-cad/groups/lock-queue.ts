import { beforeEach, expect, it } from 'vitest';
import { acquire } from '#exercise/etcd/txn-cas-cad';
import { attachCalls } from '#suite';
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
    expect(acquire(server.etcd, 'jobs', 'anna')).toEqual({
      key: 'jobs/anna',
      createRevision: 2,
      held: true,
    });
    expect(server.store.range('\0', allFromKey).kvs, 'All keys afterward').toMatchObject([
      { key: 'jobs/anna', value: '', version: 1, lease: 0 },
    ]);
  });

  it('makes the next owner wait, with a key to watch and a start revision (rule 14)', () => {
    enqueue('anna');
    server.store.put('other', 'x');
    expect(acquire(server.etcd, 'jobs', 'ben')).toEqual({
      key: 'jobs/ben',
      createRevision: 4,
      held: false,
      waitFor: { key: 'jobs/anna', startRevision: 5 },
    });
  });

  it('has each owner watch only the key ahead, so a release wakes just one (rule 14)', () => {
    const names = ['anna', 'ben', 'cleo', 'dan'];
    const claims = names.map((name) => acquire(server.etcd, 'jobs', name));
    expect(
      claims.map(({ waitFor }) => waitFor?.key),
      'Keys watched by anna, ben, cleo, dan',
    ).toEqual([undefined, 'jobs/anna', 'jobs/ben', 'jobs/cleo']);
  });

  it('handles a long queue (rule 14)', () => {
    attachCalls(() => [
      'store.put("jobs/worker-0", ""), and the same up to worker-109',
      'acquire(etcd, "jobs", "anna"), twice',
    ]);
    enqueue(...Array.from({ length: 110 }, (_, number) => `worker-${number}`));
    for (const time of ['first', 'second']) {
      const { waitFor } = acquire(server.etcd, 'jobs', 'anna');
      const description = `Key that anna, the 111th, watches after her ${time} call, rule 14`;
      expect(waitFor?.key, description).toBe('jobs/worker-109');
    }
  });

  it('compares revisions as numbers, so 9 comes before 10 (rules 13 and 14)', () => {
    for (let i = 0; i < 7; i++) server.store.put('other', 'x');
    enqueue('anna');
    expect(acquire(server.etcd, 'jobs', 'ben').held, 'held for ben, rule 13').toBe(false);
  });

  it('orders the queue by arrival, not by name (rules 13 and 14)', () => {
    enqueue('zoe', 'ben');
    expect(acquire(server.etcd, 'jobs', 'anna').waitFor?.key, 'Key that anna watches').toBe(
      'jobs/ben',
    );
  });

  it('orders the queue by creation, even if a key is updated later (rules 13 and 14)', () => {
    enqueue('anna', 'ben');
    server.store.put('jobs/anna', 'still here');
    expect(acquire(server.etcd, 'jobs', 'anna'), "anna's claim").toMatchObject({
      createRevision: 2,
      held: true,
    });
    expect(acquire(server.etcd, 'jobs', 'ben'), "ben's claim").toMatchObject({
      waitFor: { key: 'jobs/anna' },
    });
  });

  it("changes nothing and keeps the owner's place on a repeated acquire (rule 12)", () => {
    enqueue('anna', 'ben', 'cleo');
    expect(acquire(server.etcd, 'jobs', 'ben')).toEqual({
      key: 'jobs/ben',
      createRevision: 3,
      held: false,
      waitFor: { key: 'jobs/anna', startRevision: 5 },
    });
    expect(acquire(server.etcd, 'jobs', 'anna')).toMatchObject({ createRevision: 2, held: true });
    expect(server.store.revision, "The store's revision afterward").toBe(4);
  });

  it('grants the lock on a repeated acquire once the key ahead is gone (rule 13)', () => {
    enqueue('anna', 'ben');
    server.store.deleteRange('jobs/anna');
    expect(acquire(server.etcd, 'jobs', 'ben')).toEqual({
      key: 'jobs/ben',
      createRevision: 3,
      held: true,
    });
  });

  it('waits for the next key ahead when someone in the middle gives up (rule 14)', () => {
    enqueue('anna', 'ben', 'cleo');
    server.store.deleteRange('jobs/ben');
    expect(acquire(server.etcd, 'jobs', 'cleo')).toMatchObject({
      held: false,
      waitFor: { key: 'jobs/anna', startRevision: 6 },
    });
  });

  it('sends an owner that lost its place to the back of the queue (rules 12 and 14)', () => {
    enqueue('anna', 'ben');
    server.store.deleteRange('jobs/anna');
    expect(acquire(server.etcd, 'jobs', 'anna')).toEqual({
      key: 'jobs/anna',
      createRevision: 5,
      held: false,
      waitFor: { key: 'jobs/ben', startRevision: 6 },
    });
  });

  it('keeps locks separate when their names share a prefix (rules 12 to 14)', () => {
    for (const key of ['jobs2/anna', 'job/ben', 'jobs']) server.store.put(key, '');
    expect(acquire(server.etcd, 'jobs', 'cleo')).toMatchObject({ held: true });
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
    expect(acquire(server.etcd, 'jobs', 'anna'), "anna's claim").toMatchObject({
      createRevision: 4,
      held: false,
      waitFor: { key: 'jobs/annabel' },
    });
    const pod = 'a-pod-whose-name-is-as-long-as-those-of-deployments-can-be-5d8f7c9b6d';
    enqueue('team/ben', `${pod}-x`);
    const claim = acquire(server.etcd, 'jobs', `${pod}-y`);
    expect(claim.waitFor?.key, "The key ahead of the second Pod's").toBe(`jobs/${pod}-x`);
    expect(acquire(server.etcd, 'jobs', 'ben').createRevision, "ben's place in the queue").toBe(8);
  });

  it("uses the owner's name unchanged (rule 12)", () => {
    enqueue('system:node/web');
    expect(acquire(server.etcd, 'jobs', 'system:node/Web'), 'rules 12 to 14').toEqual({
      key: 'jobs/system:node/Web',
      createRevision: 3,
      held: false,
      waitFor: { key: 'jobs/system:node/web', startRevision: 4 },
    });
  });

  it('ignores leases when deciding who waits for whom (rule 14)', () => {
    enqueue('anna');
    const ben = acquire(server.etcd, 'jobs', 'ben', 7);
    expect(ben.waitFor?.key, 'Key that ben watches (anna has no lease), rule 14').toBe('jobs/anna');
    server.store.deleteRange('jobs/anna');
    const cleo = acquire(server.etcd, 'jobs', 'cleo', 7);
    expect(cleo.waitFor?.key, 'Key that cleo watches (she and ben share a lease), rule 14').toBe(
      'jobs/ben',
    );
  });

  it('attaches the claim to the lease, if there is one (rule 12)', () => {
    acquire(server.etcd, 'jobs', 'anna', 7);
    expect(server.store.range('jobs/anna').kvs[0]?.lease, 'Lease of the key').toBe(7);
    const lease = 7_587_000_000_000_001;
    acquire(server.etcd, 'jobs', 'ben', lease);
    expect(server.store.range('jobs/ben').kvs[0]?.lease, 'Lease of the key').toBe(lease);
  });

  it('changes nothing on a repeated acquire with a different lease (rule 12)', () => {
    acquire(server.etcd, 'jobs', 'anna', 7);
    acquire(server.etcd, 'jobs', 'anna', 8);
    expect(server.store.range('jobs/anna').kvs, 'The key afterward, rule 12').toMatchObject([
      { lease: 7, version: 1 },
    ]);
  });

  it('sends a single request to join the queue, so nobody can act in between (rule 12)', () => {
    server.interleave(() => server.store.put('jobs/ben', ''));
    expect(
      acquire(server.etcd, 'jobs', 'anna'),
      "anna's claim, when ben joins the queue just before her request arrives",
    ).toMatchObject({ held: false, waitFor: { key: 'jobs/ben' } });
    expect(server.requests, 'Requests sent').toBe(1);
  });
}
