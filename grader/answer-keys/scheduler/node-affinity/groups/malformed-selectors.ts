import type { NodeSelector } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { matchNodeSelector } from '#exercise/scheduler/node-affinity';
import { batch } from '#suite';
import { matchingNodes } from '../model.ts';
import { allOf, anyOf, expression, node, nodeName, term } from '../objects.ts';
import { anyFlawedSelector, anyNodes } from '../random-selectors.ts';
import { expectInvalidSelector, expectResult, getErrorFields } from '../selector-errors.ts';

const malformed = expression('cores', 'Gt', 'many');
const ssd = expression('disk', 'In', 'ssd');

const matches = (selector: NodeSelector, labels: Record<string, string>) =>
  matchNodeSelector(selector, node('node-1', labels));

/**
 * Tests malformed node selectors (rules 8 and 9 of the exercise's brief). A malformed term never
 * matches. If another term matches, the selector does too. Otherwise `matchNodeSelector` throws an
 * error with the path of each invalid field.
 */
export function testMalformedSelectors(): void {
  it('throws for a malformed selector instead of returning false', () => {
    const expected = ['nodeSelectorTerms[0].matchExpressions[0].values'];
    expectInvalidSelector(
      () => matches(allOf(malformed), { cores: '8' }),
      expected,
      'Rules 9 and 8: The only term, cores Gt (many), is malformed, because Gt needs an integer',
    );
  });

  it('throws for a malformed requirement even if its term would fail anyway', () => {
    const selector = allOf(expression('zone', 'In', 'eu-1'), malformed);
    expectInvalidSelector(
      () => matches(selector, { zone: 'us-1' }),
      ['nodeSelectorTerms[0].matchExpressions[1].values'],
      "Rules 9 and 8: The term's first expression doesn't match, and its second, cores Gt (many), is malformed",
    );
  });

  it('never matches a malformed term, even one that would otherwise match', () => {
    const selector = allOf(expression('zone', 'NotIn', '-1'));
    expectInvalidSelector(
      () => matches(selector, { zone: 'eu-1' }),
      ['nodeSelectorTerms[0].matchExpressions[0].values'],
      "Rule 8: The only term, zone NotIn (-1), is malformed, because -1 isn't a valid label value",
    );
  });

  it('ignores a malformed term when another term matches', () => {
    const disk = { disk: 'ssd' };
    const [bad, good] = [term(malformed), term(ssd)];
    expectResult(
      () => matches(anyOf(good, bad), disk),
      'Rule 9: The first term matches, and the second, cores Gt (many), is malformed, because Gt needs an integer',
    ).toBe(true);
    expectResult(
      () => matches(anyOf(bad, good), disk),
      "Rule 9: The first term, cores Gt (many), is malformed, because Gt needs an integer. The second, disk In (ssd), matches the node's label disk=ssd",
    ).toBe(true);
  });

  it('still throws if a non-matching term comes before or after the malformed one', () => {
    for (const [index, selector] of [
      anyOf(term(malformed), term(ssd)),
      anyOf(term(ssd), term(malformed)),
    ].entries())
      expectInvalidSelector(
        () => matches(selector, { disk: 'hdd' }),
        [`nodeSelectorTerms[${index}].matchExpressions[0].values`],
        `Rules 9 and 8: The term at index ${index}, cores Gt (many), is malformed, and the other one doesn't match`,
      );
  });

  it('throws for too few or too many values', () => {
    for (const requirement of [
      expression('zone', 'NotIn'),
      expression('disk', 'DoesNotExist', 'ssd'),
    ])
      expectInvalidSelector(
        () => matches(allOf(requirement), {}),
        ['nodeSelectorTerms[0].matchExpressions[0].values'],
        `Rule 8: The only term is malformed, because it has the wrong number of values for ${requirement.operator}`,
      );
  });

  it('reports every malformed requirement by its path in the original selector', () => {
    const badKeys = [expression('two words', 'In'), expression('two words', 'Equals')];
    const selector = anyOf(
      {},
      {
        matchFields: [nodeName('In', 'a'), nodeName('In', 'a', 'b')],
        matchExpressions: [ssd, ...badKeys],
      },
      term(expression('cores', 'Gt', '8')),
      term(malformed),
      ...Array(8).fill({}),
      term(malformed),
    );
    expectInvalidSelector(
      () => matches(selector, { disk: 'ssd' }),
      [
        'nodeSelectorTerms[1].matchExpressions[1].key',
        'nodeSelectorTerms[1].matchExpressions[2].operator',
        'nodeSelectorTerms[1].matchFields[1].values',
        'nodeSelectorTerms[3].matchExpressions[0].values',
        'nodeSelectorTerms[12].matchExpressions[0].values',
      ],
      'Rules 9 and 8: No term matches. The term at index 1 has three errors, those at 3 and 12 have one each, and most others are empty',
    );
  });

  it('handles random selectors with malformed terms', async () => {
    const property = fc.property(casesOf(fc.tuple(anyNodes, anyFlawedSelector), 60), (cases) => {
      const calls = cases.flatMap(([allNodes, flawed]) =>
        allNodes.map((testNode) => ({ allNodes, flawed, testNode })),
      );
      const outcomes = batch(
        matchNodeSelector,
        calls.map(({ flawed, testNode }) => [flawed.selector, testNode] as const),
      );
      for (const [i, { allNodes, flawed, testNode }] of calls.entries()) {
        const { goodTerms, badPaths } = flawed;
        const isMatch = matchingNodes(allNodes, anyOf(...goodTerms)).includes(testNode);
        const outcome = outcomes[i]!;
        const actual = 'error' in outcome ? getErrorFields(outcome.error) : outcome.value;
        expect(
          actual,
          `Compared: the result for the node ${testNode.metadata!.name}, or the paths in its error`,
        ).toEqual(badPaths.length > 0 && !isMatch ? badPaths : isMatch);
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
