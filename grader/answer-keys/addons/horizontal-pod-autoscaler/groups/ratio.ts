import { expect, it } from 'vitest';
import { replicasForRatio } from '#exercise/addons/horizontal-pod-autoscaler';

/** Tests the scaling formula and its exceptions (rules 1 to 3). */
export function testRatio(): void {
  it('doubles the Pods for twice the load', () => {
    for (const [current, ratio] of [
      [3, 2],
      [4, 0.5],
    ] as const) {
      const result = replicasForRatio(current, current, ratio);
      const rules =
        result === current
          ? `Rules 2 and 3: You returned current, but the ratio ${ratio} is outside the tolerance, and allows ${ratio > 1 ? 'more' : 'fewer'} Pods.`
          : 'Rule 1:';
      expect(result, `${rules} ${current} * ${ratio} is ${current * ratio}`).toBe(current * ratio);
    }
  });

  it('rounds up to a whole Pod', () => {
    expect(replicasForRatio(3, 3, 1.2), 'Rule 1: 3 * 1.2 is 3.6').toBe(4);
    expect(replicasForRatio(3, 3, 0.5), 'Rule 1: 3 * 0.5 is 1.5').toBe(2);
    expect(
      replicasForRatio(10, 10, 1.11),
      'Rules 1 and 2: The ratio is above 1.1, and 10 * 1.11 is 11.1',
    ).toBe(12);
    expect(replicasForRatio(3, 3, 0.01), 'Rule 1: 3 * 0.01 is 0.03').toBe(1);
  });

  it('rounds only the result, and accepts any ratio', () => {
    expect(replicasForRatio(3, 3, 1.334), 'Rule 1: 3 * 1.334 is 4.002').toBe(5);
    expect(
      replicasForRatio(20, 20, 1.104),
      'Rules 2 and 1: The ratio is above 1.1, and 20 * 1.104 is 22.08',
    ).toBe(23);
    expect(replicasForRatio(2, 2, 150), 'Rule 1: 2 * 150 is 300').toBe(300);
  });

  it("returns 0 when there's no load", () => {
    expect(replicasForRatio(3, 3, 0), 'Rule 1: 3 * 0 is 0').toBe(0);
  });

  it('changes nothing within the tolerance', () => {
    expect(replicasForRatio(20, 20, 1.09), 'Rule 2').toBe(20);
    expect(replicasForRatio(20, 20, 0.91), 'Rule 2').toBe(20);
    expect(replicasForRatio(20, 20, 1), 'Rule 2').toBe(20);
    expect(
      replicasForRatio(20, 20, 0.89),
      'Rule 2: The ratio is below 0.9, and 20 * 0.89 is 17.8',
    ).toBe(18);
  });

  it('changes nothing within the tolerance, even if count differs from current', () => {
    expect(replicasForRatio(5, 3, 1.05), 'Rule 2').toBe(5);
    expect(replicasForRatio(3, 5, 0.95), 'Rule 2').toBe(3);
  });

  it('multiplies the ratio by the number of measured Pods', () => {
    expect(replicasForRatio(3, 5, 2), 'Rule 1: 5 Pods were measured, and 5 * 2 is 10').toBe(10);
    expect(replicasForRatio(20, 14, 1.5), 'Rule 1: 14 Pods were measured, and 14 * 1.5 is 21').toBe(
      21,
    );
    expect(replicasForRatio(5, 4, 0.5), 'Rule 1: 4 Pods were measured, and 4 * 0.5 is 2').toBe(2);
  });

  it('never removes Pods under high load, or adds Pods under low load', () => {
    expect(
      replicasForRatio(5, 3, 1.2),
      'Rule 3: The ratio is above 1. count (3) * 1.2 is 3.6, which rounds up to 4, but current is 5',
    ).toBe(5);
    expect(
      replicasForRatio(2, 3, 0.8),
      'Rule 3: The ratio is below 1. count (3) * 0.8 is 2.4, which rounds up to 3, but current is 2',
    ).toBe(2);
  });
}
