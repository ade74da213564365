import { expect, it } from 'vitest';
import { type DaemonNode, judgeNode } from '#exercise/controllers/daemonset';
import { callAll, copyBack } from '#suite';
import { node, unselectedNode } from '../objects.ts';

/**
 * Tests `judgeNode`, which decides whether a Pod should start on a node and whether one may keep
 * running there.
 */
export function testNodeEligibility(): void {
  const both = { shouldRun: true, shouldContinue: true };
  const neither = { shouldRun: false, shouldContinue: false };
  const onlyStay = { shouldRun: false, shouldContinue: true };
  const expectVerdicts = (nodes: readonly DaemonNode[], expected: readonly (typeof both)[]) => {
    const results = callAll(nodes.map((each) => ({ on: judgeNode, args: [each] })));
    for (const [i, { name, isChosen, taints }] of nodes.entries()) {
      const taintRule = expected[i] === onlyStay ? 2 : 3;
      const rule = isChosen && taints.length > 0 ? taintRule : 1;
      expect(results[i], `Rule ${rule}. Compared: the result of judgeNode for ${name}`).toEqual(
        expected[i],
      );
    }
  };

  it('runs a Pod on a chosen node with no taints, but not on an unchosen one (rule 1)', () => {
    expectVerdicts([node('n1'), unselectedNode('n2')], [both, neither]);
  });

  it('keeps new Pods off a NoSchedule node, but lets an existing one stay (rule 2)', () => {
    expectVerdicts([node('n1', 'NoSchedule')], [onlyStay]);
  });

  it('keeps new Pods off a NoExecute node, and removes an existing one (rule 3)', () => {
    expectVerdicts([node('n1', 'NoExecute')], [neither]);
  });

  it('ignores taints with other effects (rule 3)', () => {
    expectVerdicts([node('n1', 'PreferNoSchedule')], [both]);
  });

  it('finds the relevant taint among several, in any position (rules 2 and 3)', () => {
    const nodes = [
      node('n1', 'PreferNoSchedule', 'NoSchedule'),
      node('n2', 'NoSchedule', 'NoExecute'),
      node('n3', 'NoExecute', 'NoSchedule'),
    ];
    expectVerdicts(nodes, [onlyStay, neither, neither]);
  });

  it("looks only at a taint's effect, not its key (rules 2 and 3)", () => {
    const taints = [
      { key: 'node.kubernetes.io/network-unavailable', effect: 'NoSchedule' },
      { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
      {
        key: 'node.kubernetes.io/out-of-service',
        effect: 'NoExecute',
        timeAdded: '2025-01-01T05:00:00Z',
      },
    ];
    const nodes = taints.map((taint, i) => ({ ...node(`n${i + 1}`), taints: [taint] }));
    expectVerdicts(nodes, [onlyStay, onlyStay, neither]);
  });

  it('lets no Pod stay on an unchosen node, whatever its taints (rule 1)', () => {
    const nodes = [unselectedNode('n1', 'NoSchedule'), unselectedNode('n2', 'PreferNoSchedule')];
    expectVerdicts(nodes, [neither, neither]);
  });

  it("doesn't modify the node", () => {
    const input = node('n1', 'NoSchedule', 'NoExecute', 'PreferNoSchedule');
    expect(copyBack(judgeNode, input).args, 'Compared: the arguments after the call').toEqual([
      input,
    ]);
  });
}
