import type { LoadTarget, PodLoad } from 'course/kit';
import { type Assertion, expect, it } from 'vitest';
import { replicasForMetric } from '#exercise/addons/horizontal-pod-autoscaler';
import { attachCalls, copyBack } from '#suite';
import { describeRatios, formatMetricCall } from '../describe-ratios.ts';
import { podUsing, startingPod, unmeasuredPod, utilization } from '../objects.ts';

/**
 * Tests how `replicasForMetric(current, pods, target)` treats Pods that are starting or have no
 * metrics (rules 4 to 7 in the exercise's brief.md). All other Pods are "known".
 * The first ratio is the known Pods' average load over the target, and the second includes cautious
 * guesses for the rest. Each Pod requests 1000m, so `podUsing(600)` is at 60%.
 */
export function testMissingMetrics(): void {
  it('uses just the ratio when all Pods are known', () => {
    expectMetric('Rules 4 and 7', 2, [podUsing(600), podUsing(600)], utilization(30)).toBe(4);
    expectMetric(
      'Rules 4 and 7',
      3,
      [podUsing(300), podUsing(500), podUsing(700)],
      utilization(30),
    ).toBe(5);
    expectMetric(
      'Rules 4 and 7',
      4,
      [podUsing(100), podUsing(100), podUsing(300), podUsing(300)],
      utilization(40),
    ).toBe(2);
    const many = Array.from({ length: 120 }, () => podUsing(600));
    expectMetric('Rules 4 and 7', 120, many, utilization(30)).toBe(240);
  });

  it('weights a large Pod more than a small one', () => {
    const small = podUsing(100, { requested: 100, worstCase: 100 });
    expectMetric('Rule 4', 2, [small, podUsing(230)], utilization(60)).toBe(1);
  });

  it('supports an absolute amount as the target', () => {
    const pods = [podUsing(20_000), podUsing(10_000), podUsing(30_000)];
    const target = { type: 'AverageValue', value: 15_000 } as const;
    expectMetric('Rule 4', 3, pods, target).toBe(4);
  });

  it('counts a Pod with no request when the target is an amount', () => {
    const pods = [podUsing(900, { requested: 0 }), podUsing(300)];
    const target = { type: 'AverageValue', value: 300 } as const;
    expectMetric('Rule 4', 2, pods, target).toBe(4);
  });

  it('returns undefined when no Pod is known', () => {
    expect(
      replicasForMetric(2, [unmeasuredPod, unmeasuredPod], utilization(50)),
      'Rule 4: Neither Pod has a used value',
    ).toBeUndefined();
    expect(
      replicasForMetric(2, [startingPod(900)], utilization(50)),
      "Rule 4: The only Pod is starting, so it isn't known",
    ).toBeUndefined();
    expect(replicasForMetric(2, [], utilization(50)), 'Rule 4: There are no Pods').toBeUndefined();
  });

  it('treats a Pod with zero usage as known', () => {
    expectMetric('Rule 4', 2, [podUsing(0), podUsing(0)], utilization(50)).toBe(0);
  });

  it('counts a Pod without metrics as idle when load is high', () => {
    expectMetric(
      // Multiplying the right ratio by only the two known Pods returns 3, and the first ratio by
      // all three returns 6.
      (result) => (result === 3 || result === 6 ? 'Rule 7' : 'Rule 5'),
      3,
      [podUsing(600), podUsing(600), unmeasuredPod],
      utilization(30),
    ).toBe(4);
  });

  it('counts a starting Pod as idle when load is high, whatever it uses', () => {
    expectMetric(
      'Rule 5',
      3,
      [podUsing(500), podUsing(700), startingPod(900)],
      utilization(30),
    ).toBe(4);
    expectMetric('Rule 5', 3, [podUsing(500), podUsing(700), startingPod()], utilization(30)).toBe(
      4,
    );
  });

  it('assumes the worst case for a Pod without metrics when load is low', () => {
    expectMetric(
      'Rule 6',
      4,
      [podUsing(400), podUsing(96), unmeasuredPod, unmeasuredPod],
      utilization(100),
    ).toBe(3);
    const heavy = podUsing(undefined, { worstCase: 2000 });
    expectMetric(
      'Rule 6',
      4,
      [podUsing(100), podUsing(100), podUsing(200), heavy],
      utilization(200),
    ).toBe(2);
    const twelve = Array.from({ length: 12 }, () => unmeasuredPod);
    expectMetric(
      'Rule 6',
      16,
      [...Array.from({ length: 4 }, () => podUsing(100)), ...twelve],
      utilization(155),
    ).toBe(8);
  });

  it('ignores starting Pods when load is low', () => {
    const pods = [podUsing(100), podUsing(300), podUsing(500)];
    // Multiplying the right ratio by all five Pods returns 3.
    expectMetric(
      (result) => (result === 3 ? 'Rule 7' : 'Rule 6'),
      5,
      [...pods, startingPod(900), startingPod()],
      utilization(50),
    ).toBe(2);
    expectMetric(
      'Rule 6',
      5,
      [podUsing(470), podUsing(470), podUsing(470), podUsing(470), startingPod()],
      utilization(50),
    ).toBe(5);
  });

  it('changes nothing if the worst case would need more Pods', () => {
    expectMetric('Rule 7', 3, [podUsing(100), podUsing(100), unmeasuredPod], utilization(30)).toBe(
      3,
    );
  });

  it('changes nothing if counting Pods as idle would need fewer Pods', () => {
    expectMetric(
      'Rule 7',
      3,
      [podUsing(400), startingPod(500), startingPod(700)],
      utilization(30),
    ).toBe(3);
  });

  it('multiplies by the number of Pods that count, not by current', () => {
    expectMetric('Rule 7', 2, [podUsing(900), podUsing(900), podUsing(900)], utilization(50)).toBe(
      6,
    );
    expectMetric('Rules 7 and 3', 9, [podUsing(900), podUsing(900)], utilization(50)).toBe(9);
    expectMetric('Rule 6', 4, [podUsing(0), startingPod(0), unmeasuredPod], utilization(100)).toBe(
      1,
    );
  });

  it("doesn't scale down because of a Pod without metrics when load is on target", () => {
    expectMetric('Rule 6', 3, [podUsing(500), podUsing(500), unmeasuredPod], utilization(50)).toBe(
      3,
    );
  });

  it('applies the tolerance to the second ratio', () => {
    const busy = Array.from({ length: 19 }, () => podUsing(560));
    expectMetric('Rules 5 and 7', 20, [...busy, unmeasuredPod], utilization(50)).toBe(20);
    expectMetric('Rule 5', 20, [...busy, startingPod(900)], utilization(50)).toBe(20);
    expectMetric('Rule 5', 20, [...busy, startingPod()], utilization(50)).toBe(20);
  });

  it("uses the first ratio only to choose the guess, even if it's close to 1", () => {
    const small = podUsing(undefined, { worstCase: 100 });
    expectMetric('Rule 7', 4, [podUsing(480), small, small, small], utilization(50)).toBe(2);
    expectMetric('Rule 6', 4, [podUsing(500), small, small, small], utilization(50)).toBe(2);
  });

  it('makes the same guesses when the target is an amount, however large', () => {
    for (const unit of [1, 2 ** 30]) {
      const target = { type: 'AverageValue', value: 500 * unit } as const;
      const unmeasured = podUsing(undefined, { worstCase: 700 * unit });
      expectMetric('Rule 5', 2, [podUsing(2400 * unit), unmeasured], target).toBe(5);
      expectMetric('Rule 6', 5, [podUsing(100 * unit), unmeasured], target).toBe(2);
    }
  });

  it('multiplies the second ratio by all the Pods that count', () => {
    expectMetric(
      'Rule 7',
      3,
      [startingPod(100), podUsing(2000), unmeasuredPod],
      utilization(50),
    ).toBe(4);
  });

  it('weights a large Pod more than a small one, even without metrics', () => {
    const large = podUsing(undefined, { requested: 4000, worstCase: 4000 });
    expectMetric('Rules 7 and 5', 3, [podUsing(900), podUsing(900), large], utilization(20)).toBe(
      5,
    );
  });

  it("doesn't scale up because of an old Pod left over during a rollout", () => {
    expectMetric(
      'Rules 7 and 3',
      2,
      [podUsing(100), podUsing(100), unmeasuredPod],
      utilization(50),
    ).toBe(2);
  });

  it('needs only one known Pod among many', () => {
    const pods = [podUsing(100), ...Array.from({ length: 11 }, () => startingPod())];
    expectMetric('Rules 4 and 6', 12, pods, utilization(50)).toBe(1);
  });

  it("doesn't modify the Pods", () => {
    const pods = [podUsing(600), unmeasuredPod, startingPod(700)];
    const { args } = copyBack(replicasForMetric, 3, pods, utilization(30));
    expect(args[1], 'Compared: the Pods after the call').toEqual(pods);
  });
}

/** Starts an assertion about `replicasForMetric` whose message shows the arithmetic. */
function expectMetric(
  rules: string | ((result: number | undefined) => string),
  current: number,
  pods: readonly PodLoad[],
  target: LoadTarget,
): Assertion {
  attachCalls(() => [formatMetricCall(current, pods, target)]);
  const result = replicasForMetric(current, pods, target);
  const cited = typeof rules === 'string' ? rules : rules(result);
  return expect(
    result,
    `${cited}: ${describeRatios(pods, target)} Compared: the result of replicasForMetric`,
  );
}
