import { expect, it } from 'vitest';
import { replicasForAll } from '#exercise/addons/horizontal-pod-autoscaler';
import { copyBack } from '#suite';

/** Tests combining the proposals of several metrics into one replica count (rules 8 and 9). */
export function testSeveralMetrics(): void {
  it('returns the highest proposal', () => {
    expect(replicasForAll(3, [4, 2]), 'Rule 8').toBe(4);
    expect(replicasForAll(3, [2, 10, 9]), 'Rule 8').toBe(10);
    expect(
      replicasForAll(3, [1, 2]),
      'Rules 8 and 9: No proposal is undefined, so the count may drop',
    ).toBe(2);
    expect(replicasForAll(3, [2, 2]), 'Rule 8: Both metrics propose the same count').toBe(2);
    expect(replicasForAll(3, [4, 5, 4, 6, 5, 7]), 'Rule 8').toBe(7);
  });

  it('follows a single metric', () => {
    expect(replicasForAll(3, [1]), 'Rule 8').toBe(1);
    expect(replicasForAll(3, [0]), 'Rule 8: A proposal of 0 counts like any other').toBe(0);
  });

  it('can still add Pods when one metric is unknown', () => {
    expect(replicasForAll(3, [4, undefined]), 'Rule 9').toBe(4);
    expect(replicasForAll(3, [undefined, 5, 1]), 'Rule 9').toBe(5);
    expect(
      replicasForAll(3, [3, undefined]),
      "Rule 9: The highest proposal equals current, so it isn't below it",
    ).toBe(3);
  });

  it("doesn't remove Pods when one metric is unknown", () => {
    expect(replicasForAll(3, [2, undefined]), 'Rule 9').toBeUndefined();
    expect(replicasForAll(3, [undefined, 0]), 'Rule 9').toBeUndefined();
  });

  it('returns undefined when all metrics are unknown', () => {
    expect(replicasForAll(3, [undefined]), 'Rule 9').toBeUndefined();
    expect(replicasForAll(3, [undefined, undefined]), 'Rule 9').toBeUndefined();
    expect(replicasForAll(3, []), 'Rule 9: There are no proposals').toBeUndefined();
  });

  it("doesn't modify the proposals", () => {
    const { args } = copyBack(replicasForAll, 3, [2, undefined, 10, 9]);
    expect(args[1], 'Compared: the proposals after the call').toEqual([2, undefined, 10, 9]);
  });
}
