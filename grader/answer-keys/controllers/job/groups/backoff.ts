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

  function expectRetry(...cases: readonly [ends: PodEnd[], at: number][]): void {
    const results = callAll(cases.map(([ends]) => ({ on: retryAt, args: [ends] })));
    for (const [i, [ends, at]] of cases.entries()) expect(results[i], explainRetry(ends)).toBe(at);
  }

  it('waits 10 seconds after one failure and 20 after the next', () => {
    expectRetry([failed(minuteMs), 70_000], [failed(minuteMs, 2 * minuteMs), 140_000]);
  });

  it('returns 0 if nothing has failed', () => {
    expectRetry([[], 0], [succeeded(minuteMs), 0]);
  });

  it('doubles the delay with each failure, up to 10 minutes', () => {
    const times = (count: number) => Array.from({ length: count }, (_, i) => (i + 1) * 1000);
    const after = (count: number, seconds: number): [PodEnd[], number] => [
      failed(...times(count)),
      (count + seconds) * 1000,
    ];
    expectRetry(after(3, 40), after(6, 320), after(7, 600), after(8, 600));
    for (const count of [20, 33, 2000]) expectRetry(after(count, 600));
    expectRetry([failed(minuteMs, minuteMs), 80_000]);
  });

  it('accepts the Pods in any order', () => {
    expectRetry([failed(1000, 9000, 5000), 49_000]);
  });

  it('counts only the failures after the last success', () => {
    expectRetry(
      [[...failed(1000, 2000), ...succeeded(3000)], 0],
      [[...failed(1000, 5000), ...succeeded(3000)], 15_000],
      [[...succeeded(4000, 1000), ...failed(2000, 5000)], 15_000],
    );
  });

  it('handles timestamps of any size', () => {
    const today = Date.UTC(2025, 0);
    expectRetry(
      [failed(10_000, 9000), 30_000],
      [[...succeeded(10_000, 9000), ...failed(9500)], 0],
      [failed(0), 10_000],
      [[...failed(today + 1000), ...succeeded(today)], today + 11_000],
    );
  });

  it('ignores a failure at the same time as the last success', () => {
    expectRetry(
      [[...succeeded(3000), ...failed(3000)], 0],
      [[...failed(3000), ...succeeded(3000)], 0],
    );
  });

  it('handles random outcomes and times', async () => {
    await compareWithReference(retryAt, reference.retryAt, anyRetryArgs, {
      explain: (_, ends) => explainRetry(ends),
      formatCall: (ends) =>
        `retryAt([${ends.map(({ outcome, at }) => `${outcome} at ${at}`).join(', ')}])`,
    });
  });

  it("doesn't modify the input array", () => {
    const ends = [...failed(9000, 1000), ...succeeded(500)];
    expect(copyBack(retryAt, ends).args[0], 'Compared: ends after the call').toEqual(ends);
  });
}

function explainRetry(ends: readonly PodEnd[]): string {
  const successes = ends.filter(({ outcome }) => outcome === 'succeeded').map(({ at }) => at);
  const lastSuccess = Math.max(...successes);
  const failures = ends.map(({ at }) => at).filter((at) => at > lastSuccess);
  const since = successes.length > 0 ? ` since the last success at ${lastSuccess}` : '';
  if (failures.length === 0) return `Rule 4: No Pod has failed${since}`;
  const latest = Math.max(...failures);
  const count = failures.length === 1 ? '1 failure' : `${failures.length} failures`;
  return `Rule ${since ? 4 : 5}: After ${count}${since}, the delay is ${reference.retryAt(ends) - latest} ms, starting at ${latest}`;
}
