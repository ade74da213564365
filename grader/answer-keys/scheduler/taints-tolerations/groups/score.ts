import type { Node, Pod } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { scoreTaints } from '#exercise/scheduler/taints-tolerations';
import { attachCalls, batch, copyBack } from '#suite';
import {
  anyCases,
  describeCase,
  expectedScores,
  nodeWith,
  untoleratedTaints,
} from '../any-taints.ts';
import { formatTaint, node, pod } from '../objects.ts';

/**
 * Tests how untolerated PreferNoSchedule taints lower a node's score, from 100 for none to 0 for
 * the node with the most. `pod` takes tolerations, and `node` takes taints in kubectl's
 * `key=value:effect` form.
 */
export function testScore(): void {
  const old = 'old:PreferNoSchedule';
  const slow = 'slow:PreferNoSchedule';
  const far = 'far:PreferNoSchedule';

  it('gives a lower score to a node with more taints (rules 10 and 11)', () => {
    const rising = score(pod(), [node(), node(old), node(old, slow)]);
    expect(rising, explainRisingCounts(rising)).toEqual([100, 50, 0]);
    const falling = score(pod(), [node(old, slow), node(old), node()]);
    expect(
      falling,
      `Rule ${String(falling) === '100,50,0' ? 12 : 11}: The nodes have 2, 1 and 0 untolerated PreferNoSchedule taints, so the first has the highest count`,
    ).toEqual([0, 50, 100]);
  });

  it('scores every node 100 if none has a PreferNoSchedule taint (rule 11)', () => {
    expect(
      score(pod(), [node(), {}, { spec: {} }]),
      'None of the three nodes has a taint, so the highest count is 0',
    ).toEqual([100, 100, 100]);
    expect(score({}, [node()]), 'The Pod has no spec, and the node has no taints').toEqual([100]);
  });

  it('scores the node with the most taints 0, even if it has only one (rule 11)', () => {
    expect(
      score(pod(), [node(), node(old)]),
      'The counts are 0 and 1, so the highest count is 1',
    ).toEqual([100, 0]);
    expect(
      score(pod(), [node(old)]),
      'The only node has a count of 1, which is also the highest',
    ).toEqual([0]);
  });

  it('rounds the fraction down before subtracting it from 100 (rule 11)', () => {
    expect(
      score(pod(), [node(old), node(old, slow, far)]),
      'The nodes have 1 and 3 untolerated PreferNoSchedule taints, so the first node scores 100 − ⌊33.3⌋ = 67',
    ).toEqual([67, 0]);
    expect(
      score(pod(), [node(old, slow), node(old, slow, far)]),
      'The nodes have 2 and 3 untolerated PreferNoSchedule taints, so the first node scores 100 − ⌊66.7⌋ = 34',
    ).toEqual([34, 0]);
  });

  it('handles many nodes and two-digit counts (rules 11 and 12)', () => {
    const nodes = Array.from({ length: 12 }, (_, i) =>
      node(...Array.from({ length: i + 1 }, (_, each) => `old-${each}:PreferNoSchedule`)),
    );
    const scores = [92, 84, 75, 67, 59, 50, 42, 34, 25, 17, 9, 0];
    expect(
      scoreTaints(pod(), nodes),
      'Rule 11: The 12 nodes have counts of 1 to 12, in that order, so the highest count is 12',
    ).toEqual(scores);
  });

  it("doesn't count tolerated taints (rule 10)", () => {
    const testPod = pod(
      { key: 'old', operator: 'Exists', effect: 'PreferNoSchedule' },
      { key: 'slow' },
    );
    expect(
      score(testPod, [node(), node(old, slow), node(old, slow, far)]),
      'The Pod tolerates the taints `old` and `slow`, but not `far`, so the counts are 0, 0 and 1',
    ).toEqual([100, 100, 0]);
  });

  it('applies a toleration with no effect, but not one with a different effect (rule 10)', () => {
    const strict = pod({ key: 'old', operator: 'Exists', effect: 'NoSchedule' });
    expect(
      score(strict, [node(), node(old)]),
      'The Pod tolerates old:NoSchedule, but not old:PreferNoSchedule, so the counts are 0 and 1',
    ).toEqual([100, 0]);
    const general = pod({ key: 'old', operator: 'Exists' });
    expect(
      score(general, [node(), node(old)]),
      'The Pod tolerates the taint `old` with any effect, so both counts are 0',
    ).toEqual([100, 100]);
  });

  it('skips a taint only once when two tolerations match it (rule 10)', () => {
    const testPod = pod({ key: 'old' }, { key: 'old', operator: 'Exists' });
    expect(
      score(testPod, [node(old, slow), node(far, slow), node()]),
      "Both tolerations match the first node's taint `old`. The counts are 1, 2 and 0",
    ).toEqual([50, 0, 100]);
  });

  it('leaves tolerated taints out of the highest count, and scores equal counts the same (rule 11)', () => {
    const testPod = pod({ key: 'old' }, { key: 'slow' });
    expect(
      score(testPod, [node(old, slow, far), node(far)]),
      "The Pod tolerates two of the first node's three taints, so the counts are 1 and 1",
    ).toEqual([0, 0]);
  });

  it('applies a toleration with no key, but not one with a different value (rule 10)', () => {
    const nodes = [node('old=1:PreferNoSchedule'), node('old=2:PreferNoSchedule')];
    expect(
      score(pod({ value: '1' }), nodes),
      'The toleration matches old=1, but not old=2, so the counts are 0 and 1',
    ).toEqual([100, 0]);
  });

  it("doesn't count taints with any other effect (rule 10)", () => {
    const hard = node('a:NoSchedule', 'b:NoExecute', 'c:NoSchedule');
    expect(
      score(pod(), [hard, node(old), node()]),
      'The first node has only NoSchedule and NoExecute taints, so the counts are 0, 1 and 0',
    ).toEqual([100, 0, 100]);
  });

  it('counts taints even on a node that a filter would reject (rule 10)', () => {
    const cordoned = { spec: { ...node(old, slow).spec, unschedulable: true } };
    const nodes = [node(), node(old, 'a:NoSchedule'), cordoned];
    expect(
      score(pod(), nodes),
      'The counts are 0, 1 and 2. The second node also has a NoSchedule taint, and the third is cordoned',
    ).toEqual([100, 50, 0]);
  });

  it('uses the new tolerations of a Pod recreated with the same name (rule 10)', () => {
    const metadata = { name: 'web-0' };
    const nodes = [node(old), node()];
    expect(
      score({ ...pod({ operator: 'Exists' }), metadata }, nodes),
      'Rules 10 and 1: This is the ordinary case, before the Pod is recreated. Its toleration has no key, so it matches every taint, and both counts are 0',
    ).toEqual([100, 100]);
    expect(
      score({ ...pod(), metadata }, nodes),
      'The new web-0 has no tolerations, so the counts are 1 and 0',
    ).toEqual([0, 100]);
  });

  it('returns no scores if there are no nodes (rule 12)', () => {
    expect(score(pod(), [])).toEqual([]);
  });

  it("doesn't modify the Pod or the nodes", () => {
    const before = [pod({ key: 'b' }, { key: 'a' }), [node(old, slow), node(), node(slow, far)]];
    expect(copyBack(scoreTaints, ...before).args, 'Your code modified its arguments').toEqual(
      before,
    );
  });

  it('handles random Pods and nodes', async () => {
    const property = fc.property(anyCases, (cases) => {
      const results = batch(
        scoreTaints,
        cases.map(({ tolerations, nodes }) => [pod(...tolerations), nodes.map(nodeWith)]),
      );
      for (const [i, { tolerations, nodes }] of cases.entries()) {
        const result = results[i]!;
        if ('error' in result) throw result.error;
        const counts = nodes.map(
          (taints) =>
            untoleratedTaints(taints, tolerations).filter(
              ({ effect }) => effect === 'PreferNoSchedule',
            ).length,
        );
        expect(
          result.value,
          `${describeCase(tolerations, ...nodes)}. Compared: the result of scoreTaints`,
        ).toEqual(expectedScores(counts));
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

/** Calls `scoreTaints`. A failure shows each node's taints on one line. */
function score(testPod: Pod, nodes: readonly Node[]): ReturnType<typeof scoreTaints> {
  const tolerations = JSON.stringify(testPod.spec?.tolerations, null, 1)
    ?.replace(/"(\w+)":/g, '$1:')
    .replace(/(?<=\[)\s+|\s+(?=\])/g, '')
    .replace(/\s+/g, ' ');
  attachCalls(() => [
    [
      'scoreTaints(pod, nodes)',
      `pod: ${tolerations ? `tolerations ${tolerations}` : 'no spec'}`,
      ...nodes.map(
        ({ spec }, i) => `nodes[${i}]: ${spec?.taints?.map(formatTaint).join(', ') || 'no taints'}`,
      ),
    ].join('\n  '),
  ]);
  return scoreTaints(testPod, nodes);
}

/** Tells a wrong count from a wrong formula, for nodes with the counts 0, 1 and 2. */
function explainRisingCounts(scores: unknown): string {
  const note = 'The nodes have 0, 1 and 2 untolerated PreferNoSchedule taints';
  const fitsCounts = (...counts: number[]) => String(scores) === String(expectedScores(counts));
  if (fitsCounts(0, 1, 3))
    return `Rule 10: ${note}. Your scores would be right for the counts 0, 1 and 3, which are the running totals`;
  if (fitsCounts(0, 0, 0))
    return `Rules 10 and 11: ${note}. Your scores would be right if every count were 0`;
  return `Rules 11, 10 and 12: ${note}`;
}
