import type { Pod } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { filterNodeAffinity } from '#exercise/scheduler/node-affinity';
import { batch, callAll, copyBack } from '#suite';
import { selected } from '../model.ts';
import {
  allOf,
  anyOf,
  expression,
  named,
  node,
  nodeName,
  podOn,
  podPreferring,
  prefer,
  term,
} from '../objects.ts';
import { flawedSelector, nodes } from '../random-selectors.ts';

const accepted = { code: 'Success', reasons: [] };
const refused = {
  code: 'UnschedulableAndUnresolvable',
  reasons: ["node(s) didn't match Pod's node affinity/selector"],
};

const filter = (pod: Pod, labels: Record<string, string>) =>
  filterNodeAffinity(pod, node('node-1', labels));

/** Rules 10 to 12. */
export function filterNodes(): void {
  it('requires every nodeSelector label, with exactly that value', () => {
    const pod = podOn({ disk: 'ssd', zone: 'eu-1' });
    const labels = { disk: 'ssd', zone: 'eu-1', cores: '4' };
    expect(filter(pod, labels), 'rule 10: both labels').toEqual(accepted);
    expect(filter(pod, { disk: 'ssd', zone: 'eu-2' }), 'rule 10: a different zone').toEqual(
      refused,
    );
    expect(filter(pod, { disk: 'ssd' }), 'rule 10: no zone label').toEqual(refused);
    const longer = { disk: 'ssd', zone: 'eu-10' };
    expect(filter(pod, longer), 'rule 10: eu-10 is not eu-1').toEqual(refused);
    const capitals = { disk: 'SSD', zone: 'eu-1' };
    expect(filter(pod, capitals), 'rule 10: SSD is not ssd').toEqual(refused);
    const third = podOn({ disk: 'ssd', zone: 'eu-1', cores: '8' });
    expect(filter(third, labels), 'rule 10: the third label differs').toEqual(refused);
  });

  it('requires the label even if its nodeSelector value is empty', () => {
    const pod = podOn({ gpu: '' });
    expect(filter(pod, { gpu: '' }), 'rule 10: an empty label').toEqual(accepted);
    expect(filter(pod, { gpu: 'a100' }), 'rule 10: a different value').toEqual(refused);
    expect(filter(pod, { disk: 'ssd' }), 'rule 10: no gpu label').toEqual(refused);
    expect(filterNodeAffinity(pod, {}), 'rule 10: a node with no labels').toEqual(refused);
  });

  it('accepts every node if the Pod requires nothing, whatever it prefers', () => {
    const noAffinity = { spec: { containers: [], affinity: {} } };
    const noNodeAffinity = { spec: { containers: [], affinity: { nodeAffinity: {} } } };
    const preferring = podPreferring(prefer(100, term(expression('zone', 'In', 'eu-1'))));
    const pods = [{}, podOn(), podOn({}), noAffinity, noNodeAffinity, preferring];
    for (const answer of callAll(pods.map((pod) => ({ on: filterNodeAffinity, args: [pod, {}] }))))
      expect(answer, 'rule 11: nothing is required').toEqual(accepted);
  });

  it('requires both the nodeSelector and the required affinity to match', () => {
    const pod = podOn({ disk: 'ssd' }, allOf(expression('zone', 'In', 'eu-1')));
    expect(filter(pod, { disk: 'ssd', zone: 'eu-1' }), 'rule 11: both match').toEqual(accepted);
    const only = (labels: Record<string, string>) => expect(filter(pod, labels), 'rule 11: one');
    only({ disk: 'ssd', zone: 'us-1' }).toEqual(refused);
    only({ disk: 'hdd', zone: 'eu-1' }).toEqual(refused);
  });

  it('applies the required affinity when the nodeSelector is missing or empty', () => {
    for (const nodeSelector of [undefined, {}]) {
      const pod = podOn(nodeSelector, allOf(expression('zone', 'In', 'eu-1')));
      expect(filter(pod, { zone: 'eu-1' }), 'rule 11: it matches').toEqual(accepted);
      expect(filter(pod, { zone: 'us-1' }), "rule 11: it doesn't match").toEqual(refused);
    }
  });

  it('never rejects a node because of a malformed preference', () => {
    const pod = podPreferring(prefer(10, term(expression('cores', 'Gt', 'many'))));
    expect(filter(pod, { cores: '8' }), 'rule 11: preferences never reject a node').toEqual(
      accepted,
    );
  });

  it('rejects every node if the required affinity has no terms', () => {
    const pod = podOn(undefined, anyOf());
    expect(filter(pod, { disk: 'ssd' }), 'rules 6 and 11: no terms').toEqual(refused);
  });

  it('rejects the node if the required selector is malformed, unless another term matches', () => {
    const [bad, good] = [expression('zone', 'NotIn', '-1'), expression('disk', 'In', 'ssd')];
    const pod = podOn(undefined, anyOf(term(bad), term(good)));
    expect(filter(pod, { disk: 'hdd' }), 'rule 12: no error').toEqual(refused);
    expect(filter(pod, { disk: 'ssd' }), 'rule 9: the other term matches').toEqual(accepted);
  });

  it('accepts only the named node for a DaemonSet Pod', () => {
    const linux = { 'kubernetes.io/os': 'linux' };
    const windows = { 'kubernetes.io/os': 'windows' };
    const pod = podOn(linux, anyOf({ matchFields: [nodeName('In', 'b')] }));
    expect(filterNodeAffinity(pod, node('a', linux)), 'node a').toEqual(refused);
    expect(filterNodeAffinity(pod, node('b', linux)), 'node b').toEqual(accepted);
    expect(filterNodeAffinity(pod, node('b', windows)), 'b with Windows').toEqual(refused);
  });

  it('checks the labels even if the Pod already names its node', () => {
    const pod = { spec: { ...podOn({ disk: 'ssd' }).spec!, nodeName: 'node-1' } };
    expect(filter(pod, { disk: 'hdd' }), "rule 10: spec.nodeName doesn't help").toEqual(refused);
  });

  it('uses the new requirements of a Pod recreated with the same name', () => {
    const on = node('a', { disk: 'ssd' });
    const [ssd, hdd] = ['ssd', 'hdd'].map((disk) => named(podOn({ disk })));
    expect(filterNodeAffinity(ssd!, on), 'rule 10: the Pod wants ssd').toEqual(accepted);
    expect(filterNodeAffinity(hdd!, on), 'rule 10: now it wants hdd').toEqual(refused);
    const [near, far] = ['In', 'NotIn'].map((operator) =>
      named(podOn(undefined, allOf(expression('disk', operator, 'ssd')))),
    );
    expect(filterNodeAffinity(near!, on), 'rule 11: it requires ssd').toEqual(accepted);
    expect(filterNodeAffinity(far!, on), 'rule 11: now it rules out ssd').toEqual(refused);
  });

  it("doesn't modify the Pod or the node", () => {
    const pod = podOn({ disk: 'ssd' }, anyOf({}, term(expression('zone', 'In', 'eu-2', 'eu-1'))));
    const given = [pod, node('a', { disk: 'ssd', zone: 'eu-1' })] as const;
    expect(copyBack(filterNodeAffinity, ...given).args).toEqual(structuredClone(given));
  });

  it('accepts the right nodes for random Pods', () => {
    const wanted = fc.constantFrom<Record<string, string>>({}, {}, { zone: 'a' }, { zone2: '' });
    const one = fc.tuple(nodes, wanted, flawedSelector);
    const property = fc.property(casesOf(one, 40), (cases) => {
      const calls = cases.flatMap(([all, labels, flawed]) => {
        const chosen = selected(all, anyOf(...flawed.goodTerms));
        return all.map((on) => ({ on, labels, flawed, isChosen: chosen.includes(on) }));
      });
      const answers = batch(
        filterNodeAffinity,
        calls.map(({ on, labels, flawed }) => [podOn(labels, flawed.selector), on] as const),
      );
      for (const [i, { on, labels, flawed, isChosen }] of calls.entries()) {
        const has = new Map(Object.entries(on.metadata?.labels ?? {}));
        const fits =
          isChosen && Object.entries(labels).every(([key, each]) => has.get(key) === each);
        const about = JSON.stringify({ nodeSelector: labels, required: flawed.selector, node: on });
        expect(answers[i], about).toEqual({ value: fits ? accepted : refused });
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}
