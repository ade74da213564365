import type { Node } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { scoreNodeAffinity } from '#exercise/scheduler/node-affinity';
import { attachCalls, batch, copyBack } from '#suite';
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
import { expectInvalidSelector, expectResult } from '../selector-errors.ts';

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
    const scores = scoreNodeAffinity(pod, [a, b]);
    // These are scaled correctly, but from a single weight or from the number of matches.
    const hasWrongSum = [40, 50, 66].includes(scores?.[1] ?? 0);
    // Scaling can't put b ahead, though reordering the right scores can.
    const hasWrongWinner = scores?.[1] === 100 && scores[0] !== 25;
    const rules = hasWrongSum || hasWrongWinner ? 'Rule 13' : 'Rules 14 and 13';
    const advice = hasWrongWinner
      ? '. Your code gives `b` the top score, so check its sum first'
      : '';
    expect(
      scores,
      `${rules}: Node \`a\` matches the weights 30 and 50, and \`b\` matches 20, so the sums are 80 and 20${advice}`,
    ).toEqual([100, 25]);
    expect(
      scoreNodeAffinity(pod, [b, a]),
      "Rule 14: The first node's sum is 20, and the second's is 80",
    ).toEqual([25, 100]);
  });

  it('scores every node 0 if the Pod has no preferences or none match', () => {
    const requiring = podRequiring({ zone: 'eu-1' }, allOf(expression('zone', 'In', 'eu-1')));
    const noNodeAffinity = { spec: { containers: [], affinity: {} } };
    const elsewhere = podPreferring(prefer(50, inZone('ap-1')));
    for (const pod of [{}, podRequiring(), noNodeAffinity, podPreferring(), requiring, elsewhere])
      expect(
        scoreNodeAffinity(pod, [eu1, us1]),
        'Rule 14: Neither node matches a preference, so both sums are 0',
      ).toEqual([0, 0]);
  });

  it("ignores the Pod's requirements, even on a node that the filter would reject", () => {
    const pod = podRequiring({ zone: 'eu-1' });
    pod.spec!.affinity = podPreferring(prefer(10, inZone('us-1'))).spec!.affinity;
    expect(
      scoreNodeAffinity(pod, [eu1, us1]),
      'Rule 13: The first node matches only the nodeSelector, and the second only the preference',
    ).toEqual([0, 100]);
  });

  it('scales the scores to the best of the nodes passed in', () => {
    const pod = podPreferring(prefer(80, inZone('eu-1')), prefer(20, inZone('eu-2')));
    expect(scoreNodeAffinity(pod, [us1, eu2, eu1]), 'Rule 14: The sums are 0, 20 and 80').toEqual([
      0, 25, 100,
    ]);
    expect(
      scoreNodeAffinity(pod, [us1, eu2]),
      'Rule 14: The sums are 0 and 20. No node matches the preference with weight 80',
    ).toEqual([0, 100]);
    expect(scoreNodeAffinity(pod, [us1]), "Rule 14: The only node's sum is 0").toEqual([0]);
    expect(scoreNodeAffinity(pod, []), 'Rule 14: There are no nodes').toEqual([]);
    const copyOfEu2 = (i: number): Node => ({
      ...eu2,
      metadata: { ...eu2.metadata, name: `eu-2-${i}` },
    });
    const many = [...Array.from({ length: 11 }, (_, i) => copyOfEu2(i)), eu1];
    expect(
      scoreNodeAffinity(pod, many),
      'Rule 14: The first 11 nodes have a sum of 20, and the last has 80',
    ).toEqual([...Array(11).fill(25), 100]);
  });

  it('uses the new preferences of a Pod recreated with the same name', () => {
    const [first, second] = ['eu-1', 'eu-2'].map((zone) =>
      withReusedName(podPreferring(prefer(10, inZone(zone)))),
    );
    expect(
      scoreNodeAffinity(first!, [eu1, eu2]),
      "Rule 13: The Pod prefers only the first node's zone",
    ).toEqual([100, 0]);
    expect(
      scoreNodeAffinity(second!, [eu1, eu2]),
      "Rule 13: The new web-0 prefers only the second node's zone",
    ).toEqual([0, 100]);
  });

  it('rounds down only once, at the end', () => {
    const scoresForWeights = (best: number, other: number) => {
      const pod = podPreferring(prefer(best, inZone('eu-1')), prefer(other, inZone('eu-2')));
      return scoreNodeAffinity(pod, [eu1, eu2]);
    };
    expect(
      scoresForWeights(9, 8),
      'Rule 14: The sums are 9 and 8, and 100 · 8 / 9 is about 88.9',
    ).toEqual([100, 88]);
    expect(
      scoresForWeights(11, 4),
      'Rule 14: The sums are 11 and 4, and 100 · 4 / 11 is about 36.4',
    ).toEqual([100, 36]);
    expect(
      scoresForWeights(100, 29),
      'Rule 14: The sums are 100 and 29, and 100 · 29 / 100 is exactly 29. In floating point, 0.29 · 100 is slightly less',
    ).toEqual([100, 29]);
  });

  it('counts every preference that matches in full, and no partial matches', () => {
    const euWithDisk = [expression('zone', 'In', 'eu-1'), expression('disk', 'Exists')];
    const twice = [prefer(2, inZone('eu-1')), prefer(2, inZone('eu-1'))];
    const byName = prefer(1, { matchFields: [nodeName('In', 'us-1')] });
    const pod = podPreferring(...twice, prefer(90, term(...euWithDisk)), byName);
    expect(
      scoreNodeAffinity(pod, [eu1, us1]),
      'Rule 13: The first node matches two preferences of weight 2, and only half of a third. The second matches one of weight 1 by name. The sums are 4 and 1',
    ).toEqual([100, 25]);
  });

  it('adds up all the weights, even past 100', () => {
    const all = [60, 50, 40, 30, 20].map((weight) => prefer(weight, inZone('eu-1')));
    const pod = podPreferring(...all, prefer(100, inZone('us-1')));
    expect(
      scoreNodeAffinity(pod, [eu1, us1]),
      'Rule 13: The sums are 60 + 50 + 40 + 30 + 20 = 200, and 100',
    ).toEqual([100, 50]);
  });

  it('scores equal sums the same, and can round a small sum down to 0', () => {
    const any = prefer(1, term(expression('zone', 'Exists')));
    expect(scoreNodeAffinity(podPreferring(any), [eu1, us1]), 'Rule 14: Both sums are 1').toEqual([
      100, 100,
    ]);
    const pod = podPreferring(any, prefer(100, inZone('eu-1')));
    expect(
      scoreNodeAffinity(pod, [eu1, us1]),
      'Rule 14: The sums are 101 and 1, and 100 · 1 / 101 is less than 1',
    ).toEqual([100, 0]);
  });

  it('adds nothing for an empty preference', () => {
    const pod = podPreferring(prefer(50, {}), prefer(10, inZone('eu-1')));
    expect(
      scoreNodeAffinity(pod, [eu1, us1]),
      'Rules 6 and 13: The preference with weight 50 has an empty term, so the sums are 10 and 0',
    ).toEqual([100, 0]);
  });

  it('skips a preference with weight 0, even a malformed one', () => {
    const malformed = prefer(0, term(expression('zone', 'Equals', 'eu-1')));
    const pod = podPreferring(malformed, prefer(10, inZone('us-1')));
    expectResult(
      () => scoreNodeAffinity(pod, [eu1, us1]),
      'Rule 15: The first preference has the unknown operator Equals, but its weight is 0. The sums are 0 and 10',
    ).toEqual([0, 100]);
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
    const expected = [
      '[2].matchExpressions[1].values',
      '[2].matchExpressions[2].values',
      '[3].matchFields[0].values',
    ];
    for (const nodes of [[eu1, us1], []]) {
      attachCalls(() => [
        [
          `scoreNodeAffinity(pod, nodes), with ${nodes.length} nodes and these preferences:`,
          '[0] weight 10: zone In [eu-1]',
          '[1] weight 0: zone Equals [eu-1]',
          '[2] weight 5: zone Exists, cores Gt [many], cores Lt [8, 9]',
          '[3] weight 5: the field metadata.name In [a, b]',
        ].join('\n  '),
      ]);
      expectInvalidSelector(
        () => scoreNodeAffinity(pod, nodes),
        expected,
        'Rule 15: Preference [2] has two errors, and [3] has one. [1] is ignored because its weight is 0, but the others keep their indexes',
      );
    }
  });

  it("doesn't modify the Pod or the nodes", () => {
    const pod = podPreferring(prefer(1, inZone('us-1')), prefer(9, inZone('eu-1')));
    const input = [pod, [us1, eu1, eu2]];
    expect(
      copyBack(scoreNodeAffinity, ...input).args,
      'Rule 14. Compared: the arguments before and after the call',
    ).toEqual(structuredClone(input));
  });

  it('scores random preferences by their total weight', async () => {
    const property = fc.property(casesOf(fc.tuple(anyNodes, anyPreferences), 60), (cases) => {
      const outcomes = batch(
        scoreNodeAffinity,
        cases.map(([all, preferred]) => [podPreferring(...preferred), all] as const),
      );
      for (const [i, outcome] of outcomes.entries()) {
        if ('error' in outcome) throw outcome.error;
        expect(outcome.value, 'Compared: the result of scoreNodeAffinity').toEqual(
          expectedScores(...cases[i]!),
        );
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
