import type { NodeSelector } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { matchNodeSelector } from '#exercise/scheduler/node-affinity';
import { batch } from '#suite';
import { matchingNodes } from '../model.ts';
import { allOf, anyOf, expression, node, nodeName, term } from '../objects.ts';
import { anyFlawedSelector, anyNodes } from '../random-selectors.ts';
import { captureOutcome, getErrorFields, invalidSelectorOutcome } from '../selector-errors.ts';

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
    const expected = invalidSelectorOutcome('nodeSelectorTerms[0].matchExpressions[0].values');
    expect(
      captureOutcome(() => matches(allOf(malformed), { cores: '8' })),
      'rule 9: Gt (many)',
    ).toEqual(expected);
  });

  it('throws for a malformed requirement even if its term would fail anyway', () => {
    const selector = allOf(expression('zone', 'In', 'eu-1'), malformed);
    expect(
      captureOutcome(() => matches(selector, { zone: 'us-1' })),
      "rule 8: the zone doesn't match",
    ).toEqual(invalidSelectorOutcome('nodeSelectorTerms[0].matchExpressions[1].values'));
  });

  it('never matches a malformed term, even one that would otherwise match', () => {
    const selector = allOf(expression('zone', 'NotIn', '-1'));
    expect(
      captureOutcome(() => matches(selector, { zone: 'eu-1' })),
      'rule 8: zone NotIn (-1)',
    ).toEqual(invalidSelectorOutcome('nodeSelectorTerms[0].matchExpressions[0].values'));
  });

  it('ignores a malformed term when another term matches', () => {
    const disk = { disk: 'ssd' };
    const [bad, good] = [term(malformed), term(ssd)];
    expect(matches(anyOf(good, bad), disk), 'rule 9: the malformed term is last').toBe(true);
    expect(matches(anyOf(bad, good), disk), 'rule 9: the malformed term is first').toBe(true);
  });

  it('still throws if a non-matching term comes before or after the malformed one', () => {
    for (const [index, selector] of [
      anyOf(term(malformed), term(ssd)),
      anyOf(term(ssd), term(malformed)),
    ].entries())
      expect(
        captureOutcome(() => matches(selector, { disk: 'hdd' })),
        'rule 9: no term matches',
      ).toEqual(invalidSelectorOutcome(`nodeSelectorTerms[${index}].matchExpressions[0].values`));
  });

  it('throws for too few or too many values', () => {
    for (const requirement of [
      expression('zone', 'NotIn'),
      expression('disk', 'DoesNotExist', 'ssd'),
    ])
      expect(
        captureOutcome(() => matches(allOf(requirement), {})),
        `rule 8: ${requirement.operator}`,
      ).toEqual(invalidSelectorOutcome('nodeSelectorTerms[0].matchExpressions[0].values'));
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
    expect(
      captureOutcome(() => matches(selector, { disk: 'ssd' })),
      'rules 8 and 9: all errors, in order',
    ).toEqual(
      invalidSelectorOutcome(
        'nodeSelectorTerms[1].matchExpressions[1].key',
        'nodeSelectorTerms[1].matchExpressions[2].operator',
        'nodeSelectorTerms[1].matchFields[1].values',
        'nodeSelectorTerms[3].matchExpressions[0].values',
        'nodeSelectorTerms[12].matchExpressions[0].values',
      ),
    );
  });

  it('handles random selectors with malformed terms', () => {
    const property = fc.property(casesOf(fc.tuple(anyNodes, anyFlawedSelector), 60), (cases) => {
      const calls = cases.flatMap(([allNodes, flawed]) =>
        allNodes.map((testNode) => ({ allNodes, flawed, testNode })),
      );
      const outcomes = batch(
        matchNodeSelector,
        calls.map(({ flawed, testNode }) => [flawed.selector, testNode] as const),
      );
      for (const [i, { allNodes, flawed, testNode }] of calls.entries()) {
        const { selector, goodTerms, badPaths } = flawed;
        const isMatch = matchingNodes(allNodes, anyOf(...goodTerms)).includes(testNode);
        const outcome = outcomes[i]!;
        const actual = 'error' in outcome ? getErrorFields(outcome.error) : outcome.value;
        expect(
          actual,
          `${JSON.stringify(selector)} on ${JSON.stringify(testNode.metadata)}`,
        ).toEqual(badPaths.length > 0 && !isMatch ? badPaths : isMatch);
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}
