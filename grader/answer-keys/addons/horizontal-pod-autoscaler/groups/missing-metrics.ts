import { expect, it } from 'vitest';
import { replicasForMetric } from '#exercise/addons/horizontal-pod-autoscaler';
import { copyBack } from '#suite';
import { podUsing, startingPod, unmeasuredPod, utilization } from '../objects.ts';

/**
 * Tests how `replicasForMetric(current, pods, target)` treats Pods that are starting or have no
 * metrics (rules 4 to 7 in the exercise's brief.md). All other Pods are "known".
 * The first ratio is the known Pods' average load over the target, and the second includes cautious
 * guesses for the rest. Messages show both, as in `60 / 30 becomes 40 / 30`. Each Pod requests
 * 1000m, so `podUsing(600)` is at 60%.
 */
export function testMissingMetrics(): void {
  it('uses just the ratio when all Pods are known', () => {
    expect(
      replicasForMetric(2, [podUsing(600), podUsing(600)], utilization(30)),
      'rule 4: 60 / 30',
    ).toBe(4);
    expect(
      replicasForMetric(3, [podUsing(300), podUsing(500), podUsing(700)], utilization(30)),
      'rule 4: 50 / 30',
    ).toBe(5);
    expect(
      replicasForMetric(
        4,
        [podUsing(100), podUsing(100), podUsing(300), podUsing(300)],
        utilization(40),
      ),
      'rule 4: 20 / 40',
    ).toBe(2);
    const many = Array.from({ length: 120 }, () => podUsing(600));
    expect(replicasForMetric(120, many, utilization(30)), 'rule 4: 60 / 30').toBe(240);
  });

  it('weights a large Pod more than a small one', () => {
    const small = podUsing(100, { requested: 100, worstCase: 100 });
    expect(
      replicasForMetric(2, [small, podUsing(230)], utilization(60)),
      'rule 4: 330 of 1100 is 30 / 60',
    ).toBe(1);
  });

  it('supports an absolute amount as the target', () => {
    const pods = [podUsing(20_000), podUsing(10_000), podUsing(30_000)];
    const target = { type: 'AverageValue', value: 15_000 } as const;
    expect(replicasForMetric(3, pods, target), 'rule 4: 20000 / 15000').toBe(4);
  });

  it('counts a Pod with no request when the target is an amount', () => {
    const pods = [podUsing(900, { requested: 0 }), podUsing(300)];
    const target = { type: 'AverageValue', value: 300 } as const;
    expect(replicasForMetric(2, pods, target), 'rule 4: 600 / 300').toBe(4);
  });

  it('returns undefined when no Pod is known', () => {
    expect(
      replicasForMetric(2, [unmeasuredPod, unmeasuredPod], utilization(50)),
      'rule 4',
    ).toBeUndefined();
    expect(replicasForMetric(2, [startingPod(900)], utilization(50)), 'rule 4').toBeUndefined();
    expect(replicasForMetric(2, [], utilization(50)), 'rule 4: there are no Pods').toBeUndefined();
  });

  it('treats a Pod with zero usage as known', () => {
    expect(
      replicasForMetric(2, [podUsing(0), podUsing(0)], utilization(50)),
      'rule 4: 0 / 50',
    ).toBe(0);
  });

  it('counts a Pod without metrics as idle when load is high', () => {
    expect(
      replicasForMetric(3, [podUsing(600), podUsing(600), unmeasuredPod], utilization(30)),
      'rule 5: 60 / 30 becomes 40 / 30',
    ).toBe(4);
  });

  it('counts a starting Pod as idle when load is high, whatever it uses', () => {
    expect(
      replicasForMetric(3, [podUsing(500), podUsing(700), startingPod(900)], utilization(30)),
      'rule 5: 60 / 30 becomes 40 / 30',
    ).toBe(4);
    expect(
      replicasForMetric(3, [podUsing(500), podUsing(700), startingPod()], utilization(30)),
      'rule 5: it has no metrics either',
    ).toBe(4);
  });

  it('assumes the worst case for a Pod without metrics when load is low', () => {
    expect(
      replicasForMetric(
        4,
        [podUsing(400), podUsing(96), unmeasuredPod, unmeasuredPod],
        utilization(100),
      ),
      'rule 6: 24 / 100 becomes 62 / 100',
    ).toBe(3);
    const heavy = podUsing(undefined, { worstCase: 2000 });
    expect(
      replicasForMetric(4, [podUsing(100), podUsing(100), podUsing(200), heavy], utilization(200)),
      'rule 6: 13 / 200 becomes 60 / 200',
    ).toBe(2);
    const twelve = Array.from({ length: 12 }, () => unmeasuredPod);
    expect(
      replicasForMetric(
        16,
        [...Array.from({ length: 4 }, () => podUsing(100)), ...twelve],
        utilization(155),
      ),
      'rule 6: 12 Pods have no metrics, so 10 / 155 becomes 77 / 155',
    ).toBe(8);
  });

  it("doesn't scale down because of a Pod without metrics when load is on target", () => {
    expect(
      replicasForMetric(3, [podUsing(500), podUsing(500), unmeasuredPod], utilization(50)),
      'rules 6 and 7: 50 / 50 is not above 1, and becomes 66 / 50',
    ).toBe(3);
  });

  it('ignores starting Pods when load is low', () => {
    const pods = [podUsing(100), podUsing(300), podUsing(500)];
    expect(
      replicasForMetric(5, [...pods, startingPod(900), startingPod()], utilization(50)),
      'rule 6: 30 / 50, with 3 Pods',
    ).toBe(2);
    expect(
      replicasForMetric(
        5,
        [podUsing(470), podUsing(470), podUsing(470), podUsing(470), startingPod()],
        utilization(50),
      ),
      'rules 6 and 2: 47 / 50, with 4 Pods',
    ).toBe(5);
  });

  it('changes nothing if the worst case would need more Pods', () => {
    expect(
      replicasForMetric(3, [podUsing(100), podUsing(100), unmeasuredPod], utilization(30)),
      'rule 7: 10 / 30 becomes 40 / 30',
    ).toBe(3);
  });

  it('changes nothing if counting Pods as idle would need fewer Pods', () => {
    expect(
      replicasForMetric(3, [podUsing(400), startingPod(500), startingPod(700)], utilization(30)),
      'rule 7: 40 / 30 becomes 13 / 30',
    ).toBe(3);
  });

  it('applies the tolerance to the second ratio', () => {
    const busy = Array.from({ length: 19 }, () => podUsing(560));
    const message = 'rules 7 and 2: 56 / 50 becomes 53 / 50';
    expect(replicasForMetric(20, [...busy, unmeasuredPod], utilization(50)), message).toBe(20);
    expect(replicasForMetric(20, [...busy, startingPod(900)], utilization(50)), message).toBe(20);
    expect(replicasForMetric(20, [...busy, startingPod()], utilization(50)), message).toBe(20);
  });

  it("uses the first ratio only to choose the guess, even if it's close to 1", () => {
    const small = podUsing(undefined, { worstCase: 100 });
    expect(
      replicasForMetric(4, [podUsing(480), small, small, small], utilization(50)),
      'rule 7: 48 / 50 becomes 19 / 50',
    ).toBe(2);
    expect(
      replicasForMetric(4, [podUsing(500), small, small, small], utilization(50)),
      'rule 6: 50 / 50 is not above 1, and becomes 20 / 50',
    ).toBe(2);
  });

  it('makes the same guesses when the target is an amount, however large', () => {
    for (const unit of [1, 2 ** 30]) {
      const target = { type: 'AverageValue', value: 500 * unit } as const;
      const unmeasured = podUsing(undefined, { worstCase: 700 * unit });
      expect(
        replicasForMetric(2, [podUsing(2400 * unit), unmeasured], target),
        'rule 5: 2400 / 500 becomes 1200 / 500',
      ).toBe(5);
      expect(
        replicasForMetric(5, [podUsing(100 * unit), unmeasured], target),
        'rule 6: 100 / 500 becomes 400 / 500',
      ).toBe(2);
    }
  });

  it('multiplies by the number of Pods that count, not by current', () => {
    expect(
      replicasForMetric(2, [podUsing(900), podUsing(900), podUsing(900)], utilization(50)),
      'rule 7: 90 / 50, with 3 Pods',
    ).toBe(6);
    expect(
      replicasForMetric(9, [podUsing(900), podUsing(900)], utilization(50)),
      'rules 7 and 3: 4 would be below current',
    ).toBe(9);
    expect(
      replicasForMetric(4, [podUsing(0), startingPod(0), unmeasuredPod], utilization(100)),
      'rule 6: 0 / 100 becomes 50 / 100, with 2 Pods',
    ).toBe(1);
  });

  it('multiplies the second ratio by all the Pods that count', () => {
    expect(
      replicasForMetric(3, [startingPod(100), podUsing(2000), unmeasuredPod], utilization(50)),
      'rule 7: 200 / 50 becomes 66 / 50, with 3 Pods',
    ).toBe(4);
  });

  it('weights a large Pod more than a small one, even without metrics', () => {
    const large = podUsing(undefined, { requested: 4000, worstCase: 4000 });
    expect(
      replicasForMetric(3, [podUsing(900), podUsing(900), large], utilization(20)),
      'rules 5 and 7: 90 / 20 becomes 1800 of 6000, which is 30 / 20',
    ).toBe(5);
  });

  it("doesn't scale up because of an old Pod left over during a rollout", () => {
    expect(
      replicasForMetric(2, [podUsing(100), podUsing(100), unmeasuredPod], utilization(50)),
      'rules 7 and 3: 10 / 50 becomes 40 / 50, with 3 Pods',
    ).toBe(2);
  });

  it('needs only one known Pod among many', () => {
    const pods = [podUsing(100), ...Array.from({ length: 11 }, () => startingPod())];
    expect(replicasForMetric(12, pods, utilization(50)), 'rules 4 and 6: 10 / 50, with 1 Pod').toBe(
      1,
    );
  });

  it("doesn't modify the Pods", () => {
    const pods = [podUsing(600), unmeasuredPod, startingPod(700)];
    const { args } = copyBack(replicasForMetric, 3, pods, utilization(30));
    expect(args[1]).toEqual(pods);
  });
}
