import { expect, it } from 'vitest';
import { replicasForMetric } from '#exercise/addons/horizontal-pod-autoscaler';
import { copyBack } from '#suite';
import { share, starting, unknown, using } from '../objects.ts';

/** What is assumed of Pods of which nothing is known (rules 4 to 7). */
export function testMissingNumbers(): void {
  it('uses just the ratio when all Pods are known', () => {
    expect(replicasForMetric(2, [using(600), using(600)], share(30)), 'rule 4: 60 / 30').toBe(4);
    expect(
      replicasForMetric(3, [using(300), using(500), using(700)], share(30)),
      'rule 4: 50 / 30',
    ).toBe(5);
    expect(
      replicasForMetric(4, [using(100), using(100), using(300), using(300)], share(40)),
      'rule 4: 20 / 40',
    ).toBe(2);
    const many = Array.from({ length: 120 }, () => using(600));
    expect(replicasForMetric(120, many, share(30)), 'rule 4: 60 / 30').toBe(240);
  });

  it('weights a large Pod more than a small one', () => {
    const small = using(100, { requested: 100, worstCase: 100 });
    expect(
      replicasForMetric(2, [small, using(230)], share(60)),
      'rule 4: 330 of 1100 is 30 / 60',
    ).toBe(1);
  });

  it('supports an absolute amount as the target', () => {
    const pods = [using(20_000), using(10_000), using(30_000)];
    const target = { type: 'AverageValue', value: 15_000 } as const;
    expect(replicasForMetric(3, pods, target), 'rule 4: 20000 / 15000').toBe(4);
  });

  it('counts a Pod with no request when the target is an amount', () => {
    const pods = [using(900, { requested: 0 }), using(300)];
    const target = { type: 'AverageValue', value: 300 } as const;
    expect(replicasForMetric(2, pods, target), 'rule 4: 600 / 300').toBe(4);
  });

  it('returns undefined when no Pod is known', () => {
    expect(replicasForMetric(2, [unknown, unknown], share(50)), 'rule 4').toBeUndefined();
    expect(replicasForMetric(2, [starting(900)], share(50)), 'rule 4').toBeUndefined();
    expect(replicasForMetric(2, [], share(50)), 'rule 4: there are no Pods').toBeUndefined();
  });

  it('treats a Pod with zero usage as known', () => {
    expect(replicasForMetric(2, [using(0), using(0)], share(50)), 'rule 4: 0 / 50').toBe(0);
  });

  it('counts a Pod without metrics as idle when load is high', () => {
    expect(
      replicasForMetric(3, [using(600), using(600), unknown], share(30)),
      'rule 5: 60 / 30 becomes 40 / 30',
    ).toBe(4);
  });

  it('counts a starting Pod as idle when load is high, whatever it uses', () => {
    expect(
      replicasForMetric(3, [using(500), using(700), starting(900)], share(30)),
      'rule 5: 60 / 30 becomes 40 / 30',
    ).toBe(4);
    expect(
      replicasForMetric(3, [using(500), using(700), starting()], share(30)),
      'rule 5: it has no metrics either',
    ).toBe(4);
  });

  it('assumes the worst case for a Pod without metrics when load is low', () => {
    expect(
      replicasForMetric(4, [using(400), using(96), unknown, unknown], share(100)),
      'rule 6: 24 / 100 becomes 62 / 100',
    ).toBe(3);
    const heavy = using(undefined, { worstCase: 2000 });
    expect(
      replicasForMetric(4, [using(100), using(100), using(200), heavy], share(200)),
      'rule 6: 13 / 200 becomes 60 / 200',
    ).toBe(2);
    const twelve = Array.from({ length: 12 }, () => unknown);
    expect(
      replicasForMetric(
        16,
        [...Array.from({ length: 4 }, () => using(100)), ...twelve],
        share(155),
      ),
      'rule 6: 12 Pods have no metrics, so 10 / 155 becomes 77 / 155',
    ).toBe(8);
  });

  it("doesn't scale down because of a Pod without metrics when load is on target", () => {
    expect(
      replicasForMetric(3, [using(500), using(500), unknown], share(50)),
      'rules 6 and 7: 50 / 50 is not above 1, and becomes 66 / 50',
    ).toBe(3);
  });

  it('ignores starting Pods when load is low', () => {
    const pods = [using(100), using(300), using(500)];
    expect(
      replicasForMetric(5, [...pods, starting(900), starting()], share(50)),
      'rule 6: 30 / 50, with 3 Pods',
    ).toBe(2);
    expect(
      replicasForMetric(5, [using(470), using(470), using(470), using(470), starting()], share(50)),
      'rules 6 and 2: 47 / 50, with 4 Pods',
    ).toBe(5);
  });

  it('changes nothing if the worst case would need more Pods', () => {
    expect(
      replicasForMetric(3, [using(100), using(100), unknown], share(30)),
      'rule 7: 10 / 30 becomes 40 / 30',
    ).toBe(3);
  });

  it('changes nothing if counting Pods as idle would need fewer Pods', () => {
    expect(
      replicasForMetric(3, [using(400), starting(500), starting(700)], share(30)),
      'rule 7: 40 / 30 becomes 13 / 30',
    ).toBe(3);
  });

  it('applies the tolerance to the second ratio', () => {
    const busy = Array.from({ length: 19 }, () => using(560));
    const why = 'rules 7 and 2: 56 / 50 becomes 53 / 50';
    expect(replicasForMetric(20, [...busy, unknown], share(50)), why).toBe(20);
    expect(replicasForMetric(20, [...busy, starting(900)], share(50)), why).toBe(20);
    expect(replicasForMetric(20, [...busy, starting()], share(50)), why).toBe(20);
  });

  it("uses the first ratio only to choose the guess, even if it's close to 1", () => {
    const small = using(undefined, { worstCase: 100 });
    expect(
      replicasForMetric(4, [using(480), small, small, small], share(50)),
      'rule 7: 48 / 50 becomes 19 / 50',
    ).toBe(2);
    expect(
      replicasForMetric(4, [using(500), small, small, small], share(50)),
      'rule 6: 50 / 50 is not above 1, and becomes 20 / 50',
    ).toBe(2);
  });

  it('makes the same guesses when the target is an amount, however large', () => {
    for (const unit of [1, 2 ** 30]) {
      const target = { type: 'AverageValue', value: 500 * unit } as const;
      const lost = using(undefined, { worstCase: 700 * unit });
      expect(
        replicasForMetric(2, [using(2400 * unit), lost], target),
        'rule 5: 2400 / 500 becomes 1200 / 500',
      ).toBe(5);
      expect(
        replicasForMetric(5, [using(100 * unit), lost], target),
        'rule 6: 100 / 500 becomes 400 / 500',
      ).toBe(2);
    }
  });

  it('multiplies by the number of Pods that count, not by current', () => {
    expect(
      replicasForMetric(2, [using(900), using(900), using(900)], share(50)),
      'rule 7: 90 / 50, with 3 Pods',
    ).toBe(6);
    expect(
      replicasForMetric(9, [using(900), using(900)], share(50)),
      'rules 7 and 3: 4 would be below current',
    ).toBe(9);
    expect(
      replicasForMetric(4, [using(0), starting(0), unknown], share(100)),
      'rule 6: 0 / 100 becomes 50 / 100, with 2 Pods',
    ).toBe(1);
  });

  it('multiplies the second ratio by all the Pods that count', () => {
    expect(
      replicasForMetric(3, [starting(100), using(2000), unknown], share(50)),
      'rule 7: 200 / 50 becomes 66 / 50, with 3 Pods',
    ).toBe(4);
  });

  it('weights a large Pod more than a small one, even without metrics', () => {
    const large = using(undefined, { requested: 4000, worstCase: 4000 });
    expect(
      replicasForMetric(3, [using(900), using(900), large], share(20)),
      'rules 5 and 7: 90 / 20 becomes 1800 of 6000, which is 30 / 20',
    ).toBe(5);
  });

  it("doesn't scale up because of an old Pod left over during a rollout", () => {
    expect(
      replicasForMetric(2, [using(100), using(100), unknown], share(50)),
      'rules 7 and 3: 10 / 50 becomes 40 / 50, with 3 Pods',
    ).toBe(2);
  });

  it('needs only one known Pod among many', () => {
    const pods = [using(100), ...Array.from({ length: 11 }, () => starting())];
    expect(replicasForMetric(12, pods, share(50)), 'rules 4 and 6: 10 / 50, with 1 Pod').toBe(1);
  });

  it("doesn't modify the Pods", () => {
    const pods = [using(600), unknown, starting(700)];
    const { args } = copyBack(replicasForMetric, 3, pods, share(30));
    expect(args[1]).toEqual(pods);
  });
}
