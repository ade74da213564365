import type { Pod, Stored } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { type DaemonNode, type PodPlan, planPods } from '#exercise/controllers/daemonset';
import { oneOf } from '#lifelike';
import { planPods as planRightly } from '#reference/controllers/daemonset';
import { callAll } from '#suite';
import { describeNode, describePod } from '../describe.ts';
import { namesOf, pod } from '../objects.ts';

/** Nodes, and Pods of one DaemonSet, some of them on nodes that are gone. */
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

/** Each Pod has an hour of its own, so it is clear which one is the oldest. */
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
  .map((all) =>
    all.map(({ hour, place, where, ...facts }) =>
      pod(`p${hour}`, { hour, [place]: where, ...facts }),
    ),
  );

const clusters = casesOf(
  fc.tuple(fc.uniqueArray(node, { selector: ({ name }) => name }), pods),
  80,
).map((cases) => Object.assign(cases, { [fc.toStringMethod]: () => cases.map(tell).join('\n') }));

function tell([nodes, pods]: Cluster): string {
  const lines = [...nodes.map((each) => `node ${describeNode(each)}`), ...pods.map(describePod)];
  return lines.join('\n') || 'no nodes and no Pods';
}

/** The whole plan, for nodes and Pods of all kinds. */
export function planAnyNodes(): void {
  it('plans correctly for random nodes and Pods (rules 1 to 10)', () => {
    fc.assert(fc.property(clusters, checkPlans), { numRuns: 1 });
  });
}

function checkPlans(cases: readonly Cluster[]): void {
  const plans = callAll(cases.map((args) => ({ on: planPods, args })));
  for (const [i, [nodes, pods]] of cases.entries())
    expect(inOrder(plans[i] as PodPlan)).toEqual(inOrder(planRightly(nodes, pods)));
}

function inOrder({ missing, surplus }: PodPlan) {
  return { missing: [...missing].sort(), surplus: namesOf(surplus) };
}
