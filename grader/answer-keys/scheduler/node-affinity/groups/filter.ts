import type { Pod } from 'course/kit';
import fc from 'fast-check';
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
    expect(filter(pod, labels), 'rule 10: both labels').toEqual(accepted);
    expect(filter(pod, { disk: 'ssd', zone: 'eu-2' }), 'rule 10: a different zone').toEqual(
      rejected,
    );
    expect(filter(pod, { disk: 'ssd' }), 'rule 10: no zone label').toEqual(rejected);
    const longer = { disk: 'ssd', zone: 'eu-10' };
    expect(filter(pod, longer), 'rule 10: eu-10 is not eu-1').toEqual(rejected);
    const capitals = { disk: 'SSD', zone: 'eu-1' };
    expect(filter(pod, capitals), 'rule 10: SSD is not ssd').toEqual(rejected);
    const third = podRequiring({ disk: 'ssd', zone: 'eu-1', cores: '8' });
    expect(filter(third, labels), 'rule 10: the third label differs').toEqual(rejected);
  });

  it('requires the label even if its nodeSelector value is empty', () => {
    const pod = podRequiring({ gpu: '' });
    expect(filter(pod, { gpu: '' }), 'rule 10: an empty label').toEqual(accepted);
    expect(filter(pod, { gpu: 'a100' }), 'rule 10: a different value').toEqual(rejected);
    expect(filter(pod, { disk: 'ssd' }), 'rule 10: no gpu label').toEqual(rejected);
    expect(filterNodeAffinity(pod, {}), 'rule 10: a node with no labels').toEqual(rejected);
  });

  it('accepts every node if the Pod requires nothing, whatever it prefers', () => {
    const noAffinity = { spec: { containers: [], affinity: {} } };
    const noNodeAffinity = { spec: { containers: [], affinity: { nodeAffinity: {} } } };
    const preferring = podPreferring(prefer(100, term(expression('zone', 'In', 'eu-1'))));
    const pods = [{}, podRequiring(), podRequiring({}), noAffinity, noNodeAffinity, preferring];
    for (const result of callAll(pods.map((pod) => ({ on: filterNodeAffinity, args: [pod, {}] }))))
      expect(result, 'rule 11: nothing is required').toEqual(accepted);
  });

  it('requires both the nodeSelector and the required affinity to match', () => {
    const pod = podRequiring({ disk: 'ssd' }, allOf(expression('zone', 'In', 'eu-1')));
    expect(filter(pod, { disk: 'ssd', zone: 'eu-1' }), 'rule 11: both match').toEqual(accepted);
    const expectWithLabels = (labels: Record<string, string>) =>
      expect(filter(pod, labels), 'rule 11: one');
    expectWithLabels({ disk: 'ssd', zone: 'us-1' }).toEqual(rejected);
    expectWithLabels({ disk: 'hdd', zone: 'eu-1' }).toEqual(rejected);
  });

  it('applies the required affinity when the nodeSelector is missing or empty', () => {
    for (const nodeSelector of [undefined, {}]) {
      const pod = podRequiring(nodeSelector, allOf(expression('zone', 'In', 'eu-1')));
      expect(filter(pod, { zone: 'eu-1' }), 'rule 11: it matches').toEqual(accepted);
      expect(filter(pod, { zone: 'us-1' }), "rule 11: it doesn't match").toEqual(rejected);
    }
  });

  it('never rejects a node because of a malformed preference', () => {
    const pod = podPreferring(prefer(10, term(expression('cores', 'Gt', 'many'))));
    expect(filter(pod, { cores: '8' }), 'rule 11: preferences never reject a node').toEqual(
      accepted,
    );
  });

  it('rejects every node if the required affinity has no terms', () => {
    const pod = podRequiring(undefined, anyOf());
    expect(filter(pod, { disk: 'ssd' }), 'rules 6 and 11: no terms').toEqual(rejected);
  });

  it('rejects the node if the required selector is malformed, unless another term matches', () => {
    const [bad, good] = [expression('zone', 'NotIn', '-1'), expression('disk', 'In', 'ssd')];
    const pod = podRequiring(undefined, anyOf(term(bad), term(good)));
    expect(filter(pod, { disk: 'hdd' }), 'rule 12: no error').toEqual(rejected);
    expect(filter(pod, { disk: 'ssd' }), 'rule 9: the other term matches').toEqual(accepted);
  });

  it('accepts only the named node for a DaemonSet Pod', () => {
    const linux = { 'kubernetes.io/os': 'linux' };
    const windows = { 'kubernetes.io/os': 'windows' };
    const pod = podRequiring(linux, anyOf({ matchFields: [nodeName('In', 'b')] }));
    expect(filterNodeAffinity(pod, node('a', linux)), 'node a').toEqual(rejected);
    expect(filterNodeAffinity(pod, node('b', linux)), 'node b').toEqual(accepted);
    expect(filterNodeAffinity(pod, node('b', windows)), 'b with Windows').toEqual(rejected);
  });

  it('checks the labels even if the Pod already names its node', () => {
    const pod = { spec: { ...podRequiring({ disk: 'ssd' }).spec!, nodeName: 'node-1' } };
    expect(filter(pod, { disk: 'hdd' }), "rule 10: spec.nodeName doesn't help").toEqual(rejected);
  });

  it('uses the new requirements of a Pod recreated with the same name', () => {
    const testNode = node('a', { disk: 'ssd' });
    const [ssd, hdd] = ['ssd', 'hdd'].map((disk) => withReusedName(podRequiring({ disk })));
    expect(filterNodeAffinity(ssd!, testNode), 'rule 10: the Pod wants ssd').toEqual(accepted);
    expect(filterNodeAffinity(hdd!, testNode), 'rule 10: now it wants hdd').toEqual(rejected);
    const [requiringSsd, avoidingSsd] = ['In', 'NotIn'].map((operator) =>
      withReusedName(podRequiring(undefined, allOf(expression('disk', operator, 'ssd')))),
    );
    expect(filterNodeAffinity(requiringSsd!, testNode), 'rule 11: it requires ssd').toEqual(
      accepted,
    );
    expect(filterNodeAffinity(avoidingSsd!, testNode), 'rule 11: now it rules out ssd').toEqual(
      rejected,
    );
  });

  it("doesn't modify the Pod or the node", () => {
    const pod = podRequiring(
      { disk: 'ssd' },
      anyOf({}, term(expression('zone', 'In', 'eu-2', 'eu-1'))),
    );
    const input = [pod, node('a', { disk: 'ssd', zone: 'eu-1' })] as const;
    expect(copyBack(filterNodeAffinity, ...input).args).toEqual(structuredClone(input));
  });

  it('accepts the right nodes for random Pods', () => {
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
      for (const [i, { testNode, labels, flawed, isChosen }] of calls.entries()) {
        const nodeLabels = new Map(Object.entries(testNode.metadata?.labels ?? {}));
        const fits =
          isChosen && Object.entries(labels).every(([key, value]) => nodeLabels.get(key) === value);
        const message = JSON.stringify({
          nodeSelector: labels,
          required: flawed.selector,
          node: testNode,
        });
        expect(outcomes[i], message).toEqual({ value: fits ? accepted : rejected });
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}
