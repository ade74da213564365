// Tests granting etcd leases and reading their remaining time. TTLs are in seconds and times in
// milliseconds: `grant(7, 10, 500)` grants lease 7 for 10 s at 500 ms, and `timeToLive(7, now)`
// queries it.
import { expect, it } from 'vitest';
import { Lessor } from '#exercise/etcd/lease';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { expectEtcdError, expectTtl } from '../expectations.ts';
import { createLeader } from './harness.ts';

export function testGrant(): void {
  it('grants a lease with the requested id and TTL (rule 1)', () => {
    const { lessor } = createLeader();
    expect(lessor.grant(7, 10, 0)).toEqual({ id: 7, ttl: 10 });
    expect(lessor.has(7), 'The provided has looks for the lease in #leases').toBe(true);
    expect(lessor.has(8), 'Lease 8 was never granted').toBe(false);
  });

  it('returns the remaining seconds, rounded down, and the granted TTL (rule 4)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 10, 500);
    const response = lessor.timeToLive(7, 500);
    const rules = response?.ttl < 10 ? 'Rules 1 and 4' : 'Rules 4 and 1';
    expect(response, `${rules}: Lease 7 expires at 500 + 10 * 1000 = 10500`).toEqual({
      id: 7,
      ttl: 10,
      grantedTtl: 10,
      keys: [],
    });
    expectTtl(lessor.timeToLive(7, 501), 9, 'Lease 7 expires at 10500, so 9.999 seconds are left.');
    expectTtl(
      lessor.timeToLive(7, 1500),
      9,
      'Lease 7 expires at 10500, so exactly 9 seconds are left.',
    );
    expectTtl(
      lessor.timeToLive(7, 10_499),
      0,
      'Lease 7 expires at 10500, so 0.001 seconds are left.',
    );
  });

  it('returns -1 from timeToLive for a nonexistent lease, without throwing (rule 5)', () => {
    const { lessor } = createLeader();
    expect(lessor.timeToLive(7, 0), 'Lease 7 was never granted').toEqual({
      id: 7,
      ttl: -1,
      grantedTtl: 0,
      keys: [],
    });
  });

  it('times each lease from its own grant (rules 1 and 4)', () => {
    const { lessor } = createLeader();
    lessor.grant(1, 10, 0);
    lessor.grant(2 ** 32 + 1, 5, 3000);
    expectTtl(lessor.timeToLive(1, 4000), 6, 'Lease 1 expires at 10000.');
    expectTtl(
      lessor.timeToLive(2 ** 32 + 1, 4000),
      4,
      'The second lease expires at 3000 + 5 * 1000 = 8000.',
    );
  });

  it("doesn't renew a lease on timeToLive (rule 4)", () => {
    const { lessor } = createLeader();
    lessor.grant(7, 10, 0);
    lessor.timeToLive(7, 4000);
    expectTtl(lessor.timeToLive(7, 8000), 2, 'Lease 7 expires at 10000.');
  });

  it('raises a TTL below the minimum to the minimum (rule 2)', () => {
    const { lessor } = createLeader();
    expect(lessor.grant(1, 1, 0), "This lessor's #minTtl is 2").toEqual({ id: 1, ttl: 2 });
    expect(lessor.grant(2, 2, 0), "This lessor's #minTtl is 2").toEqual({ id: 2, ttl: 2 });
    expect(lessor.grant(3, 0, 0), "This lessor's #minTtl is 2").toEqual({ id: 3, ttl: 2 });
    expect(
      lessor.timeToLive(1, 0),
      'At time 0, lease 1 asked for 1 second and was granted 2, so it expires at 2000',
    ).toMatchObject({ ttl: 2, grantedTtl: 2 });
  });

  it("uses each lessor's own minimum TTL (rule 2)", () => {
    const lessor = new Lessor(new MvccStore(), 15);
    expect(lessor.grant(1, 14, 0), "This lessor's #minTtl is 15").toEqual({ id: 1, ttl: 15 });
  });

  it('rejects id 0, which means "no lease" (rule 3)', () => {
    const { lessor } = createLeader();
    expectEtcdError(() => lessor.grant(0, 10, 0), 'LeaseNotFound', 'A grant with id 0');
    expect(lessor.leases(), 'A rejected grant creates no lease').toEqual([]);
  });

  it('grants a TTL of 9,000,000,000 seconds, but rejects one second more (rule 3)', () => {
    const { lessor } = createLeader();
    const maxTtl = 9_000_000_000;
    expect(lessor.grant(1, maxTtl, 0), 'This TTL is exactly maxTtl').toEqual({
      id: 1,
      ttl: maxTtl,
    });
    const grantTooLong = () => lessor.grant(2, maxTtl + 1, 0);
    expectEtcdError(grantTooLong, 'LeaseTTLTooLarge', 'A grant for 9,000,000,001 seconds');
    expect(lessor.leases(), 'A rejected grant creates no lease').toEqual([1]);
    expectTtl(
      lessor.timeToLive(1, 0),
      maxTtl,
      'Rules 1 and 4: No time has passed since the grant.',
    );
  });

  it('rejects an existing id, and leaves its lease unchanged (rule 3)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 10, 0);
    expectEtcdError(() => lessor.grant(7, 60, 3000), 'LeaseExist', 'A second grant with id 7');
    expect(
      lessor.timeToLive(7, 3000),
      'Lease 7 should still expire at 10000, because the second grant was rejected',
    ).toMatchObject({
      ttl: 7,
      grantedTtl: 10,
    });
  });

  it('throws the first error when a grant has two problems (rule 3)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 10, 0);
    const tooLarge = 9_000_000_001;
    const description = 'with a TTL that is too large';
    expectEtcdError(
      () => lessor.grant(0, tooLarge, 0),
      'LeaseNotFound',
      `A grant with id 0, ${description},`,
    );
    expectEtcdError(
      () => lessor.grant(7, tooLarge, 0),
      'LeaseTTLTooLarge',
      `A grant with an existing id, ${description},`,
    );
  });
}
