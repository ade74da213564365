import { expect, it } from 'vitest';
import { replicasForRatio } from '#exercise/addons/horizontal-pod-autoscaler';

/** Tests the scaling formula and its exceptions (rules 1 to 3). */
export function testRatio(): void {
  it('doubles the Pods for twice the load', () => {
    expect(replicasForRatio(3, 3, 2), 'rule 1').toBe(6);
    expect(replicasForRatio(4, 4, 0.5), 'rule 1').toBe(2);
  });

  it('rounds up to a whole Pod', () => {
    expect(replicasForRatio(3, 3, 1.2), 'rule 1: 3.6').toBe(4);
    expect(replicasForRatio(3, 3, 0.5), 'rule 1: 1.5').toBe(2);
    expect(replicasForRatio(10, 10, 1.11), 'rule 1: 11.1').toBe(12);
    expect(replicasForRatio(3, 3, 0.01), 'rule 1: 0.03').toBe(1);
  });

  it('rounds only the result, and accepts any ratio', () => {
    expect(replicasForRatio(3, 3, 1.334), 'rule 1: 4.002').toBe(5);
    expect(replicasForRatio(20, 20, 1.104), 'rule 1: 22.08').toBe(23);
    expect(replicasForRatio(2, 2, 150), 'rule 1').toBe(300);
  });

  it("returns 0 when there's no load", () => {
    expect(replicasForRatio(3, 3, 0), 'rule 1: 0').toBe(0);
  });

  it('changes nothing within the tolerance', () => {
    expect(replicasForRatio(20, 20, 1.09), 'rule 2').toBe(20);
    expect(replicasForRatio(20, 20, 0.91), 'rule 2').toBe(20);
    expect(replicasForRatio(20, 20, 1), 'rule 2').toBe(20);
    expect(replicasForRatio(20, 20, 0.89), 'rule 2: 17.8').toBe(18);
  });

  it('changes nothing within the tolerance, even if count differs from current', () => {
    expect(replicasForRatio(5, 3, 1.05), 'rule 2').toBe(5);
    expect(replicasForRatio(3, 5, 0.95), 'rule 2').toBe(3);
  });

  it('multiplies the ratio by the number of measured Pods', () => {
    expect(replicasForRatio(3, 5, 2), 'rule 1: 5 Pods were measured').toBe(10);
    expect(replicasForRatio(20, 14, 1.5), 'rule 1: 14 Pods were measured').toBe(21);
    expect(replicasForRatio(5, 4, 0.5), 'rule 1: 4 Pods were measured').toBe(2);
  });

  it('never removes Pods under high load, or adds Pods under low load', () => {
    expect(replicasForRatio(5, 3, 1.2), 'rule 3: 4 would be below current').toBe(5);
    expect(replicasForRatio(2, 3, 0.8), 'rule 3: 3 would be above current').toBe(2);
  });
}
