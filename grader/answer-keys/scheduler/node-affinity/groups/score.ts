import type { Node } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { scoreNodeAffinity } from '#exercise/scheduler/node-affinity';
import { batch, copyBack } from '#suite';
import { expectedScores } from '../model.ts';
import {
  allOf,
  expression,
  node,
  nodeName,
  podPreferring,
  podRequiring,
  prefer,
  term,
  withReusedName,
} from '../objects.ts';
import { anyNodes, anyPreferences } from '../random-selectors.ts';
import { captureOutcome, invalidSelectorOutcome } from '../selector-errors.ts';

const inZone = (zone: string) => term(expression('zone', 'In', zone));
const eu1 = node('eu-1', { zone: 'eu-1' });
const eu2 = node('eu-2', { zone: 'eu-2' });
const us1 = node('us-1', { zone: 'us-1' });

/**
 * Tests `scoreNodeAffinity` (rules 13 to 15 of the exercise's brief). It sums the weights of the
 * preferences that each node matches, then scales the sums so that the highest is 100.
 * `prefer(weight, term)` builds one preference.
 */
export function testScore(): void {
  it('scores the best node 100 and the rest in proportion, keeping their order', () => {
    const manyCores = prefer(30, term(expression('cores', 'Gt', '4')));
    const outside = prefer(20, term(expression('zone', 'NotIn', 'eu-1')));
    const pod = podPreferring(manyCores, prefer(50, inZone('eu-1')), outside);
    const a = node('a', { disk: 'ssd', zone: 'eu-1', cores: '8' });
    const b = node('b', { disk: 'ssd', zone: 'eu-2', cores: '2' });
    expect(scoreNodeAffinity(pod, [a, b]), 'rule 14: sums of 80 and 20').toEqual([100, 25]);
    expect(scoreNodeAffinity(pod, [b, a]), 'rule 14: the order of the nodes').toEqual([25, 100]);
  });

  it('scores every node 0 if the Pod has no preferences or none match', () => {
    const requiring = podRequiring({ zone: 'eu-1' }, allOf(expression('zone', 'In', 'eu-1')));
    const noNodeAffinity = { spec: { containers: [], affinity: {} } };
    const elsewhere = podPreferring(prefer(50, inZone('ap-1')));
    for (const pod of [{}, podRequiring(), noNodeAffinity, podPreferring(), requiring, elsewhere])
      expect(scoreNodeAffinity(pod, [eu1, us1]), 'rule 14: all sums are 0').toEqual([0, 0]);
  });

  it("ignores the Pod's requirements, even on a node that the filter would reject", () => {
    const pod = podRequiring({ zone: 'eu-1' });
    pod.spec!.affinity = podPreferring(prefer(10, inZone('us-1'))).spec!.affinity;
    expect(scoreNodeAffinity(pod, [eu1, us1]), 'rule 13: only preferences count').toEqual([0, 100]);
  });

  it('scales the scores to the best of the nodes passed in', () => {
    const pod = podPreferring(prefer(80, inZone('eu-1')), prefer(20, inZone('eu-2')));
    expect(scoreNodeAffinity(pod, [us1, eu2, eu1]), 'rule 14: all nodes').toEqual([0, 25, 100]);
    expect(scoreNodeAffinity(pod, [us1, eu2]), 'rule 14: eu-1 is gone').toEqual([0, 100]);
    expect(scoreNodeAffinity(pod, [us1]), 'rule 14: eu-2 is gone too').toEqual([0]);
    expect(scoreNodeAffinity(pod, []), 'rule 14: no node is left').toEqual([]);
    const copyOfEu2 = (i: number): Node => ({
      ...eu2,
      metadata: { ...eu2.metadata, name: `eu-2-${i}` },
    });
    const many = [...Array.from({ length: 11 }, (_, i) => copyOfEu2(i)), eu1];
    expect(scoreNodeAffinity(pod, many), 'rule 14: the last of 12 nodes is the best').toEqual([
      ...Array(11).fill(25),
      100,
    ]);
  });

  it('uses the new preferences of a Pod recreated with the same name', () => {
    const [first, second] = ['eu-1', 'eu-2'].map((zone) =>
      withReusedName(podPreferring(prefer(10, inZone(zone)))),
    );
    expect(scoreNodeAffinity(first!, [eu1, eu2]), 'rule 13: it prefers eu-1').toEqual([100, 0]);
    expect(scoreNodeAffinity(second!, [eu1, eu2]), 'rule 13: now eu-2').toEqual([0, 100]);
  });

  it('rounds down only once, at the end', () => {
    const scoresForWeights = (best: number, other: number) => {
      const pod = podPreferring(prefer(best, inZone('eu-1')), prefer(other, inZone('eu-2')));
      return scoreNodeAffinity(pod, [eu1, eu2]);
    };
    expect(scoresForWeights(9, 8), 'rule 14: 800/9 is 88.89').toEqual([100, 88]);
    expect(scoresForWeights(11, 4), 'rule 14: 400/11 is 36.36').toEqual([100, 36]);
    expect(scoresForWeights(100, 29), 'rule 14: 2900/100 is 29').toEqual([100, 29]);
  });

  it('counts every preference that matches in full, and no partial matches', () => {
    const euWithDisk = [expression('zone', 'In', 'eu-1'), expression('disk', 'Exists')];
    const twice = [prefer(2, inZone('eu-1')), prefer(2, inZone('eu-1'))];
    const byName = prefer(1, { matchFields: [nodeName('In', 'us-1')] });
    const pod = podPreferring(...twice, prefer(90, term(...euWithDisk)), byName);
    expect(scoreNodeAffinity(pod, [eu1, us1]), 'rule 13: sums of 4 and 1').toEqual([100, 25]);
  });

  it('adds up all the weights, even past 100', () => {
    const all = [60, 50, 40, 30, 20].map((weight) => prefer(weight, inZone('eu-1')));
    const pod = podPreferring(...all, prefer(100, inZone('us-1')));
    expect(scoreNodeAffinity(pod, [eu1, us1]), 'rule 13: sums of 200 and 100').toEqual([100, 50]);
  });

  it('scores equal sums the same, and can round a small sum down to 0', () => {
    const any = prefer(1, term(expression('zone', 'Exists')));
    expect(scoreNodeAffinity(podPreferring(any), [eu1, us1]), 'rule 14: sums of 1 and 1').toEqual([
      100, 100,
    ]);
    const pod = podPreferring(any, prefer(100, inZone('eu-1')));
    expect(scoreNodeAffinity(pod, [eu1, us1]), 'rule 14: sums of 101 and 1').toEqual([100, 0]);
  });

  it('adds nothing for an empty preference', () => {
    const pod = podPreferring(prefer(50, {}), prefer(10, inZone('eu-1')));
    expect(scoreNodeAffinity(pod, [eu1, us1]), 'rule 6: an empty term').toEqual([100, 0]);
  });

  it('skips a preference with weight 0, even a malformed one', () => {
    const malformed = prefer(0, term(expression('zone', 'Equals', 'eu-1')));
    const pod = podPreferring(malformed, prefer(10, inZone('us-1')));
    expect(scoreNodeAffinity(pod, [eu1, us1]), 'rule 15: weight 0').toEqual([0, 100]);
  });

  it('throws an error listing every malformed preference, even if others match', () => {
    const pod = podPreferring(
      prefer(10, inZone('eu-1')),
      prefer(0, term(expression('zone', 'Equals', 'eu-1'))),
      prefer(
        5,
        term(
          expression('zone', 'Exists'),
          expression('cores', 'Gt', 'many'),
          expression('cores', 'Lt', '8', '9'),
        ),
      ),
      prefer(5, { matchFields: [nodeName('In', 'a', 'b')] }),
    );
    const expected = invalidSelectorOutcome(
      '[2].matchExpressions[1].values',
      '[2].matchExpressions[2].values',
      '[3].matchFields[0].values',
    );
    for (const nodes of [[eu1, us1], []])
      expect(
        captureOutcome(() => scoreNodeAffinity(pod, nodes)),
        `rule 15: errors, with ${nodes.length} nodes`,
      ).toEqual(expected);
  });

  it("doesn't modify the Pod or the nodes", () => {
    const pod = podPreferring(prefer(1, inZone('us-1')), prefer(9, inZone('eu-1')));
    const input = [pod, [us1, eu1, eu2]];
    expect(copyBack(scoreNodeAffinity, ...input).args, 'rule 14: the arguments').toEqual(
      structuredClone(input),
    );
  });

  it('scores random preferences by their total weight', () => {
    const property = fc.property(casesOf(fc.tuple(anyNodes, anyPreferences), 60), (cases) => {
      const outcomes = batch(
        scoreNodeAffinity,
        cases.map(([all, preferred]) => [podPreferring(...preferred), all] as const),
      );
      for (const [i, [all, preferred]] of cases.entries())
        expect(outcomes[i], JSON.stringify({ preferences: preferred, nodes: all })).toEqual({
          value: expectedScores(all, preferred),
        });
    });
    fc.assert(property, { numRuns: 1 });
  });
}
