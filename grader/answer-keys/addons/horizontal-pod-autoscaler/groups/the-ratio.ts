import { expect, it } from 'vitest';
import { replicasForRatio } from '#exercise/addons/horizontal-pod-autoscaler';

/** One line of arithmetic, and when it is not used (rules 1 to 3). */
export function testTheRatio(): void {
  it('twice the load needs twice as many Pods', () => {
    expect(replicasForRatio(3, 3, 2), 'rule 1').toBe(6);
    expect(replicasForRatio(4, 4, 0.5), 'rule 1').toBe(2);
  });

  it('a part of a Pod is a whole Pod', () => {
    expect(replicasForRatio(3, 3, 1.2), 'rule 1: 3.6').toBe(4);
    expect(replicasForRatio(3, 3, 0.5), 'rule 1: 1.5').toBe(2);
    expect(replicasForRatio(10, 10, 1.11), 'rule 1: 11.1').toBe(12);
    expect(replicasForRatio(3, 3, 0.01), 'rule 1: 0.03').toBe(1);
  });

  it('only the answer is rounded, and the ratio can have any size', () => {
    expect(replicasForRatio(3, 3, 1.334), 'rule 1: 4.002').toBe(5);
    expect(replicasForRatio(20, 20, 1.104), 'rule 1: 22.08').toBe(23);
    expect(replicasForRatio(2, 2, 150), 'rule 1').toBe(300);
  });

  it('no load at all needs no Pod', () => {
    expect(replicasForRatio(3, 3, 0), 'rule 1: 0').toBe(0);
  });

  it('a small difference changes nothing', () => {
    expect(replicasForRatio(20, 20, 1.09), 'rule 2').toBe(20);
    expect(replicasForRatio(20, 20, 0.91), 'rule 2').toBe(20);
    expect(replicasForRatio(20, 20, 1), 'rule 2').toBe(20);
    expect(replicasForRatio(20, 20, 0.89), 'rule 2: 17.8').toBe(18);
  });

  it('a small difference changes nothing if other Pods were measured than there should be', () => {
    expect(replicasForRatio(5, 3, 1.05), 'rule 2').toBe(5);
    expect(replicasForRatio(3, 5, 0.95), 'rule 2').toBe(3);
  });

  it('the ratio is multiplied with the Pods that were measured', () => {
    expect(replicasForRatio(3, 5, 2), 'rule 1: 5 Pods were measured').toBe(10);
    expect(replicasForRatio(20, 14, 1.5), 'rule 1: 14 Pods were measured').toBe(21);
    expect(replicasForRatio(5, 4, 0.5), 'rule 1: 4 Pods were measured').toBe(2);
  });

  it('too much load never removes Pods, and too little never adds any', () => {
    expect(replicasForRatio(5, 3, 1.2), 'rule 3: 4 would be fewer than now').toBe(5);
    expect(replicasForRatio(2, 3, 0.8), 'rule 3: 3 would be more than now').toBe(2);
  });
}
