import type { LoadTarget, PodLoad } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { replicasForMetric } from '#exercise/addons/horizontal-pod-autoscaler';
import { oneOf } from '#lifelike';
import * as reference from '#reference/addons/horizontal-pod-autoscaler';
import { callAll } from '#suite';

/** What `replicasForMetric` is given. */
type Case = readonly [current: number, pods: readonly PodLoad[], target: LoadTarget];

/** Thousandths of a core, and of the bytes of a MiB: those need more than 32 bits. */
const anyUnit = oneOf([1, 1000 * 2 ** 20]);
const anyAmount = oneOf([1000, 500, 100, 2000, 4000]);
const anyPod: fc.Arbitrary<PodLoad> = fc.record({
  used: fc.oneof(oneOf([undefined, 0]), fc.integer({ min: 0, max: 2500 })),
  requested: anyAmount,
  worstCase: anyAmount,
  isStarting: fc.integer({ min: 0, max: 3 }).map((one) => one === 3),
});
const anyTarget: fc.Arbitrary<LoadTarget> = fc.oneof(
  fc.record({ type: fc.constant('Utilization' as const), value: oneOf([50, 80, 25, 150]) }),
  fc.record({ type: fc.constant('AverageValue' as const), value: oneOf([500, 1000, 90]) }),
);
const anyCase: fc.Arbitrary<Case> = fc
  .tuple(fc.integer({ min: 1, max: 40 }), fc.array(anyPod, { maxLength: 24 }), anyTarget, anyUnit)
  .map(([current, pods, target, unit]) => [
    current,
    pods.map((pod) => inUnit(pod, unit)),
    target.type === 'Utilization' ? target : { ...target, value: target.value * unit },
  ]);

/** Pods as workloads have them: many, of different sizes, some of them unknown (rules 4 to 7). */
export function testAnyLoad(): void {
  it('handles random sets of Pods', () => {
    const property = fc.property(casesOf(anyCase, 60), (cases) => {
      const answers = callAll(cases.map((args) => ({ on: replicasForMetric, args })));
      for (const [i, each] of cases.entries())
        if (!isOnEdge(each))
          expect(answers[i], 'rules 4 to 7').toBe(reference.replicasForMetric(...each));
    });
    fc.assert(property, { numRuns: 1 });
  });
}

/** Whether the last digit of a calculation decides: then the order of the steps would count, which nobody has to follow. */
function isOnEdge([current, pods, target]: Case): boolean {
  const [less, more] = [1 - 1e-9, 1 + 1e-9].map((factor) =>
    reference.replicasForMetric(current, pods, { ...target, value: target.value * factor }),
  );
  return less !== more;
}

function inUnit(pod: PodLoad, unit: number): PodLoad {
  const { used, requested, worstCase } = pod;
  return {
    ...pod,
    used: used === undefined ? used : used * unit,
    requested: requested * unit,
    worstCase: worstCase * unit,
  };
}
