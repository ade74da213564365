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
  it('nodeSelector needs every one of its labels with exactly that value', () => {
    const pod = podOn({ disk: 'ssd', zone: 'eu-1' });
    const labels = { disk: 'ssd', zone: 'eu-1', cores: '4' };
    expect(filter(pod, labels), 'rule 10: both labels').toEqual(accepted);
    expect(filter(pod, { disk: 'ssd', zone: 'eu-2' }), 'rule 10: another zone').toEqual(refused);
    expect(filter(pod, { disk: 'ssd' }), 'rule 10: no label zone').toEqual(refused);
    const longer = { disk: 'ssd', zone: 'eu-10' };
    expect(filter(pod, longer), 'rule 10: eu-10 is not eu-1').toEqual(refused);
    const capitals = { disk: 'SSD', zone: 'eu-1' };
    expect(filter(pod, capitals), 'rule 10: SSD is not ssd').toEqual(refused);
    const third = podOn({ disk: 'ssd', zone: 'eu-1', cores: '8' });
    expect(filter(third, labels), 'rule 10: the third label differs').toEqual(refused);
  });

  it('an empty value in nodeSelector still needs the label', () => {
    const pod = podOn({ gpu: '' });
    expect(filter(pod, { gpu: '' }), 'rule 10: an empty label').toEqual(accepted);
    expect(filter(pod, { gpu: 'a100' }), 'rule 10: another value').toEqual(refused);
    expect(filter(pod, { disk: 'ssd' }), 'rule 10: no label gpu').toEqual(refused);
    expect(filterNodeAffinity(pod, {}), 'rule 10: a node without labels').toEqual(refused);
  });

  it('a Pod that requires nothing fits every node, whatever it prefers', () => {
    const noAffinity = { spec: { containers: [], affinity: {} } };
    const noNodeAffinity = { spec: { containers: [], affinity: { nodeAffinity: {} } } };
    const preferring = podPreferring(prefer(100, term(expression('zone', 'In', 'eu-1'))));
    const pods = [{}, podOn(), podOn({}), noAffinity, noNodeAffinity, preferring];
    for (const answer of callAll(pods.map((pod) => ({ on: filterNodeAffinity, args: [pod, {}] }))))
      expect(answer, 'rule 11: nothing is required').toEqual(accepted);
  });

  it('nodeSelector and required affinity must both hold', () => {
    const pod = podOn({ disk: 'ssd' }, allOf(expression('zone', 'In', 'eu-1')));
    expect(filter(pod, { disk: 'ssd', zone: 'eu-1' }), 'rule 11: both hold').toEqual(accepted);
    const only = (labels: Record<string, string>) => expect(filter(pod, labels), 'rule 11: one');
    only({ disk: 'ssd', zone: 'us-1' }).toEqual(refused);
    only({ disk: 'hdd', zone: 'eu-1' }).toEqual(refused);
  });

  it('the required affinity counts without a nodeSelector, and with an empty one', () => {
    for (const nodeSelector of [undefined, {}]) {
      const pod = podOn(nodeSelector, allOf(expression('zone', 'In', 'eu-1')));
      expect(filter(pod, { zone: 'eu-1' }), 'rule 11: it holds').toEqual(accepted);
      expect(filter(pod, { zone: 'us-1' }), 'rule 11: it does not hold').toEqual(refused);
    }
  });

  it('a malformed preference refuses no node', () => {
    const pod = podPreferring(prefer(10, term(expression('cores', 'Gt', 'many'))));
    expect(filter(pod, { cores: '8' }), 'rule 11: preferences never refuse').toEqual(accepted);
  });

  it('a required affinity without terms refuses every node', () => {
    const pod = podOn(undefined, anyOf());
    expect(filter(pod, { disk: 'ssd' }), 'rules 6 and 11: no terms').toEqual(refused);
  });

  it('a malformed required selector refuses the node, unless another term matches', () => {
    const [bad, good] = [expression('zone', 'NotIn', '-1'), expression('disk', 'In', 'ssd')];
    const pod = podOn(undefined, anyOf(term(bad), term(good)));
    expect(filter(pod, { disk: 'hdd' }), 'rule 12: no error').toEqual(refused);
    expect(filter(pod, { disk: 'ssd' }), 'rule 9: the other term matches').toEqual(accepted);
  });

  it('a Pod of a DaemonSet, bound to its node by name, fits that node and no other', () => {
    const linux = { 'kubernetes.io/os': 'linux' };
    const windows = { 'kubernetes.io/os': 'windows' };
    const pod = podOn(linux, anyOf({ matchFields: [nodeName('In', 'b')] }));
    expect(filterNodeAffinity(pod, node('a', linux)), 'node a').toEqual(refused);
    expect(filterNodeAffinity(pod, node('b', linux)), 'node b').toEqual(accepted);
    expect(filterNodeAffinity(pod, node('b', windows)), 'b with Windows').toEqual(refused);
  });

  it('a Pod that already names its node needs the labels, too', () => {
    const pod = { spec: { ...podOn({ disk: 'ssd' }).spec!, nodeName: 'node-1' } };
    expect(filter(pod, { disk: 'hdd' }), 'rule 10: spec.nodeName does not help').toEqual(refused);
  });

  it('a Pod that was made again under its name can want other nodes', () => {
    const on = node('a', { disk: 'ssd' });
    const [ssd, hdd] = ['ssd', 'hdd'].map((disk) => named(podOn({ disk })));
    expect(filterNodeAffinity(ssd!, on), 'rule 10: the Pod wants ssd').toEqual(accepted);
    expect(filterNodeAffinity(hdd!, on), 'rule 10: now it wants hdd').toEqual(refused);
    const [near, far] = ['In', 'NotIn'].map((operator) =>
      named(podOn(undefined, allOf(expression('disk', operator, 'ssd')))),
    );
    expect(filterNodeAffinity(near!, on), 'rule 11: it requires ssd').toEqual(accepted);
    expect(filterNodeAffinity(far!, on), 'rule 11: now not ssd').toEqual(refused);
  });

  it('the filter does not change the Pod or the node', () => {
    const pod = podOn({ disk: 'ssd' }, anyOf({}, term(expression('zone', 'In', 'eu-2', 'eu-1'))));
    const given = [pod, node('a', { disk: 'ssd', zone: 'eu-1' })] as const;
    expect(copyBack(filterNodeAffinity, ...given).args).toEqual(structuredClone(given));
  });

  it('random Pods fit the right nodes', () => {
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
