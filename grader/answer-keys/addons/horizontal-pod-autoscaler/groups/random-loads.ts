import type { LoadTarget, PodLoad } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { replicasForMetric } from '#exercise/addons/horizontal-pod-autoscaler';
import { oneOf } from '#lifelike';
import * as reference from '#reference/addons/horizontal-pod-autoscaler';
import { callAll } from '#suite';
import { describeRatios } from '../describe-ratios.ts';

/** The arguments of `replicasForMetric`. */
type Case = readonly [current: number, pods: readonly PodLoad[], target: LoadTarget];

/**
 * A scale factor: 1 for millicores, or a MiB in millibytes, which produces values that don't fit in
 * 32 bits.
 */
const anyUnit = oneOf([1, 1000 * 2 ** 20]);
const anyAmount = oneOf([1000, 500, 100, 2000, 4000]);
const anyPod: fc.Arbitrary<PodLoad> = fc.record({
  used: fc.oneof(oneOf([undefined, 0]), fc.integer({ min: 0, max: 2500 })),
  requested: anyAmount,
  worstCase: anyAmount,
  isStarting: fc.integer({ min: 0, max: 3 }).map((roll) => roll === 3),
});
const anyTarget: fc.Arbitrary<LoadTarget> = fc.oneof(
  fc.record({ type: fc.constant('Utilization' as const), value: oneOf([50, 80, 25, 150]) }),
  fc.record({ type: fc.constant('AverageValue' as const), value: oneOf([500, 1000, 90]) }),
);
const anyCase: fc.Arbitrary<Case> = fc
  .tuple(fc.integer({ min: 1, max: 40 }), fc.array(anyPod, { maxLength: 24 }), anyTarget, anyUnit)
  .map(([current, pods, target, unit]) => [
    current,
    pods.map((pod) => scaleLoad(pod, unit)),
    target.type === 'Utilization' ? target : { ...target, value: target.value * unit },
  ]);

/**
 * Tests realistic sets of Pods: many, of different sizes, and some without metrics (rules 4 to 7).
 */
export function testRandomLoads(): void {
  it('handles random sets of Pods', async () => {
    const property = fc.property(casesOf(anyCase, 60), (cases) => {
      const results = callAll(cases.map((args) => ({ on: replicasForMetric, args })));
      for (const [i, testCase] of cases.entries()) {
        const expected = reference.replicasForMetric(...testCase);
        if (Object.is(results[i], expected) || isRoundingSensitive(testCase)) continue;
        const [, pods, target] = testCase;
        expect(results[i], `Rules 7, 5 and 6: ${describeRatios(pods, target)}`).toBe(expected);
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/**
 * Checks whether a rounding error could change the result. Such cases are skipped, because
 * solutions may calculate in any order.
 */
function isRoundingSensitive([current, pods, target]: Case): boolean {
  const [less, more] = [1 - 1e-9, 1 + 1e-9].map((factor) =>
    reference.replicasForMetric(current, pods, { ...target, value: target.value * factor }),
  );
  return less !== more;
}

function scaleLoad(pod: PodLoad, unit: number): PodLoad {
  const { used, requested, worstCase } = pod;
  return {
    ...pod,
    used: used === undefined ? used : used * unit,
    requested: requested * unit,
    worstCase: worstCase * unit,
  };
}
