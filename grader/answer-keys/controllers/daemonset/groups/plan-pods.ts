import { deepEqual, type Pod, type Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { type DaemonNode, type PodPlan, planPods } from '#exercise/controllers/daemonset';
import { batch, copyBack } from '#suite';
import { comparePlan, type PlanNames, toPlanNames } from '../compare-results.ts';
import { callPlanPods } from '../logged-calls.ts';
import { node, pod, podsOn, unselectedNode } from '../objects.ts';

/**
 * Tests `planPods`, which finds the nodes that need a DaemonSet Pod and the surplus Pods to delete.
 * `node()` takes a name and the effects of untolerated taints. In `pod()`, `on` is the Pod's node,
 * and `waitsFor` is an unscheduled Pod's target node. Rule numbers refer to the exercise's
 * brief.md.
 */
export function testPlanPods(): void {
  const expectPlan = (
    nodes: readonly DaemonNode[],
    pods: readonly Stored<Pod>[],
    expected: PlanNames,
  ) => comparePlan(nodes, pods, callPlanPods(nodes, pods), expected);

  /** Checks a case with a node named `constructor`, and blames the name if another one works. */
  function expectPlanForConstructor(
    rule: number,
    createCase: (nodeName: string) => Parameters<typeof expectPlan>,
  ): void {
    try {
      expectPlan(...createCase('constructor'));
    } catch (failure) {
      const [nodes, pods, expected] = createCase('n0');
      const outcome = batch(planPods, [[nodes, pods]])[0]!;
      if ('error' in outcome || !deepEqual(toPlanNames(outcome.value as PodPlan), expected))
        throw failure;
      const message = `Rule ${rule}: Your code fails when a node is named \`constructor\`, but works if it's named \`n0\`. A plain object inherits a \`constructor\` property, so even \`{}['constructor']\` isn't undefined. To look things up by node name, use a Map.`;
      // Unlike expect.fail, this reports no received value.
      throw Object.assign(new Error(message), { name: 'AssertionError' });
    }
  }

  it('lists every node that is missing a Pod (rule 8)', () => {
    const nodes = [node('n1'), node('n2'), node('n3')];
    expectPlan(nodes, podsOn('n2', 'a'), { missing: ['n1', 'n3'], surplus: [] });
    expectPlan(nodes, [], { missing: ['n1', 'n2', 'n3'], surplus: [] });
  });

  it("skips nodes that shouldn't run a Pod (rule 8)", () => {
    const nodes = [
      unselectedNode('n1'),
      node('n2', 'NoSchedule'),
      node('n3', 'NoExecute'),
      node('n4'),
    ];
    expectPlan(nodes, [], { missing: ['n4'], surplus: [] });
  });

  it('counts an unscheduled Pod toward its target node (rule 8)', () => {
    const waiting = pod('a', { waitsFor: 'n1', phase: 'Pending' });
    expectPlan([node('n1'), node('n2')], [waiting], { missing: ['n2'], surplus: [] });
  });

  it('waits until the old Pod is gone before replacing it (rule 8)', () => {
    const terminating = pod('a', { on: 'n1', isLeaving: true });
    expectPlan([node('n1')], [terminating], { missing: [], surplus: [] });
    const failed = pod('b', { on: 'n1', phase: 'Failed' });
    expectPlan([node('n1')], [failed], { missing: [], surplus: ['b'] });
  });

  it("keeps a Pod on a node where a new one wouldn't start (rule 9)", () => {
    const nodes = [node('n1', 'NoSchedule')];
    expectPlan(nodes, podsOn('n1', 'a'), { missing: [], surplus: [] });
    expectPlan(nodes, podsOn('n1', 'a', 'b'), { missing: [], surplus: ['b'] });
  });

  it('collects the surplus Pods from every node (rule 9)', () => {
    const pods = [
      ...podsOn('n1', 'a', 'b'),
      ...podsOn('n2', 'c'),
      ...podsOn('n3', 'd', 'e'),
      ...podsOn('n4', 'f', 'g'),
    ];
    const nodes = [node('n1'), node('n2'), unselectedNode('n3'), node('n4', 'NoExecute')];
    expectPlan(nodes, pods, { missing: [], surplus: ['b', 'd', 'e', 'f', 'g'] });
  });

  it('returns the Pods of a deleted node as surplus (rule 10)', () => {
    const pods = [
      ...podsOn('n1', 'a'),
      ...podsOn('n9', 'b', 'c'),
      pod('d', { waitsFor: 'n8', phase: 'Pending' }),
      pod('e', { on: 'n9', isLeaving: true }),
    ];
    expectPlan([node('n1')], pods, { missing: [], surplus: ['b', 'c', 'd'] });
    expectPlan([], podsOn('n1', 'a'), { missing: [], surplus: ['a'] });
  });

  it('treats unscheduled, finished and terminating Pods the same on every node (rules 8 to 10)', () => {
    const pods = [
      pod('waiting', { waitsFor: 'n1', hour: 1, phase: 'Pending' }),
      pod('placed', { on: 'n1' }),
      pod('done', { on: 'n1', phase: 'Succeeded' }),
      pod('leaving', { on: 'n1', isLeaving: true }),
    ];
    for (const nodes of [[node('n1')], [node('n1', 'NoSchedule')]])
      expectPlan(nodes, pods, { missing: [], surplus: ['done', 'waiting'] });
    for (const nodes of [[unselectedNode('n1')], [node('n1', 'PreferNoSchedule', 'NoExecute')], []])
      expectPlan(nodes, pods, { missing: [], surplus: ['done', 'placed', 'waiting'] });
    expectPlan([node('n1')], pods.slice(2, 3), { missing: [], surplus: ['done'] });
    expectPlan([node('n1', 'PreferNoSchedule')], [], { missing: ['n1'], surplus: [] });
  });

  it('accepts any node name (rules 8 to 10)', () => {
    expectPlanForConstructor(8, (name) => [
      [node(name), node('n1'), node('n10')],
      podsOn('n10', 'a'),
      { missing: [name, 'n1'], surplus: [] },
    ]);
    expectPlanForConstructor(10, (name) => [
      [node('n1')],
      podsOn(name, 'a'),
      { missing: ['n1'], surplus: ['a'] },
    ]);
  });

  it('handles twelve nodes just like two (rules 8 and 9)', () => {
    const names = Array.from({ length: 12 }, (_, i) => `n${i + 1}`);
    const pods = names.slice(6).flatMap((name) => podsOn(name, `a-${name}`, `b-${name}`));
    expectPlan(
      names.map((name) => node(name)),
      pods,
      {
        missing: names.slice(0, 6),
        surplus: names
          .slice(6)
          .map((name) => `b-${name}`)
          .sort(),
      },
    );
  });

  it("doesn't modify the input arrays", () => {
    const [nodes, pods] = [[node('n2'), node('n1')], podsOn('n1', 'b', 'a')];
    expect(copyBack(planPods, nodes, pods).args, 'Compared: the arguments after the call').toEqual([
      nodes,
      pods,
    ]);
  });
}
