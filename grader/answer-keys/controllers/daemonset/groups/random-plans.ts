import type { Pod, Stored } from 'course/kit';
import * as fc from 'fast-check';
import { it } from 'vitest';
import { casesOf } from '#cases';
import { type DaemonNode, type PodPlan, planPods } from '#exercise/controllers/daemonset';
import { oneOf } from '#lifelike';
import { planPods as referencePlanPods } from '#reference/controllers/daemonset';
import { callAll } from '#suite';
import { comparePlan, toPlanNames } from '../compare-results.ts';
import { describeNode, describePod } from '../describe.ts';
import { pod } from '../objects.ts';

/** The nodes and one DaemonSet's Pods. Some Pods may be on nodes that no longer exist. */
type Cluster = readonly [nodes: readonly DaemonNode[], pods: readonly Stored<Pod>[]];

const names = ['n1', 'n10', 'n', 'my-n1', 'constructor'];
const effect = oneOf(['NoSchedule', 'NoExecute', 'PreferNoSchedule']);

const node: fc.Arbitrary<DaemonNode> = fc.record({
  name: oneOf(names),
  isChosen: oneOf([true, true, true, false]),
  taints: fc.array(
    effect.map((effect) => ({ key: 'gpu', effect })),
    { maxLength: 2 },
  ),
});

/** Each Pod is created in a different hour, so there's never a tie for the oldest. */
const pods = fc
  .uniqueArray(
    fc.record({
      hour: fc.nat({ max: 9 }),
      place: oneOf(['on', 'on', 'on', 'waitsFor']),
      where: oneOf([...names, 'gone']),
      phase: oneOf(['Running', 'Running', 'Pending', 'Failed', 'Succeeded']),
      isLeaving: oneOf([false, false, false, true]),
    }),
    { selector: ({ hour }) => hour, maxLength: 10 },
  )
  .map((records) =>
    records.map(({ hour, place, where, ...options }) =>
      pod(`p${hour}`, { hour, [place]: where, ...options }),
    ),
  );

const clusters = casesOf(
  fc.tuple(fc.uniqueArray(node, { selector: ({ name }) => name }), pods),
  80,
).map((cases) =>
  Object.assign(cases, { [fc.toStringMethod]: () => cases.map(describeCluster).join('\n') }),
);

function describeCluster([nodes, pods]: Cluster): string {
  const lines = [...nodes.map((each) => `node ${describeNode(each)}`), ...pods.map(describePod)];
  return lines.join('\n') || 'no nodes and no Pods';
}

/** Compares `planPods` with the reference solution on random nodes and Pods. */
export function testRandomPlans(): void {
  it('plans correctly for random nodes and Pods (rules 1 to 10)', async () => {
    await fc.assert(fc.property(clusters, checkPlans), { numRuns: 1 });
  });
}

function checkPlans(cases: readonly Cluster[]): void {
  const plans = callAll(cases.map((args) => ({ on: planPods, args })));
  for (const [i, [nodes, pods]] of cases.entries())
    comparePlan(nodes, pods, plans[i] as PodPlan, toPlanNames(referencePlanPods(nodes, pods)));
}
