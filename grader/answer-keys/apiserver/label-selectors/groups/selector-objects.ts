import { type FieldError, InvalidSelectorError, type LabelSelector } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { fromLabelSelector, matchesSelector } from '#exercise/apiserver/label-selectors';
import { callAll, copyBack } from '#suite';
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
    expect(
      fromLabelSelector(selector),
      'Rule 14: The result must be sorted by key (sortRequirements), even without matchExpressions',
    ).toEqual([requirement('app', '=', 'web'), requirement('tier', '=', '')]);
  });

  it('handles a dozen matchLabels entries', () => {
    const keys = 'abcdefghijkl'.split('');
    const matchLabels = Object.fromEntries(keys.map((key) => [key, '1']));
    const actual = fromLabelSelector({ matchLabels });
    expect(actual, 'Rule 14').toEqual(keys.map((key) => requirement(key, '=', '1')));
  });

  it('converts the four operators to in, notin, exists and !', () => {
    const selector = expressions(
      ['d', 'In', 'y', 'x', 'y'],
      ['c', 'NotIn', 'x'],
      ['b', 'Exists'],
      ['a', 'DoesNotExist'],
    );
    expect(
      fromLabelSelector(selector),
      'Rule 14: The requirements must be sorted by key, but their values stay as they are, with any duplicates',
    ).toEqual([
      requirement('a', '!'),
      requirement('b', 'exists'),
      requirement('c', 'notin', 'x'),
      requirement('d', 'in', 'y', 'x', 'y'),
    ]);
    const withoutValues = { matchExpressions: [{ key: 'b', operator: 'Exists' }] };
    expect(fromLabelSelector(withoutValues), 'Rule 14').toEqual([requirement('b', 'exists')]);
  });

  it('uses both parts, with matchLabels first for the same key', () => {
    const selector = { matchLabels: { app: 'web' }, ...expressions(['app', 'NotIn', 'db']) };
    expect(fromLabelSelector(selector), 'Rule 14').toEqual([
      requirement('app', '=', 'web'),
      requirement('app', 'notin', 'db'),
    ]);
    const contradictory = { matchLabels: { app: 'web' }, ...expressions(['app', 'NotIn', 'web']) };
    expect(matchesSelector(selector, { app: 'web' }), 'Rule 14').toBe(true);
    expect(
      matchesSelector(contradictory, { app: 'web' }),
      "Rule 14: matchLabels holds, but matchExpressions doesn't",
    ).toBe(false);
  });

  it('sorts like sortRequirements: uppercase first, and stable for the same key', () => {
    const selector = {
      matchLabels: { b: '1', B: '2', a: '3' },
      ...expressions(['a', 'NotIn', 'x'], ['a', 'In', '3'], ['a', 'NotIn', 'y']),
    };
    const requirements = fromLabelSelector(selector);
    expect(
      requirements?.map(({ key, operator }) => `${key} ${operator}`),
      "Rule 14. Compared: each returned requirement's key and operator",
    ).toEqual(['B =', 'a =', 'a notin', 'a in', 'a notin', 'b =']);
    expect(requirements, 'Rule 14').toEqual([
      requirement('B', '=', '2'),
      requirement('a', '=', '3'),
      requirement('a', 'notin', 'x'),
      requirement('a', 'in', '3'),
      requirement('a', 'notin', 'y'),
      requirement('b', '=', '1'),
    ]);
  });

  it('matches nothing if the selector is missing', () => {
    expect(fromLabelSelector(undefined), 'Rule 15').toBeUndefined();
    expect(matchesSelector(undefined, { app: 'web' }), 'Rule 15').toBe(false);
    expect(matchesSelector(undefined, undefined), 'Rule 15').toBe(false);
  });

  it('matches everything if the selector is empty', () => {
    for (const empty of [{}, { matchLabels: {} }, { matchLabels: {}, matchExpressions: [] }]) {
      expect(fromLabelSelector(empty), 'Rule 15').toEqual([]);
      expect(matchesSelector(empty, { app: 'web' }), 'Rule 15').toBe(true);
      expect(matchesSelector(empty, undefined), 'Rule 15').toBe(true);
    }
  });

  it('throws for a malformed selector, whatever the labels are', () => {
    const selector = { matchLabels: { app: 'web' }, ...expressions(['tier', 'In']) };
    const expectedField = 'matchExpressions[0].values';
    expectInvalid(() => fromLabelSelector(selector), expectedField, 'In needs a value');
    for (const labels of [{ app: 'web' }, { app: 'db' }, undefined])
      expectInvalid(() => matchesSelector(selector, labels), expectedField, 'In needs a value');
    const invalidValue = { matchLabels: { app: 'no blanks' } };
    expectInvalid(() => fromLabelSelector(invalidValue), 'matchLabels', 'its value has a space');
    expectInvalid(
      () => matchesSelector(invalidValue, { app: 'web' }),
      'matchLabels',
      'its value has a space',
    );
  });

  it('throws for an unknown operator instead of returning false', () => {
    for (const operator of ['Gt', 'in', '', 'constructor'])
      expectInvalid(
        () => fromLabelSelector(expressions(['app', operator, '1'])),
        'matchExpressions[0].operator',
        `"${operator}" isn't In, NotIn, Exists or DoesNotExist`,
      );
  });

  it("matches a Deployment's own Pods and no others", () => {
    const selector = { matchLabels: { app: 'web' }, ...expressions(['canary', 'DoesNotExist']) };
    const selects = (labels: Record<string, string>) => matchesSelector(selector, labels);
    expect(
      selects({ app: 'web', 'pod-template-hash': '5d4' }),
      'Rule 14: Both requirements hold',
    ).toBe(true);
    expect(
      selects({ app: 'web', canary: '' }),
      "Rules 14 and 3: The canary label exists, though it's empty",
    ).toBe(false);
    expect(selects({ app: 'api' }), "Rule 14: The app label isn't web").toBe(false);
  });

  it('requires the label to exist when selecting an empty value', () => {
    for (const selector of [{ matchLabels: { app: '' } }, expressions(['app', 'In', '', 'web'])]) {
      expect(matchesSelector(selector, { app: '' }), 'Rule 2: The label exists, but is empty').toBe(
        true,
      );
      for (const labels of [{ tier: 'db' }, undefined])
        expect(matchesSelector(selector, labels), "Rule 2: There's no app label").toBe(false);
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
      expect(matchesSelector(selector, { app: 'web', tier: '' }), 'Rules 14, 2 and 3').toBe(
        expected,
      );
  });

  it('matches an object with no labels if the selector only excludes', () => {
    const selector = expressions(['tier', 'NotIn', 'test'], ['canary', 'DoesNotExist']);
    expect(
      matchesSelector(selector, undefined),
      'Rule 1: There are no labels, so both NotIn and DoesNotExist hold',
    ).toBe(true);
  });

  it('matches random selector objects against labels that satisfy every entry', async () => {
    const property = fc.property(casesOf(anySelectorObject, 800), (cases) => {
      const results = callAll(
        cases.map(([labels, selector]) => ({ on: matchesSelector, args: [selector, labels] })),
      );
      for (const [i, [labels, selector]] of cases.entries())
        expect(results[i], 'Rules 14 and 2').toBe(
          selectBySelector([labels], selector).length === 1,
        );
    });
    await fc.assert(property, { numRuns: 1 });
  });

  it("doesn't modify the selector or the labels", () => {
    const both = {
      matchLabels: { b: '1', a: '2' },
      ...expressions(['d', 'Exists'], ['c', 'In', 'y', 'x']),
    };
    for (const selector of [both, { matchLabels: both.matchLabels }]) {
      const input: [LabelSelector, Record<string, string>] = [selector, { b: '1' }];
      const { args } = copyBack(matchesSelector, ...input);
      expect(args, 'Rule 14. Compared: the arguments after the call').toEqual(
        structuredClone(input),
      );
    }
  });
}

/** Expects a call to throw an InvalidSelectorError about this field alone. */
function expectInvalid(call: () => unknown, field: string, why: string): void {
  const note = `Rule 16: checkLabelSelector rejects this selector, because ${why}`;
  let result: unknown;
  try {
    result = call();
  } catch (error) {
    const { name, errors } = error as Error & { errors?: FieldError[] };
    if (name !== 'InvalidSelectorError' || !Array.isArray(errors)) throw error;
    expect(
      errors.map((each) => each.field).join(', '),
      `${note}. Compared: the fields in the InvalidSelectorError's errors`,
    ).toBe(field);
    return;
  }
  expect(() => result, `${note}. Compared: what the call returns or throws`).toThrow(
    InvalidSelectorError,
  );
}
