import { expect, it } from 'vitest';
import { replicasForAll } from '#exercise/addons/horizontal-pod-autoscaler';
import { copyBack } from '#suite';

/** Tests combining the proposals of several metrics into one replica count (rules 8 and 9). */
export function testSeveralMetrics(): void {
  it('returns the highest proposal', () => {
    expect(replicasForAll(3, [4, 2]), 'rule 8').toBe(4);
    expect(replicasForAll(3, [2, 10, 9]), 'rule 8').toBe(10);
    expect(replicasForAll(3, [1, 2]), 'rule 8: all propose fewer Pods').toBe(2);
    expect(replicasForAll(3, [2, 2]), 'rule 8: both propose the same count').toBe(2);
    expect(replicasForAll(3, [4, 5, 4, 6, 5, 7]), 'rule 8: six metrics').toBe(7);
  });

  it('follows a single metric', () => {
    expect(replicasForAll(3, [1]), 'rule 8').toBe(1);
    expect(replicasForAll(3, [0]), 'rule 8').toBe(0);
  });

  it('can still add Pods when one metric is unknown', () => {
    expect(replicasForAll(3, [4, undefined]), 'rule 9').toBe(4);
    expect(replicasForAll(3, [undefined, 5, 1]), 'rule 9').toBe(5);
    expect(replicasForAll(3, [3, undefined]), 'rule 9: 3 is not below 3').toBe(3);
  });

  it("doesn't remove Pods when one metric is unknown", () => {
    expect(replicasForAll(3, [2, undefined]), 'rule 9').toBeUndefined();
    expect(replicasForAll(3, [undefined, 0]), 'rule 9').toBeUndefined();
  });

  it('returns undefined when all metrics are unknown', () => {
    expect(replicasForAll(3, [undefined]), 'rule 9').toBeUndefined();
    expect(replicasForAll(3, [undefined, undefined]), 'rule 9').toBeUndefined();
    expect(replicasForAll(3, []), 'rule 9: there are no proposals').toBeUndefined();
  });

  it("doesn't modify the proposals", () => {
    const { args } = copyBack(replicasForAll, 3, [2, undefined, 10, 9]);
    expect(args[1]).toEqual([2, undefined, 10, 9]);
  });
}
