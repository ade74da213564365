import type { FieldError, LabelSelector } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { fromLabelSelector, matchesSelector } from '#exercise/apiserver/label-selectors';
import { batch, copyBack } from '#suite';
import { selectBySelector } from '../model.ts';
import { anySelectorObject } from '../random-selectors.ts';
import { requirement } from '../requirement.ts';

const expressions = (...list: [key: string, operator: string, ...values: string[]][]) => ({
  matchExpressions: list.map(([key, operator, ...values]) => ({ key, operator, values })),
});

/**
 * Tests LabelSelector objects, with `matchLabels` and `matchExpressions` (rules 14 to 16 in the
 * exercise's brief.md). `fromLabelSelector` converts one to a sorted list of requirements (key,
 * operator and values), and `matchesSelector` evaluates one against labels.
 */
export function testSelectorObjects(): void {
  it('converts each matchLabels entry to an = requirement', () => {
    const selector = { matchLabels: { tier: '', app: 'web' } };
    expect(fromLabelSelector(selector), 'rule 14: matchLabels').toEqual([
      requirement('app', '=', 'web'),
      requirement('tier', '=', ''),
    ]);
  });

  it('handles a dozen matchLabels entries', () => {
    const keys = 'abcdefghijkl'.split('');
    const matchLabels = Object.fromEntries(keys.map((key) => [key, '1']));
    const actual = fromLabelSelector({ matchLabels });
    expect(actual, 'rule 14: all entries').toEqual(keys.map((key) => requirement(key, '=', '1')));
  });

  it('converts the four operators to in, notin, exists and !', () => {
    const selector = expressions(
      ['d', 'In', 'y', 'x', 'y'],
      ['c', 'NotIn', 'x'],
      ['b', 'Exists'],
      ['a', 'DoesNotExist'],
    );
    expect(fromLabelSelector(selector), 'rule 14: matchExpressions').toEqual([
      requirement('a', '!'),
      requirement('b', 'exists'),
      requirement('c', 'notin', 'x'),
      requirement('d', 'in', 'y', 'x', 'y'),
    ]);
    const withoutValues = { matchExpressions: [{ key: 'b', operator: 'Exists' }] };
    expect(fromLabelSelector(withoutValues), 'rule 14: no values').toEqual([
      requirement('b', 'exists'),
    ]);
  });

  it('uses both parts, with matchLabels first for the same key', () => {
    const selector = { matchLabels: { app: 'web' }, ...expressions(['app', 'NotIn', 'db']) };
    expect(fromLabelSelector(selector), 'rule 14: both parts').toEqual([
      requirement('app', '=', 'web'),
      requirement('app', 'notin', 'db'),
    ]);
    const contradictory = { matchLabels: { app: 'web' }, ...expressions(['app', 'NotIn', 'web']) };
    expect(matchesSelector(selector, { app: 'web' }), 'rule 14: both hold').toBe(true);
    expect(matchesSelector(contradictory, { app: 'web' }), 'rule 14: only one holds').toBe(false);
  });

  it('sorts like sortRequirements: uppercase first, and stable for the same key', () => {
    const selector = {
      matchLabels: { b: '1', B: '2', a: '3' },
      ...expressions(['a', 'NotIn', 'x'], ['a', 'In', '3'], ['a', 'NotIn', 'y']),
    };
    expect(fromLabelSelector(selector), 'rule 14: the order').toEqual([
      requirement('B', '=', '2'),
      requirement('a', '=', '3'),
      requirement('a', 'notin', 'x'),
      requirement('a', 'in', '3'),
      requirement('a', 'notin', 'y'),
      requirement('b', '=', '1'),
    ]);
  });

  it('matches nothing if the selector is missing', () => {
    expect(fromLabelSelector(undefined), 'rule 15: no selector').toBeUndefined();
    expect(matchesSelector(undefined, { app: 'web' }), 'rule 15: no selector').toBe(false);
    expect(matchesSelector(undefined, undefined), 'rule 15: no selector, no labels').toBe(false);
  });

  it('matches everything if the selector is empty', () => {
    for (const empty of [{}, { matchLabels: {} }, { matchLabels: {}, matchExpressions: [] }]) {
      const why = `rule 15: ${JSON.stringify(empty)}`;
      expect(fromLabelSelector(empty), why).toEqual([]);
      expect(matchesSelector(empty, { app: 'web' }), why).toBe(true);
      expect(matchesSelector(empty, undefined), `${why}, no labels`).toBe(true);
    }
  });

  it('throws for a malformed selector, whatever the labels are', () => {
    const selector = { matchLabels: { app: 'web' }, ...expressions(['tier', 'In']) };
    const expectedFields = ['matchExpressions[0].values'];
    expect(
      invalidFields(() => fromLabelSelector(selector)),
      'rule 16: fromLabelSelector',
    ).toEqual(expectedFields);
    for (const labels of [{ app: 'web' }, { app: 'db' }, undefined])
      expect(
        invalidFields(() => matchesSelector(selector, labels)),
        `rule 16: matchesSelector with the labels ${JSON.stringify(labels)}`,
      ).toEqual(expectedFields);
    const invalidValue = { matchLabels: { app: 'no blanks' } };
    expect(
      invalidFields(() => fromLabelSelector(invalidValue)),
      'rule 16: an invalid label value in matchLabels',
    ).toEqual(['matchLabels']);
    expect(
      invalidFields(() => matchesSelector(invalidValue, { app: 'web' })),
      'rule 16: matchesSelector with an invalid label value',
    ).toEqual(['matchLabels']);
  });

  it('throws for an unknown operator instead of returning false', () => {
    for (const operator of ['Gt', 'in', '', 'constructor'])
      expect(
        invalidFields(() => fromLabelSelector(expressions(['app', operator, '1']))),
        `rule 16: the operator "${operator}"`,
      ).toEqual(['matchExpressions[0].operator']);
  });

  it("matches a Deployment's own Pods and no others", () => {
    const selector = { matchLabels: { app: 'web' }, ...expressions(['canary', 'DoesNotExist']) };
    const selects = (labels: Record<string, string>) => matchesSelector(selector, labels);
    expect(selects({ app: 'web', 'pod-template-hash': '5d4' }), 'its own Pod').toBe(true);
    expect(selects({ app: 'web', canary: '' }), 'a Pod with the canary label').toBe(false);
    expect(selects({ app: 'api' }), "another app's Pod").toBe(false);
  });

  it('requires the label to exist when selecting an empty value', () => {
    for (const selector of [{ matchLabels: { app: '' } }, expressions(['app', 'In', '', 'web'])]) {
      const why = `rule 2: ${JSON.stringify(selector)}`;
      expect(matchesSelector(selector, { app: '' }), why).toBe(true);
      for (const labels of [{ tier: 'db' }, undefined])
        expect(matchesSelector(selector, labels), `${why}, no app label`).toBe(false);
    }
  });

  it('supports every operator in matchesSelector, and requires every entry to hold', () => {
    const cases: [LabelSelector, boolean][] = [
      [expressions(['app', 'In', 'db', 'web']), true],
      [expressions(['app', 'In', 'db']), false],
      [expressions(['app', 'NotIn', 'db', 'web']), false],
      [expressions(['tier', 'Exists']), true],
      [expressions(['constructor', 'Exists']), false],
      [expressions(['constructor', 'DoesNotExist']), true],
      [expressions(['app', 'Exists'], ['tier', 'DoesNotExist']), false],
      [expressions(['app', 'In', 'db'], ['app', 'In', 'web']), false],
      [{ matchLabels: { app: 'web', tier: 'db' } }, false],
      [{ matchLabels: { app: 'db' }, ...expressions(['app', 'In', 'web']) }, false],
    ];
    for (const [selector, expected] of cases)
      expect(matchesSelector(selector, { app: 'web', tier: '' }), 'rules 1 to 3 and 14').toBe(
        expected,
      );
  });

  it('matches an object with no labels if the selector only excludes', () => {
    const selector = expressions(['tier', 'NotIn', 'test'], ['canary', 'DoesNotExist']);
    expect(matchesSelector(selector, undefined), 'rules 1 to 3: there are no labels').toBe(true);
  });

  it('matches random selector objects against labels that satisfy every entry', () => {
    const property = fc.property(casesOf(anySelectorObject, 800), (cases) => {
      const results = batch(
        matchesSelector,
        cases.map(([labels, selector]) => [selector, labels]),
      );
      for (const [i, [labels, selector]] of cases.entries())
        expect(results[i], 'rules 2 and 14: each entry must hold').toEqual({
          value: selectBySelector([labels], selector).length === 1,
        });
    });
    fc.assert(property, { numRuns: 1 });
  });

  it("doesn't modify the selector or the labels", () => {
    const both = {
      matchLabels: { b: '1', a: '2' },
      ...expressions(['d', 'Exists'], ['c', 'In', 'y', 'x']),
    };
    for (const selector of [both, { matchLabels: both.matchLabels }]) {
      const input: [LabelSelector, Record<string, string>] = [selector, { b: '1' }];
      const { args } = copyBack(matchesSelector, ...input);
      expect(args, 'rule 14: the arguments').toEqual(structuredClone(input));
    }
  });
}

/**
 * Returns the invalid fields from the InvalidSelectorError that a call throws, or the call's result
 * if it doesn't throw.
 */
function invalidFields(call: () => unknown): unknown {
  try {
    return { returned: call() };
  } catch (error) {
    const { name, errors } = error as Error & { errors?: FieldError[] };
    if (name !== 'InvalidSelectorError' || !Array.isArray(errors)) throw error;
    return errors.map(({ field }) => field);
  }
}
