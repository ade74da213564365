import type { NodeSelector } from 'course/kit';
import fc from 'fast-check';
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
    expect(matches(either, { disk: 'ssd', size: 'small' }), 'rule 5: the first term').toBe(true);
    expect(matches(either, { disk: 'hdd', size: 'large' }), 'rule 5: the second term').toBe(true);
    expect(matches(either, { disk: 'hdd', size: 'small' }), 'rule 5: no term').toBe(false);
  });

  it("requires all of a term's expressions, even those with the same key", () => {
    const both = allOf(ssd, large);
    expect(matches(both, { disk: 'ssd', size: 'large' }), 'rule 5: both match').toBe(true);
    expect(matches(both, { disk: 'ssd', size: 'small' }), 'rule 5: only the first').toBe(false);
    expect(matches(both, { disk: 'hdd', size: 'large' }), 'rule 5: only the second').toBe(false);
    const neither = allOf(expression('zone', 'NotIn', 'eu-1'), expression('zone', 'NotIn', 'eu-2'));
    expect(matches(neither, { zone: 'eu-1' }), 'rule 5: only the second').toBe(false);
    expect(matches(neither, { zone: 'eu-2' }), 'rule 5: only the first').toBe(false);
    expect(matches(neither, { zone: 'eu-3' }), 'rule 5: both match').toBe(true);
  });

  it("requires exactly the expression's key and value", () => {
    const annotated = { metadata: { name: 'a', annotations: { disk: 'ssd' } } };
    const withPrefix = expression('example.com/disk', 'In', 'ssd');
    const cases = [
      ['rule 1: SSD is not ssd', ssd, node('a', { disk: 'SSD' })],
      ['rule 4: disk is not example.com/disk', withPrefix, node('a', { disk: 'ssd' })],
      ['rule 4: example.com/disk is not disk', ssd, node('a', { 'example.com/disk': 'ssd' })],
      ["rule 4: an annotation isn't a label", ssd, annotated],
    ] as const;
    const results = callAll(
      cases.map(([, criteria, testNode]) => ({
        on: matchNodeSelector,
        args: [allOf(criteria), testNode],
      })),
    );
    for (const [i, [message]] of cases.entries()) expect(results[i], message).toBe(false);
  });

  it("requires a term's fields to match too", () => {
    const matchExpressions = [ssd, large];
    const selector = anyOf({ matchExpressions, matchFields: [nodeName('In', 'a')] });
    const labels = { disk: 'ssd', size: 'large' };
    expect(matchNodeSelector(selector, node('a', labels)), 'rule 5: all match').toBe(true);
    expect(matchNodeSelector(selector, node('a2', labels)), 'rule 5: a different name').toBe(false);
    const oneOfEach = anyOf({ matchExpressions: [ssd], matchFields: [nodeName('In', 'a')] });
    expect(
      matchNodeSelector(oneOfEach, node('a', labels)),
      'rule 5: one of each, and both match',
    ).toBe(true);
  });

  it('never matches an empty term, but still tries the other terms', () => {
    const disk = { disk: 'ssd' };
    expect(matches(anyOf({}), disk), 'rule 6: an empty term').toBe(false);
    const emptyLists = anyOf({ matchExpressions: [], matchFields: [] });
    expect(matches(emptyLists, disk), 'rule 6: a term with empty arrays').toBe(false);
    expect(matches(anyOf({}, term(ssd)), disk), 'rule 6: another term matches').toBe(true);
  });

  it('evaluates each term on its own', () => {
    const [hdd, small] = [expression('disk', 'In', 'hdd'), expression('size', 'In', 'small')];
    const mixed = anyOf(term(ssd, large), term(hdd, small));
    expect(matches(mixed, { disk: 'ssd', size: 'small' }), 'rule 5: half of each term').toBe(false);
    expect(matches(anyOf(term(ssd), {}), { disk: 'ssd' }), 'rule 6: the empty term is last').toBe(
      true,
    );
    const noFields = anyOf({ matchExpressions: [ssd], matchFields: [] });
    expect(matches(noFields, { disk: 'ssd' }), 'rule 6: only matchFields is empty').toBe(true);
    for (const empty of [{ matchExpressions: [] }, { matchFields: [] }])
      expect(matches(anyOf(empty), { disk: 'ssd' }), 'rule 6: one empty array').toBe(false);
  });

  it('never matches a selector with no terms', () => {
    expect(matches(anyOf(), { disk: 'ssd' }), 'rule 6: no terms').toBe(false);
  });

  it("compares matchFields with the node's name", () => {
    const onlyA = anyOf({ matchFields: [nodeName('In', 'a')] });
    expect(matchNodeSelector(onlyA, node('a')), 'rule 7: a In (a)').toBe(true);
    expect(matchNodeSelector(onlyA, node('b')), 'rule 7: b In (a)').toBe(false);
    const allButA = anyOf({ matchExpressions: [], matchFields: [nodeName('NotIn', 'a')] });
    expect(matchNodeSelector(allButA, node('a')), 'rule 7: a NotIn (a)').toBe(false);
    expect(matchNodeSelector(allButA, node('b')), 'rule 7: b NotIn (a)').toBe(true);
    expect(matchNodeSelector(onlyA, node('a.example')), 'rule 7: a.example In (a)').toBe(false);
  });

  it('reads the name for matchFields and the labels for matchExpressions, even with the key metadata.name', () => {
    const impostor = node('b', { 'metadata.name': 'a', 'kubernetes.io/hostname': 'a' });
    const byField = anyOf({ matchFields: [nodeName('In', 'a')] });
    expect(matchNodeSelector(byField, impostor), "rule 7: a label isn't the name").toBe(false);
    const byLabel = allOf(nodeName('In', 'a'));
    expect(matchNodeSelector(byLabel, impostor), 'rule 7: an expression reads the label').toBe(
      true,
    );
  });

  it("requires both a term's expressions and its fields", () => {
    const notAorB = [nodeName('NotIn', 'a'), nodeName('NotIn', 'b')];
    const both = anyOf({ matchExpressions: [ssd], matchFields: notAorB });
    const matchesOn = (name: string, disk: string) => matchNodeSelector(both, node(name, { disk }));
    expect(matchesOn('c', 'ssd'), 'rule 5: all match').toBe(true);
    expect(matchesOn('b', 'ssd'), "rule 5: the last field doesn't match").toBe(false);
    expect(matchesOn('c', 'hdd'), "rule 5: the expression doesn't match").toBe(false);
  });

  it('matches the right nodes for random selectors', () => {
    const property = fc.property(casesOf(fc.tuple(anyNodes, anySelector), 60), (cases) => {
      const calls = cases.flatMap(([allNodes, criteria]) =>
        allNodes.map((testNode) => ({ allNodes, criteria, testNode })),
      );
      const results = batch(
        matchNodeSelector,
        calls.map(({ criteria, testNode }) => [criteria, testNode] as const),
      );
      for (const [i, { allNodes, criteria, testNode }] of calls.entries())
        expect(
          results[i],
          `${JSON.stringify(criteria)} on ${JSON.stringify(testNode.metadata)}`,
        ).toEqual({
          value: matchingNodes(allNodes, criteria).includes(testNode),
        });
    });
    fc.assert(property, { numRuns: 1 });
  });
}
