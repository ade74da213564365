import { expect, it } from 'vitest';
import { Lessor } from '#exercise/etcd/lease';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { expectRefused } from '../expectations.ts';
import { makeLeader } from './make-parts.ts';

export function checkGrant(): void {
  it('a lease is granted for the seconds asked for, under the id asked for (rule 1)', () => {
    const { lessor } = makeLeader();
    expect(lessor.grant(7, 10, 0), 'rule 1').toEqual({ id: 7, ttl: 10 });
    expect(lessor.has(7), 'has(7) after grant(7, ...), rule 1').toBe(true);
    expect(lessor.has(8), 'has(8), which was never granted').toBe(false);
  });

  it('a TTL below the minimum becomes the minimum (rule 2)', () => {
    const { lessor } = makeLeader();
    expect(lessor.grant(1, 1, 0), 'The minimum is 2 s, rule 2').toEqual({ id: 1, ttl: 2 });
    expect(lessor.grant(2, 2, 0), 'rule 2').toEqual({ id: 2, ttl: 2 });
    expect(lessor.grant(3, 0, 0), 'Asked for 0 s, rule 2').toEqual({ id: 3, ttl: 2 });
    expect(lessor.timeToLive(1, 0), 'Asked for 1 s, granted for 2 s').toMatchObject({
      ttl: 2,
      grantedTtl: 2,
    });
  });

  it('each lessor has its own minimum (rule 2)', () => {
    const lessor = new Lessor(new MvccStore(), 15);
    expect(lessor.grant(1, 14, 0), 'The minimum is 15 s, rule 2').toEqual({ id: 1, ttl: 15 });
  });

  it('id 0 is refused: it means "no lease" (rule 3)', () => {
    const { lessor } = makeLeader();
    expectRefused(() => lessor.grant(0, 10, 0), 'LeaseNotFound', 'A grant of id 0');
    expect(lessor.leases(), 'Leases after the refused grant').toEqual([]);
  });

  it('a TTL of 9,000,000,000 seconds is granted, and one second more is refused (rule 3)', () => {
    const { lessor } = makeLeader();
    const most = 9_000_000_000;
    expect(lessor.grant(1, most, 0), 'rule 3').toEqual({ id: 1, ttl: most });
    const grantMore = () => lessor.grant(2, most + 1, 0);
    expectRefused(grantMore, 'LeaseTTLTooLarge', 'A grant for 9,000,000,001 seconds');
    expect(lessor.leases(), 'Leases after the refused grant').toEqual([1]);
    expect(lessor.timeToLive(1, 0).ttl, 'Seconds left of the lease that was granted').toBe(most);
  });

  it('an id that exists is refused, and its lease stays as it was (rule 3)', () => {
    const { lessor } = makeLeader();
    lessor.grant(7, 10, 0);
    expectRefused(() => lessor.grant(7, 60, 3000), 'LeaseExist', 'A second grant of id 7');
    expect(lessor.timeToLive(7, 3000), 'Lease 7 after the refused grant').toMatchObject({
      ttl: 7,
      grantedTtl: 10,
    });
  });

  it('if there are two reasons to refuse, the first one counts (rule 3)', () => {
    const { lessor } = makeLeader();
    lessor.grant(7, 10, 0);
    const tooLarge = 9_000_000_001;
    const what = 'with a TTL that is too large';
    expectRefused(() => lessor.grant(0, tooLarge, 0), 'LeaseNotFound', `A grant of id 0 ${what}`);
    expectRefused(
      () => lessor.grant(7, tooLarge, 0),
      'LeaseTTLTooLarge',
      `A grant of an id that exists, ${what},`,
    );
  });
}

export function checkTimeToLive(): void {
  it('timeToLive gives the whole seconds that are left, rounded down, and those granted (rule 4)', () => {
    const { lessor } = makeLeader();
    lessor.grant(7, 10, 500);
    const leftAt = (now: number) => lessor.timeToLive(7, now).ttl;
    expect(lessor.timeToLive(7, 500), 'rule 4').toEqual({
      id: 7,
      ttl: 10,
      grantedTtl: 10,
      keys: [],
    });
    expect(leftAt(501), '9.999 seconds are left, rule 4').toBe(9);
    expect(leftAt(1500), '9 seconds are left, rule 4').toBe(9);
    expect(leftAt(10_499), '0.001 seconds are left, rule 4').toBe(0);
  });

  it('for a lease that does not exist, timeToLive gives -1 and refuses nothing (rule 5)', () => {
    const { lessor } = makeLeader();
    expect(lessor.timeToLive(7, 0), 'rule 5').toEqual({ id: 7, ttl: -1, grantedTtl: 0, keys: [] });
  });

  it('each lease has its own time, counted from its own grant (rules 1 and 4)', () => {
    const { lessor } = makeLeader();
    lessor.grant(1, 10, 0);
    lessor.grant(2 ** 32 + 1, 5, 3000);
    expect(lessor.timeToLive(1, 4000).ttl, 'Granted for 10 s at 0, rule 4').toBe(6);
    expect(lessor.timeToLive(2 ** 32 + 1, 4000).ttl, 'Granted for 5 s at 3000, rule 4').toBe(4);
  });

  it('timeToLive only looks: the time goes on (rule 4)', () => {
    const { lessor } = makeLeader();
    lessor.grant(7, 10, 0);
    lessor.timeToLive(7, 4000);
    expect(lessor.timeToLive(7, 8000).ttl, 'Granted for 10 s at 0, looked at twice').toBe(2);
  });
}
