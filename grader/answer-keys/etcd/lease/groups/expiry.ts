// Tests when etcd leases expire, and how keepAlive and a leader change extend them. The lessor
// manages the leases, and only the leader's lessor expires them. TTLs are in seconds and times in
// milliseconds: `grant(7, 5, 100)` grants lease 7 for 5 s at 100 ms, and `expired(now)` lists the
// expired ids. `grantAll` takes `[id, ttl]` pairs.
import { expect, it } from 'vitest';
import { batch } from '#suite';
import { expectEtcdError } from '../expectations.ts';
import { createFollower, createLeader, grantAll, putAndAttach } from './harness.ts';

export function testExpired(): void {
  it('expires a lease at exactly its expiry time, and not a millisecond earlier (rule 10)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 5, 100);
    expect(lessor.expired(5099), 'Granted for 5 s at 100, rule 10').toEqual([]);
    expect(lessor.expired(5100), 'Granted for 5 s at 100, rule 10').toEqual([7]);
    expect(lessor.expired(9000), 'Granted for 5 s at 100, not revoked').toEqual([7]);
  });

  it('expires each lease at its own time, and returns them in that order (rule 10)', () => {
    const { lessor } = createLeader();
    grantAll(lessor, [1, 30], [4, 10], [100, 20], [9, 20]);
    expect(lessor.expired(10_000), 'Only lease 4 was granted for 10 s, rule 10').toEqual([4]);
    expect(lessor.expired(30_000), 'All have expired, rule 10').toEqual([4, 9, 100, 1]);
  });

  it('leaves a lease and its keys in place when expired is called (rule 10)', () => {
    const server = createLeader();
    const { lessor, store } = server;
    lessor.grant(7, 5, 0);
    putAndAttach(server, 7, 'a');
    lessor.expired(5000);
    expect(lessor.expired(5000), 'The same call again, rule 10').toEqual([7]);
    expect(lessor.has(7), 'has(7), which has expired, rule 10').toBe(true);
    expect(lessor.leaseOf('a'), 'leaseOf("a"), rule 10').toBe(7);
    expect(store.range('a').count, 'Is "a" in the store? Only revoke deletes it').toBe(1);
    lessor.attach('b', 7);
    expect(lessor.revoke(7), 'The lease is revoked like any other').toEqual({ revision: 3 });
    expect(lessor.expired(5000), 'After revoke(7)').toEqual([]);
    lessor.grant(7, 5, 6000);
    expect(lessor.expired(11_000), 'A new lease 7, granted for 5 s at 6000').toEqual([7]);
  });

  it("keeps an expired lease's id and keys until revoke (rule 10)", () => {
    const { lessor } = createLeader();
    lessor.grant(7, 5, 0);
    lessor.attach('a', 7);
    expectEtcdError(() => lessor.grant(7, 5, 9000), 'LeaseExist', 'A grant with id 7 at 9000');
    expect(lessor.timeToLive(7, 9000), 'rules 4 and 10').toMatchObject({
      grantedTtl: 5,
      keys: ['a'],
    });
  });

  it('expires nothing on a follower (rule 11)', () => {
    const { lessor } = createFollower();
    lessor.grant(7, 5, 0);
    expect(lessor.expired(1_000_000), 'This server was never promoted, rule 11').toEqual([]);
    lessor.promote(0);
    lessor.demote();
    lessor.grant(8, 5, 0);
    expect(lessor.expired(1_000_000), 'After promote and demote, rule 11').toEqual([]);
  });
}

export function testKeepAlive(): void {
  it('resets the full TTL on keepAlive, counting from now (rules 12 and 13)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 10, 0);
    expect(lessor.keepAlive(7, 4000), 'rule 13').toEqual({ id: 7, ttl: 10 });
    expect(lessor.timeToLive(7, 4000).ttl, 'Seconds left after keepAlive(7, 4000)').toBe(10);
    expect(lessor.expired(13_999), 'Kept alive at 4000 for 10 s, rule 12').toEqual([]);
    expect(lessor.expired(14_000), 'Kept alive at 4000 for 10 s, rule 12').toEqual([7]);
  });

  it("doesn't accumulate time over repeated keepAlive calls (rule 12)", () => {
    const { lessor } = createLeader();
    lessor.grant(7, 10, 0);
    for (const _ of [1, 2, 3]) lessor.keepAlive(7, 1000);
    expect(lessor.expired(11_000), 'Kept alive three times at 1000, rule 12').toEqual([7]);
  });

  it('renews with the granted TTL, not the requested one (rule 12)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 1, 0);
    expect(lessor.keepAlive(7, 1500), 'Requested 1 s, granted 2 s').toEqual({ id: 7, ttl: 2 });
    expect(lessor.expired(3499), 'Kept alive at 1500 for 2 s, rule 12').toEqual([]);
  });

  it('rejects keepAlive for an expired lease, even if it still exists (rule 13)', () => {
    const { lessor } = createLeader();
    grantAll(lessor, [7, 5], [8, 5]);
    expect(lessor.keepAlive(8, 4999), 'One millisecond is left').toEqual({ id: 8, ttl: 5 });
    expectEtcdError(() => lessor.keepAlive(7, 5000), 'LeaseNotFound', 'keepAlive(7, 5000)');
    expect(lessor.expired(5000), 'The keepAlive was rejected, so lease 7 is still expired').toEqual(
      [7],
    );
  });

  it("doesn't revoke a lease when its keepAlive comes too late (rule 13)", () => {
    const { lessor } = createLeader();
    lessor.grant(7, 5, 0);
    lessor.attach('a', 7);
    expectEtcdError(() => lessor.keepAlive(7, 9000), 'LeaseNotFound', 'keepAlive(7, 9000)');
    expect(lessor.leaseOf('a'), 'leaseOf("a"), because a rejected call changes nothing').toBe(7);
  });

  it('rejects keepAlive for a nonexistent lease (rule 13)', () => {
    const { lessor } = createLeader();
    expectEtcdError(() => lessor.keepAlive(7, 0), 'LeaseNotFound', 'keepAlive before the grant');
    lessor.grant(7, 5, 0);
    lessor.revoke(7);
    expectEtcdError(() => lessor.keepAlive(7, 0), 'LeaseNotFound', 'keepAlive after the revoke');
  });

  it('renews only the lease that keepAlive names (rules 12 and 13)', () => {
    const { lessor } = createLeader();
    grantAll(lessor, [1, 10], [2, 10], [3, 10]);
    lessor.keepAlive(1, 2000);
    expect(lessor.expired(10_000), 'Only lease 1 was kept alive').toEqual([2, 3]);
  });

  it("doesn't expire a 30-day lease after one day (rule 10)", () => {
    const { lessor } = createLeader();
    const day = 24 * 3600;
    lessor.grant(7, 30 * day, 0);
    expect(lessor.expired(day * 1000), 'Granted for 30 days at 0, rule 10').toEqual([]);
  });

  it('keeps a one-year lease for a year, including after a renewal (rules 10 and 12)', () => {
    const { lessor } = createLeader();
    const [id, year] = [7_587_000_000_000_001, 31_536_000];
    lessor.grant(id, year, 0);
    lessor.attach('a', id);
    expect(lessor.leaseOf('a'), 'leaseOf("a") (a lease id can have 16 digits)').toBe(id);
    expect(lessor.timeToLive(id, 1000).ttl, 'One second after the grant').toBe(year - 1);
    expect(lessor.expired(year * 1000 - 1), 'Granted for a year at 0, rule 10').toEqual([]);
    expect(lessor.keepAlive(id, 1000), 'rule 13').toEqual({ id, ttl: year });
    expect(lessor.expired(year * 1000), 'Kept alive at 1000 for a year, rule 12').toEqual([]);
    const end = (year + 1) * 1000;
    expect(lessor.expired(end), 'Kept alive at 1000 for a year, rule 12').toEqual([id]);
  });

  it('accepts a real 13-digit timestamp as now (rules 4, 10 and 12)', () => {
    const { lessor } = createLeader();
    const now = 1_800_000_000_000;
    lessor.grant(7, 10, now);
    expect(lessor.timeToLive(7, now + 1000).ttl, 'One second after the grant, rule 4').toBe(9);
    lessor.keepAlive(7, now + 1);
    const description = `Kept alive at ${now + 1} for 10 s`;
    expect(lessor.expired(now + 10_000), `${description}, rule 12`).toEqual([]);
    expect(lessor.expired(now + 10_001), `${description}, rule 12`).toEqual([7]);
    expect(lessor.expired(2 * now), `${description}, and never revoked, rule 10`).toEqual([7]);
  });

  it("keeps one client's lease alive while all the others expire (rules 10 and 13)", () => {
    const { lessor } = createLeader();
    const numbers = Array.from({ length: 1100 }, (_, index) => index + 1);
    batch(
      lessor,
      numbers.map((id) => ['grant', id, 5, 0]),
    );
    batch(
      lessor,
      numbers.map((second) => ['keepAlive', 7, second * 1000]),
    );
    const description =
      'Of 1,100 leases for 5 s, all but one have expired. Lease 7 was renewed every second';
    expect(lessor.expired(1_100_000).length, description).toBe(1099);
  });
}

export function testPromote(): void {
  it('gives every lease its full TTL plus an extension on promote (rule 12)', () => {
    const { lessor } = createFollower();
    lessor.grant(7, 10, 0);
    lessor.grant(8, 5, 3000);
    lessor.promote(9000, 1500);
    expect(lessor.expired(15_499), 'After promote(9000, 1500), lease 8 has 5 s plus 1.5 s').toEqual(
      [],
    );
    expect(lessor.expired(15_500), 'After promote(9000, 1500), lease 8 has 5 s plus 1.5 s').toEqual(
      [8],
    );
    expect(
      lessor.keepAlive(7, 10_000),
      'The extra 1.5 s applied only to the leader change',
    ).toEqual({
      id: 7,
      ttl: 10,
    });
    expect(lessor.expired(20_000), 'Kept alive at 10000 for 10 s').toEqual([8, 7]);
  });

  it('revives a lease that expired under the old leader (rule 12)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 5, 0);
    lessor.expired(6000);
    lessor.promote(6000);
    expect(lessor.expired(6000), 'After promote(6000), rule 12').toEqual([]);
    expect(lessor.expired(11_000), 'After promote(6000), rule 12').toEqual([7]);
  });

  it("uses only the new leader's clock, even if it shows an earlier time (rule 12)", () => {
    const { lessor } = createLeader();
    lessor.grant(7, 5, 500_000);
    lessor.demote();
    lessor.promote(20_000);
    expect(
      lessor.expired(25_000),
      'After promote(20000), a 5 s lease expires at 25000, rule 12',
    ).toEqual([7]);
  });
}
