import type { Pod } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { filterNodeAffinity } from '#exercise/scheduler/node-affinity';
import { batch, callAll, copyBack } from '#suite';
import { matchingNodes } from '../model.ts';
import {
  allOf,
  anyOf,
  expression,
  node,
  nodeName,
  podPreferring,
  podRequiring,
  prefer,
  term,
  withReusedName,
} from '../objects.ts';
import { anyFlawedSelector, anyNodes } from '../random-selectors.ts';
import { expectResult } from '../selector-errors.ts';

const accepted = { code: 'Success', reasons: [] };
const rejected = {
  code: 'UnschedulableAndUnresolvable',
  reasons: ["node(s) didn't match Pod's node affinity/selector"],
};

const filter = (pod: Pod, labels: Record<string, string>) =>
  filterNodeAffinity(pod, node('node-1', labels));

/**
 * Tests `filterNodeAffinity`, which accepts a node only if it matches both the Pod's nodeSelector
 * and its required node affinity (rules 10 to 12 of the exercise's brief). `podRequiring` takes
 * those two in that order. `anyOf` builds a selector from alternative terms, and `allOf` from one
 * term's expressions.
 */
export function testFilter(): void {
  it('requires every nodeSelector label, with exactly that value', () => {
    const pod = podRequiring({ disk: 'ssd', zone: 'eu-1' });
    const labels = { disk: 'ssd', zone: 'eu-1', cores: '4' };
    expect(
      filter(pod, labels),
      "Rules 11 and 10: The Pod has no affinity, so it requires only the nodeSelector's two labels, and the node has both",
    ).toEqual(accepted);
    expect(
      filter(pod, { disk: 'ssd', zone: 'eu-2' }),
      'Rule 10: The disk matches, but the node has zone=eu-2 instead of zone=eu-1',
    ).toEqual(rejected);
    expect(
      filter(pod, { disk: 'ssd' }),
      'Rule 10: The disk matches, but the node has no zone label',
    ).toEqual(rejected);
    const longer = { disk: 'ssd', zone: 'eu-10' };
    expect(filter(pod, longer), 'Rule 10: The node has zone=eu-10 instead of zone=eu-1').toEqual(
      rejected,
    );
    const capitals = { disk: 'SSD', zone: 'eu-1' };
    expect(filter(pod, capitals), 'Rule 10: The node has disk=SSD instead of disk=ssd').toEqual(
      rejected,
    );
    const third = podRequiring({ disk: 'ssd', zone: 'eu-1', cores: '8' });
    expect(
      filter(third, labels),
      'Rule 10: Two labels match, but the node has cores=4 instead of cores=8',
    ).toEqual(rejected);
  });

  it('requires the label even if its nodeSelector value is empty', () => {
    const pod = podRequiring({ gpu: '' });
    expect(
      filter(pod, { gpu: '' }),
      'Rule 10: The gpu label is empty in both the nodeSelector and the node',
    ).toEqual(accepted);
    expect(
      filter(pod, { gpu: 'a100' }),
      'Rule 10: The nodeSelector requires an empty gpu label, but the node has gpu=a100',
    ).toEqual(rejected);
    expect(
      filter(pod, { disk: 'ssd' }),
      'Rule 10: The nodeSelector requires an empty gpu label, but the node has no gpu label',
    ).toEqual(rejected);
    expect(
      filterNodeAffinity(pod, {}),
      'Rule 10: The nodeSelector requires an empty gpu label, but the node has no labels',
    ).toEqual(rejected);
  });

  it('accepts every node if the Pod requires nothing, whatever it prefers', () => {
    const noAffinity = { spec: { containers: [], affinity: {} } };
    const noNodeAffinity = { spec: { containers: [], affinity: { nodeAffinity: {} } } };
    const preferring = podPreferring(prefer(100, term(expression('zone', 'In', 'eu-1'))));
    const pods = [{}, podRequiring(), podRequiring({}), noAffinity, noNodeAffinity, preferring];
    for (const result of callAll(pods.map((pod) => ({ on: filterNodeAffinity, args: [pod, {}] }))))
      expect(
        result,
        'Rule 11: The Pod has no nodeSelector labels and no required affinity',
      ).toEqual(accepted);
  });

  it('requires both the nodeSelector and the required affinity to match', () => {
    const pod = podRequiring({ disk: 'ssd' }, allOf(expression('zone', 'In', 'eu-1')));
    expect(filter(pod, { disk: 'ssd', zone: 'eu-1' }), 'Rule 11: The node matches both').toEqual(
      accepted,
    );
    expect(
      filter(pod, { disk: 'ssd', zone: 'us-1' }),
      'Rule 11: The node matches the nodeSelector, but not the required affinity',
    ).toEqual(rejected);
    expect(
      filter(pod, { disk: 'hdd', zone: 'eu-1' }),
      'Rules 10 and 11: The node matches the required affinity, but not the nodeSelector',
    ).toEqual(rejected);
  });

  it('applies the required affinity when the nodeSelector is missing or empty', () => {
    for (const nodeSelector of [undefined, {}]) {
      const pod = podRequiring(nodeSelector, allOf(expression('zone', 'In', 'eu-1')));
      expect(
        filter(pod, { zone: 'eu-1' }),
        'Rule 11: The Pod requires zone In (eu-1), and the node has zone=eu-1',
      ).toEqual(accepted);
      expect(
        filter(pod, { zone: 'us-1' }),
        'Rule 11: The Pod requires zone In (eu-1), but the node has zone=us-1',
      ).toEqual(rejected);
    }
  });

  it('never rejects a node because of a malformed preference', () => {
    const pod = podPreferring(prefer(10, term(expression('cores', 'Gt', 'many'))));
    expectResult(
      () => filter(pod, { cores: '8' }),
      'Rule 11: The Pod requires nothing, and only prefers cores Gt (many)',
    ).toEqual(accepted);
  });

  it('rejects every node if the required affinity has no terms', () => {
    const pod = podRequiring(undefined, anyOf());
    expect(
      filter(pod, { disk: 'ssd' }),
      'Rules 11 and 6: The required affinity is present, but its nodeSelectorTerms is empty',
    ).toEqual(rejected);
  });

  it('rejects the node if the required selector is malformed, unless another term matches', () => {
    const [bad, good] = [expression('zone', 'NotIn', '-1'), expression('disk', 'In', 'ssd')];
    const pod = podRequiring(undefined, anyOf(term(bad), term(good)));
    expectResult(
      () => filter(pod, { disk: 'hdd' }),
      "Rule 12: The term zone NotIn (-1) is malformed, because -1 isn't a valid label value. The other term, disk In (ssd), doesn't match disk=hdd, so matchNodeSelector throws",
    ).toEqual(rejected);
    expectResult(
      () => filter(pod, { disk: 'ssd' }),
      "Rules 9 and 12: The term zone NotIn (-1) is malformed, because -1 isn't a valid label value. The other term, disk In (ssd), matches",
    ).toEqual(accepted);
  });

  it('accepts only the named node for a DaemonSet Pod', () => {
    const linux = { 'kubernetes.io/os': 'linux' };
    const windows = { 'kubernetes.io/os': 'windows' };
    const pod = podRequiring(linux, anyOf({ matchFields: [nodeName('In', 'b')] }));
    expect(
      filterNodeAffinity(pod, node('a', linux)),
      "Rules 11 and 7: The Pod's matchFields requires node b, and this is node a",
    ).toEqual(rejected);
    expect(
      filterNodeAffinity(pod, node('b', linux)),
      "Rules 11 and 7: The node has the required name and the nodeSelector's label",
    ).toEqual(accepted);
    expect(
      filterNodeAffinity(pod, node('b', windows)),
      'Rule 10: The node has the required name, but the nodeSelector asks for linux',
    ).toEqual(rejected);
  });

  it('checks the labels even if the Pod already names its node', () => {
    const pod = { spec: { ...podRequiring({ disk: 'ssd' }).spec!, nodeName: 'node-1' } };
    expect(
      filter(pod, { disk: 'hdd' }),
      "Rule 10: The Pod's spec.nodeName names this node, but the node has disk=hdd instead of disk=ssd",
    ).toEqual(rejected);
  });

  it('uses the new requirements of a Pod recreated with the same name', () => {
    const testNode = node('a', { disk: 'ssd' });
    const [ssd, hdd] = ['ssd', 'hdd'].map((disk) => withReusedName(podRequiring({ disk })));
    expect(
      filterNodeAffinity(ssd!, testNode),
      'Rule 10: The nodeSelector and the node both have disk=ssd',
    ).toEqual(accepted);
    expect(
      filterNodeAffinity(hdd!, testNode),
      'Rule 10: The new web-0 requires disk=hdd, but the node has disk=ssd',
    ).toEqual(rejected);
    const [requiringSsd, avoidingSsd] = ['In', 'NotIn'].map((operator) =>
      withReusedName(podRequiring(undefined, allOf(expression('disk', operator, 'ssd')))),
    );
    expect(
      filterNodeAffinity(requiringSsd!, testNode),
      'Rule 11: The new web-0 requires disk In (ssd), and the node has disk=ssd',
    ).toEqual(accepted);
    expect(
      filterNodeAffinity(avoidingSsd!, testNode),
      'Rule 11: The new web-0 requires disk NotIn (ssd), but the node has disk=ssd',
    ).toEqual(rejected);
  });

  it("doesn't modify the Pod or the node", () => {
    const pod = podRequiring(
      { disk: 'ssd' },
      anyOf({}, term(expression('zone', 'In', 'eu-2', 'eu-1'))),
    );
    const input = [pod, node('a', { disk: 'ssd', zone: 'eu-1' })] as const;
    expect(
      copyBack(filterNodeAffinity, ...input).args,
      'Compared: the arguments before and after the call',
    ).toEqual(structuredClone(input));
  });

  it('accepts the right nodes for random Pods', async () => {
    const anyNodeSelector = fc.constantFrom<Record<string, string>>(
      {},
      {},
      { zone: 'a' },
      { zone2: '' },
    );
    const anyCase = fc.tuple(anyNodes, anyNodeSelector, anyFlawedSelector);
    const property = fc.property(casesOf(anyCase, 40), (cases) => {
      const calls = cases.flatMap(([allNodes, labels, flawed]) => {
        const chosen = matchingNodes(allNodes, anyOf(...flawed.goodTerms));
        return allNodes.map((testNode) => ({
          testNode,
          labels,
          flawed,
          isChosen: chosen.includes(testNode),
        }));
      });
      const outcomes = batch(
        filterNodeAffinity,
        calls.map(
          ({ testNode, labels, flawed }) =>
            [podRequiring(labels, flawed.selector), testNode] as const,
        ),
      );
      for (const [i, { testNode, labels, isChosen }] of calls.entries()) {
        const nodeLabels = new Map(Object.entries(testNode.metadata?.labels ?? {}));
        const fits =
          isChosen && Object.entries(labels).every(([key, value]) => nodeLabels.get(key) === value);
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        expect(
          outcome.value,
          `Compared: the result for the node ${testNode.metadata!.name}`,
        ).toEqual(fits ? accepted : rejected);
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
