import { expect, it } from 'vitest';
import { createFollower, createLeader } from './harness.ts';

/** Tests that `promote(now, extend)` renews every lease. Both arguments are in milliseconds. */
export function testPromote(): void {
  it('gives every lease its full TTL plus an extension on promote (rule 12)', () => {
    const { lessor } = createFollower();
    lessor.grant(7, 10, 0);
    lessor.grant(8, 5, 3000);
    lessor.promote(9000, 1500);
    expect(
      lessor.expired(15_499),
      'After promote, lease 8 expires at 9000 + 1500 + 5 * 1000 = 15500',
    ).toEqual([]);
    expect(
      lessor.expired(15_500),
      'After promote, lease 8 expires at 9000 + 1500 + 5 * 1000 = 15500',
    ).toEqual([8]);
    expect(
      lessor.keepAlive(7, 10_000),
      'The extra 1.5 s applied only to the leader change',
    ).toEqual({
      id: 7,
      ttl: 10,
    });
    expect(
      lessor.expired(20_000),
      'Lease 8 expires at 15500. The keepAlive moves lease 7 from 20500 to 10000 + 10 * 1000 = 20000',
    ).toEqual([8, 7]);
  });

  it('revives a lease that expired under the old leader (rule 12)', () => {
    const { lessor } = createLeader();
    lessor.grant(7, 5, 0);
    lessor.expired(6000);
    lessor.promote(6000);
    expect(
      lessor.expired(6000),
      'After promote, lease 7 expires at 6000 + 5 * 1000 = 11000',
    ).toEqual([]);
    expect(
      lessor.expired(11_000),
      'After promote, lease 7 expires at 6000 + 5 * 1000 = 11000',
    ).toEqual([7]);
  });

  it("uses only the new leader's clock, even if it shows an earlier time (rule 12)", () => {
    const { lessor } = createLeader();
    lessor.grant(7, 5, 500_000);
    lessor.demote();
    lessor.promote(20_000);
    expect(
      lessor.expired(25_000),
      'After promote, lease 7 expires at 20000 + 5 * 1000 = 25000',
    ).toEqual([7]);
  });
}
