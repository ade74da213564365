// Tests when etcd leases expire, and how a call to keepAlive extends their life. The lessor
// manages the leases, and only the leader's lessor expires them. TTLs are in seconds and times in
// milliseconds: `grant(7, 5, 100)` grants lease 7 for 5 s at 100 ms, and `expired(now)` lists the
// expired ids. `grantAll` takes `[id, ttl]` pairs.
import { expect, it } from 'vitest';
import { batch } from '#suite';
import { expectEtcdError, expectTtl } from '../expectations.ts';
import { createFollower, createLeader, grantAll, putAndAttach } from './harness.ts';

export function testExpired(): void {
  it('expires a lease at exactly its expiry time, and not a millisecond earlier (rule 10)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 5, 100);
    expect(lessor.expired(5099), 'Lease 7 expires at 100 + 5 * 1000 = 5100').toEqual([]);
    expect(lessor.expired(5100), 'Lease 7 expires at 100 + 5 * 1000 = 5100').toEqual([7]);
    expect(lessor.expired(9000), "Lease 7 expired at 5100, and the test hasn't revoked it").toEqual(
      [7],
    );
  });

  it('expires each lease at its own time, and returns them in that order (rule 10)', () => {
    const { lessor } = createLeader();
    grantAll(lessor, [1, 30], [4, 10], [100, 20], [9, 20]);
    expect(
      lessor.expired(10_000),
      'Lease 4 expires at 10000, leases 9 and 100 at 20000, and lease 1 at 30000',
    ).toEqual([4]);
    expect(
      lessor.expired(30_000),
      'Lease 4 expires at 10000, leases 9 and 100 at 20000, and lease 1 at 30000',
    ).toEqual([4, 9, 100, 1]);
  });

  it('leaves a lease and its keys in place when expired is called (rule 10)', () => {
    const server = createLeader();
    const { lessor, store } = server;
    lessor.grant(7, 5, 0);
    putAndAttach(server, 7, 'a');
    lessor.expired(5000);
    expect(lessor.expired(5000), "Lease 7 has expired, but the test hasn't revoked it").toEqual([
      7,
    ]);
    expect(lessor.has(7), "Lease 7 has expired, but the test hasn't revoked it").toBe(true);
    expect(lessor.leaseOf('a'), "Lease 7 has expired, but the test hasn't revoked it").toBe(7);
    expect(
      store.range('a').count,
      `The test hasn't revoked lease 7. Compared: the number of keys named "a" in the store`,
    ).toBe(1);
    lessor.attach('b', 7);
    expect(lessor.revoke(7), 'Rules 10 and 7: An expired lease is revoked like any other').toEqual({
      revision: 3,
    });
    expect(lessor.expired(5000), 'Lease 7 was revoked').toEqual([]);
    lessor.grant(7, 5, 6000);
    expect(lessor.expired(11_000), 'The new lease 7 expires at 6000 + 5 * 1000 = 11000').toEqual([
      7,
    ]);
  });

  it("keeps an expired lease's id and keys until revoke (rule 10)", () => {
    const { lessor } = createLeader();
    lessor.grant(7, 5, 0);
    lessor.attach('a', 7);
    expectEtcdError(
      () => lessor.grant(7, 5, 9000),
      'LeaseExist',
      'Rules 10 and 3: Lease 7 has expired but still exists, so granting it again',
    );
    expect(
      lessor.timeToLive(7, 9000),
      "Rules 10 and 4: Lease 7 has expired, but the test hasn't revoked it",
    ).toMatchObject({
      grantedTtl: 5,
      keys: ['a'],
    });
  });

  it('expires nothing on a follower (rule 11)', () => {
    const { lessor } = createFollower();
    lessor.grant(7, 5, 0);
    expect(
      lessor.expired(1_000_000),
      'This server was never promoted, so #primary is false',
    ).toEqual([]);
    lessor.promote(0);
    lessor.demote();
    lessor.grant(8, 5, 0);
    expect(lessor.expired(1_000_000), 'This server was demoted, so #primary is false').toEqual([]);
  });
}

export function testKeepAlive(): void {
  it('resets the full TTL on keepAlive, counting from now (rules 12 and 13)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 10, 0);
    expect(
      lessor.keepAlive(7, 4000),
      "Rule 13: Lease 7 has a TTL of 10 seconds, and doesn't expire until 10000",
    ).toEqual({ id: 7, ttl: 10 });
    expectTtl(
      lessor.timeToLive(7, 4000),
      10,
      'After keepAlive, lease 7 expires at 4000 + 10 * 1000 = 14000.',
    );
    expect(
      lessor.expired(13_999),
      'Rule 12: After keepAlive, lease 7 expires at 4000 + 10 * 1000 = 14000',
    ).toEqual([]);
    expect(
      lessor.expired(14_000),
      'Rule 12: After keepAlive, lease 7 expires at 4000 + 10 * 1000 = 14000',
    ).toEqual([7]);
  });

  it("doesn't accumulate time over repeated keepAlive calls (rule 12)", () => {
    const { lessor } = createLeader();
    lessor.grant(7, 10, 0);
    for (const _ of [1, 2, 3]) lessor.keepAlive(7, 1000);
    expect(
      lessor.expired(11_000),
      'After each keepAlive, lease 7 expires at 1000 + 10 * 1000 = 11000',
    ).toEqual([7]);
  });

  it('renews with the granted TTL, not the requested one (rule 12)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 1, 0);
    expect(
      lessor.keepAlive(7, 1500),
      'Lease 7 asked for 1 second and was granted the minimum of 2 seconds',
    ).toEqual({
      id: 7,
      ttl: 2,
    });
    expect(
      lessor.expired(3499),
      'After keepAlive, lease 7 expires at 1500 + 2 * 1000 = 3500',
    ).toEqual([]);
  });

  it('rejects keepAlive for an expired lease, even if it still exists (rule 13)', () => {
    const { lessor } = createLeader();
    grantAll(lessor, [7, 5], [8, 5]);
    expect(lessor.keepAlive(8, 4999), "Lease 8 doesn't expire until 5000").toEqual({
      id: 8,
      ttl: 5,
    });
    expectEtcdError(
      () => lessor.keepAlive(7, 5000),
      'LeaseNotFound',
      'Lease 7 expired at 5000, so keepAlive',
    );
    expect(lessor.expired(5000), 'The keepAlive was rejected, so lease 7 is still expired').toEqual(
      [7],
    );
  });

  it("doesn't revoke a lease when its keepAlive comes too late (rule 13)", () => {
    const { lessor } = createLeader();
    lessor.grant(7, 5, 0);
    lessor.attach('a', 7);
    expectEtcdError(
      () => lessor.keepAlive(7, 9000),
      'LeaseNotFound',
      'Lease 7 expired at 5000, so keepAlive',
    );
    expect(lessor.leaseOf('a'), 'A rejected keepAlive changes nothing').toBe(7);
  });

  it('rejects keepAlive for a nonexistent lease (rule 13)', () => {
    const { lessor } = createLeader();
    expectEtcdError(
      () => lessor.keepAlive(7, 0),
      'LeaseNotFound',
      'Lease 7 was never granted, so keepAlive',
    );
    lessor.grant(7, 5, 0);
    lessor.revoke(7);
    expectEtcdError(
      () => lessor.keepAlive(7, 0),
      'LeaseNotFound',
      'Lease 7 was revoked, so keepAlive',
    );
  });

  it('renews only the lease that keepAlive names (rules 12 and 13)', () => {
    const { lessor } = createLeader();
    grantAll(lessor, [1, 10], [2, 10], [3, 10]);
    lessor.keepAlive(1, 2000);
    expect(
      lessor.expired(10_000),
      'Leases 1, 2 and 3 were due to expire at 10000, and only lease 1 was kept alive',
    ).toEqual([2, 3]);
  });

  it("doesn't expire a 30-day lease after one day (rule 10)", () => {
    const { lessor } = createLeader();
    const day = 24 * 3600;
    lessor.grant(7, 30 * day, 0);
    expect(
      lessor.expired(day * 1000),
      'Lease 7 lasts 30 days, and only one day has passed',
    ).toEqual([]);
  });

  it('keeps a one-year lease for a year, including after a renewal (rules 10 and 12)', () => {
    const { lessor } = createLeader();
    const [id, year] = [7_587_000_000_000_001, 31_536_000];
    const end = (year + 1) * 1000;
    lessor.grant(id, year, 0);
    lessor.attach('a', id);
    expect(lessor.leaseOf('a'), 'Rule 6: A lease id can have 16 digits').toBe(id);
    expectTtl(
      lessor.timeToLive(id, 1000),
      year - 1,
      'Rule 4: One second has passed since the grant.',
    );
    expect(lessor.expired(year * 1000 - 1), `Rule 10: The lease expires at ${year * 1000}`).toEqual(
      [],
    );
    expect(lessor.keepAlive(id, 1000), 'Rule 13').toEqual({ id, ttl: year });
    expect(
      lessor.expired(year * 1000),
      `Rule 12: After keepAlive, the lease expires at ${end}`,
    ).toEqual([]);
    expect(lessor.expired(end), `Rule 12: After keepAlive, the lease expires at ${end}`).toEqual([
      id,
    ]);
  });

  it('accepts a real 13-digit timestamp as now (rules 4, 10 and 12)', () => {
    const { lessor } = createLeader();
    const now = 1_800_000_000_000;
    lessor.grant(7, 10, now);
    expectTtl(
      lessor.timeToLive(7, now + 1000),
      9,
      'Rule 4: One second has passed since the grant.',
    );
    lessor.keepAlive(7, now + 1);
    const description = `After keepAlive, lease 7 expires at ${now + 10_001}`;
    expect(lessor.expired(now + 10_000), `Rule 12: ${description}`).toEqual([]);
    expect(lessor.expired(now + 10_001), `Rule 12: ${description}`).toEqual([7]);
    expect(
      lessor.expired(2 * now),
      "Rule 10: Lease 7 expired long ago, but the test hasn't revoked it",
    ).toEqual([7]);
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
    expect(
      lessor.expired(1_100_000).length,
      'Of 1,100 leases, only lease 7 was kept alive. Compared: the number of ids from expired',
    ).toBe(1099);
  });
}
