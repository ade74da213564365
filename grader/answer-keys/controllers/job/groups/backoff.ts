import { expect, it } from 'vitest';
import { type PodEnd, retryAt } from '#exercise/controllers/job';
import * as reference from '#reference/controllers/job';
import { callAll, copyBack } from '#suite';
import { anyRetryArgs } from '../arbitraries/arguments.ts';
import { compareWithReference } from '../arbitraries/compare-with-reference.ts';

/**
 * Tests `retryAt`, which returns the earliest time to create a new Pod after failures (rules 4 and
 * 5).
 */
export function testBackoff(): void {
  const minuteMs = 60_000;
  const failed = (...times: number[]): PodEnd[] => times.map((at) => ({ outcome: 'failed', at }));
  const succeeded = (...times: number[]): PodEnd[] =>
    times.map((at) => ({ outcome: 'succeeded', at }));

  function expectRetry(
    rule: string,
    ...cases: readonly [about: string, ends: PodEnd[], at: number][]
  ): void {
    const results = callAll(cases.map(([, ends]) => ({ on: retryAt, args: [ends] })));
    for (const [i, [description, , at]] of cases.entries())
      expect(results[i], `${rule}: ${description}`).toBe(at);
  }

  it('waits 10 seconds after one failure and 20 after the next', () => {
    expectRetry(
      'rule 5',
      ['one failure', failed(minuteMs), 70_000],
      ['a second failure', failed(minuteMs, 2 * minuteMs), 140_000],
    );
  });

  it('returns 0 if nothing has failed', () => {
    expectRetry('rule 4', ['no Pod has finished', [], 0], ['a success', succeeded(minuteMs), 0]);
  });

  it('doubles the delay with each failure, up to 10 minutes', () => {
    const times = (count: number) => Array.from({ length: count }, (_, i) => (i + 1) * 1000);
    const after = (count: number, seconds: number): [string, PodEnd[], number] => [
      `${count} failures`,
      failed(...times(count)),
      (count + seconds) * 1000,
    ];
    expectRetry('rule 5', after(3, 40), after(6, 320), after(7, 600), after(8, 600));
    for (const count of [20, 33, 2000]) expectRetry('rule 5', after(count, 600));
    expectRetry('rule 5', ['two failures at the same time', failed(minuteMs, minuteMs), 80_000]);
  });

  it('accepts the Pods in any order', () => {
    expectRetry('rule 5', ['the latest is the second of three', failed(1000, 9000, 5000), 49_000]);
  });

  it('handles timestamps of any size', () => {
    const today = Date.UTC(2025, 0);
    expectRetry(
      'rules 4 and 5',
      ['10000 is later than 9000', failed(10_000, 9000), 30_000],
      ['the last success is at 10000', [...succeeded(10_000, 9000), ...failed(9500)], 0],
      ['a failure at 0', failed(0), 10_000],
      ['present-day timestamps', [...failed(today + 1000), ...succeeded(today)], today + 11_000],
    );
  });

  it('counts only the failures after the last success', () => {
    expectRetry(
      'rule 4',
      ['two failures before the success', [...failed(1000, 2000), ...succeeded(3000)], 0],
      [
        'one failure before the success and one after',
        [...failed(1000, 5000), ...succeeded(3000)],
        15_000,
      ],
      ['two successes', [...succeeded(4000, 1000), ...failed(2000, 5000)], 15_000],
    );
  });

  it('ignores a failure at the same time as the last success', () => {
    expectRetry(
      'rule 4',
      [
        'both at 3 s, with the success first in the array',
        [...succeeded(3000), ...failed(3000)],
        0,
      ],
      [
        'both at 3 s, with the failure first in the array',
        [...failed(3000), ...succeeded(3000)],
        0,
      ],
    );
  });

  it('handles random outcomes and times', () => {
    compareWithReference(retryAt, reference.retryAt, anyRetryArgs, {
      rules: 'rules 4 and 5',
      formatCall: (ends) =>
        `retryAt([${ends.map(({ outcome, at }) => `${outcome} at ${at}`).join(', ')}])`,
    });
  });

  it("doesn't modify the input array", () => {
    const ends = [...failed(9000, 1000), ...succeeded(500)];
    expect(copyBack(retryAt, ends).args[0]).toEqual(ends);
  });
}
