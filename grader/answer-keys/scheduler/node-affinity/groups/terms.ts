import type { NodeSelector } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { matchNodeSelector } from '#exercise/scheduler/node-affinity';
import { batch, callAll } from '#suite';
import { matchingNodes } from '../model.ts';
import { allOf, anyOf, expression, node, nodeName, term } from '../objects.ts';
import { anyNodes, anySelector } from '../random-selectors.ts';

const ssd = expression('disk', 'In', 'ssd');
const large = expression('size', 'In', 'large');

const matches = (selector: NodeSelector, labels: Record<string, string>) =>
  matchNodeSelector(selector, node('node-1', labels));

/**
 * Tests how a node selector combines its parts (rules 5 to 7 of the exercise's brief): any one term
 * must match, and within a term, every expression and field. `anyOf` builds a selector from terms,
 * and `allOf` from one term's expressions.
 */
export function testTerms(): void {
  it('matches if any one term matches', () => {
    const either = anyOf(term(ssd), term(large));
    expect(
      matches(either, { disk: 'ssd', size: 'small' }),
      'Rule 5: The node matches only the first of two terms',
    ).toBe(true);
    expect(
      matches(either, { disk: 'hdd', size: 'large' }),
      'Rule 5: The node matches only the second of two terms',
    ).toBe(true);
    expect(
      matches(either, { disk: 'hdd', size: 'small' }),
      'Rule 5: The node matches neither term',
    ).toBe(false);
  });

  it("requires all of a term's expressions, even those with the same key", () => {
    const both = allOf(ssd, large);
    expect(
      matches(both, { disk: 'ssd', size: 'large' }),
      "Rule 5: Both of the term's expressions match",
    ).toBe(true);
    expect(
      matches(both, { disk: 'ssd', size: 'small' }),
      "Rule 5: Only the first of the term's two expressions matches",
    ).toBe(false);
    expect(
      matches(both, { disk: 'hdd', size: 'large' }),
      "Rule 5: Only the second of the term's two expressions matches",
    ).toBe(false);
    const neither = allOf(expression('zone', 'NotIn', 'eu-1'), expression('zone', 'NotIn', 'eu-2'));
    expect(
      matches(neither, { zone: 'eu-1' }),
      'Rule 5: Only the second of two expressions for zone matches',
    ).toBe(false);
    expect(
      matches(neither, { zone: 'eu-2' }),
      'Rule 5: Only the first of two expressions for zone matches',
    ).toBe(false);
    expect(matches(neither, { zone: 'eu-3' }), 'Rule 5: Both expressions for zone match').toBe(
      true,
    );
  });

  it("requires exactly the expression's key and value", () => {
    const annotated = { metadata: { name: 'a', annotations: { disk: 'ssd' } } };
    const withPrefix = expression('example.com/disk', 'In', 'ssd');
    const cases = [
      ["Rule 1: The label's value is SSD, not ssd", ssd, node('a', { disk: 'SSD' })],
      [
        "Rule 4: The label's key is disk, not example.com/disk",
        withPrefix,
        node('a', { disk: 'ssd' }),
      ],
      [
        "Rule 4: The label's key is example.com/disk, not disk",
        ssd,
        node('a', { 'example.com/disk': 'ssd' }),
      ],
      ['Rule 4: The node has disk=ssd as an annotation, not as a label', ssd, annotated],
    ] as const;
    const results = callAll(
      cases.map(([, criteria, testNode]) => ({
        on: matchNodeSelector,
        args: [allOf(criteria), testNode],
      })),
    );
    for (const [i, [message]] of cases.entries()) expect(results[i], message).toBe(false);
  });

  it('never matches an empty term, but still tries the other terms', () => {
    const disk = { disk: 'ssd' };
    expect(matches(anyOf({}), disk), 'Rule 6: The only term is empty').toBe(false);
    const emptyLists = anyOf({ matchExpressions: [], matchFields: [] });
    expect(
      matches(emptyLists, disk),
      "Rule 6: The only term's matchExpressions and matchFields are both empty",
    ).toBe(false);
    expect(
      matches(anyOf({}, term(ssd)), disk),
      'Rules 5 and 6: The first term is empty, but the second matches',
    ).toBe(true);
  });

  it('evaluates each term on its own', () => {
    const [hdd, small] = [expression('disk', 'In', 'hdd'), expression('size', 'In', 'small')];
    const mixed = anyOf(term(ssd, large), term(hdd, small));
    expect(
      matches(mixed, { disk: 'ssd', size: 'small' }),
      'Rule 5: The node matches only one of the two expressions in each term',
    ).toBe(false);
    expect(
      matches(anyOf(term(ssd), {}), { disk: 'ssd' }),
      'Rules 5 and 6: The first term matches, and the second is empty',
    ).toBe(true);
    const noFields = anyOf({ matchExpressions: [ssd], matchFields: [] });
    expect(
      matches(noFields, { disk: 'ssd' }),
      "Rule 6: The term's matchFields is empty, but it has an expression, which matches",
    ).toBe(true);
    for (const empty of [{ matchExpressions: [] }, { matchFields: [] }])
      expect(
        matches(anyOf(empty), { disk: 'ssd' }),
        'Rule 6: The only term has nothing but an empty array',
      ).toBe(false);
  });

  it('never matches a selector with no terms', () => {
    expect(
      matches(anyOf(), { disk: 'ssd' }),
      "Rule 6: The selector's nodeSelectorTerms is empty",
    ).toBe(false);
  });

  it("requires a term's fields to match too", () => {
    const matchExpressions = [ssd, large];
    const selector = anyOf({ matchExpressions, matchFields: [nodeName('In', 'a')] });
    const labels = { disk: 'ssd', size: 'large' };
    expect(
      matchNodeSelector(selector, node('a', labels)),
      "Rule 7: Both expressions match the labels. The term's matchFields requires the name a, and this is node a",
    ).toBe(true);
    expect(
      matchNodeSelector(selector, node('a2', labels)),
      'Rules 5 and 7: The labels match, but matchFields requires the name a, and this is a2',
    ).toBe(false);
    const oneOfEach = anyOf({ matchExpressions: [ssd], matchFields: [nodeName('In', 'a')] });
    expect(
      matchNodeSelector(oneOfEach, node('a', labels)),
      'Rule 5: The term has one expression and one field, and both match',
    ).toBe(true);
  });

  it("compares matchFields with the node's name", () => {
    const onlyA = anyOf({ matchFields: [nodeName('In', 'a')] });
    expect(
      matchNodeSelector(onlyA, node('a')),
      "Rule 6: The term has no expressions, but it isn't empty, because it has a field. That field matches the node's name, a",
    ).toBe(true);
    expect(
      matchNodeSelector(onlyA, node('b')),
      'Rule 7: The term requires the name a, and this is node b',
    ).toBe(false);
    const allButA = anyOf({ matchExpressions: [], matchFields: [nodeName('NotIn', 'a')] });
    expect(
      matchNodeSelector(allButA, node('a')),
      'Rule 7: The term rules out the name a, and this is node a',
    ).toBe(false);
    expect(
      matchNodeSelector(allButA, node('b')),
      'Rules 7 and 6: The term has no expressions. Its field rules out the name a, and this is node b',
    ).toBe(true);
    expect(
      matchNodeSelector(onlyA, node('a.example')),
      'Rule 7: The term requires the name a, and this is node a.example',
    ).toBe(false);
  });

  it('reads the name for matchFields and the labels for matchExpressions, even with the key metadata.name', () => {
    const impostor = node('b', { 'metadata.name': 'a', 'kubernetes.io/hostname': 'a' });
    const byField = anyOf({ matchFields: [nodeName('In', 'a')] });
    expect(
      matchNodeSelector(byField, impostor),
      "Rule 7: The term requires the name a. The node's labels say a, but its name is b",
    ).toBe(false);
    const byLabel = allOf(nodeName('In', 'a'));
    expect(
      matchNodeSelector(byLabel, impostor),
      "Rule 7: The key metadata.name is in matchExpressions, so it refers to the node's label, which is a",
    ).toBe(true);
  });

  it("requires both a term's expressions and its fields", () => {
    const notAorB = [nodeName('NotIn', 'a'), nodeName('NotIn', 'b')];
    const both = anyOf({ matchExpressions: [ssd], matchFields: notAorB });
    const matchesOn = (name: string, disk: string) => matchNodeSelector(both, node(name, { disk }));
    expect(matchesOn('c', 'ssd'), 'Rule 5: The expression and both fields match').toBe(true);
    expect(
      matchesOn('b', 'ssd'),
      "Rule 5: The expression and the first field match, but the second field doesn't",
    ).toBe(false);
    expect(matchesOn('c', 'hdd'), "Rule 5: Both fields match, but the expression doesn't").toBe(
      false,
    );
  });

  it('matches the right nodes for random selectors', async () => {
    const property = fc.property(casesOf(fc.tuple(anyNodes, anySelector), 60), (cases) => {
      const calls = cases.flatMap(([allNodes, criteria]) =>
        allNodes.map((testNode) => ({ allNodes, criteria, testNode })),
      );
      const results = batch(
        matchNodeSelector,
        calls.map(({ criteria, testNode }) => [criteria, testNode] as const),
      );
      for (const [i, { allNodes, criteria, testNode }] of calls.entries()) {
        const outcome = results[i]!;
        if ('error' in outcome) throw outcome.error;
        expect(outcome.value, `Compared: the result for the node ${testNode.metadata!.name}`).toBe(
          matchingNodes(allNodes, criteria).includes(testNode),
        );
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
