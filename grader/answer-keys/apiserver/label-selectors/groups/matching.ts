import type { SelectorOperator, SelectorRequirement } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { matches } from '#exercise/apiserver/label-selectors';
import { namesLike } from '#lifelike';
import { callAll, copyBack } from '#suite';
import { selectByRequirements } from '../model.ts';
import { anyLabelSets, anySelector } from '../random-selectors.ts';
import { requirement } from '../requirement.ts';

type Labels = Record<string, string>;

const holds = (labels: Labels, key: string, operator: SelectorOperator, ...values: string[]) =>
  matches([requirement(key, operator, ...values)], labels);

type Case = readonly [why: string, labels: Labels, input: SelectorRequirement, expected: boolean];

/** Evaluates all the cases in one round trip to the sandbox, then checks each result. */
function expectMatches(cases: readonly Case[]): void {
  const results = callAll(
    cases.map(([, labels, input]) => ({ on: matches, args: [[input], labels] })),
  );
  for (const [i, [why, , , expected]] of cases.entries()) expect(results[i], why).toBe(expected);
}

/**
 * Tests `matches(requirements, labels)`. A requirement is one term of a label selector, such as
 * `app=web` (rules 1 to 5 in the exercise's brief.md).
 */
export function testMatching(): void {
  it('matches = and == only on the exact value', () => {
    for (const operator of ['=', '=='] as const) {
      expect(holds({ app: 'web' }, 'app', operator, 'web'), 'Rule 2').toBe(true);
      expect(holds({ app: 'webs' }, 'app', operator, 'web'), 'Rule 2').toBe(false);
    }
  });

  it('matches = with an empty value on an empty label, but not a missing one', () => {
    for (const operator of ['=', '=='] as const) {
      expect(
        holds({ app: '' }, 'app', operator, ''),
        'Rule 2: The label exists, but is empty',
      ).toBe(true);
      expect(holds({ tier: 'db' }, 'app', operator, ''), "Rule 2: There's no app label").toBe(
        false,
      );
    }
  });

  it('matches in on any value in the set, but never on a missing label', () => {
    const isListed = (labels: Labels) => holds(labels, 'app', 'in', 'api', '', 'web');
    expect(isListed({ app: 'api' }), 'Rule 2').toBe(true);
    expect(isListed({ app: 'web' }), 'Rule 2').toBe(true);
    expect(isListed({ app: 'db' }), 'Rule 2').toBe(false);
    expect(isListed({ tier: 'db' }), "Rule 2: There's no app label").toBe(false);
  });

  it('matches != and notin on any other value', () => {
    expect(holds({ app: 'db' }, 'app', '!=', 'web'), 'Rule 2').toBe(true);
    expect(holds({ app: 'web' }, 'app', '!=', 'web'), 'Rule 2').toBe(false);
    const isOther = (app: string) => holds({ app }, 'app', 'notin', 'api', 'web');
    expect(isOther('db'), 'Rule 2').toBe(true);
    expect(isOther('api'), 'Rule 2').toBe(false);
    expect(isOther('web'), 'Rule 2').toBe(false);
  });

  it('matches != and notin when the label is missing', () => {
    expect(holds({ tier: 'db' }, 'app', '!=', 'web'), "Rule 2: There's no app label").toBe(true);
    expect(
      holds({ tier: 'db' }, 'app', '!=', ''),
      "Rule 2: A missing label isn't an empty one",
    ).toBe(true);
    expect(holds({ tier: 'db' }, 'app', 'notin', '', 'web'), "Rule 2: There's no app label").toBe(
      true,
    );
    expect(
      matches([requirement('app', '!=', 'web')], undefined),
      'Rules 2 and 1: There are no labels',
    ).toBe(true);
  });

  it('checks only the key for exists and !, even if the value is empty', () => {
    expect(holds({ app: '' }, 'app', 'exists'), 'Rule 3: The label exists, but is empty').toBe(
      true,
    );
    expect(holds({ tier: 'db' }, 'app', 'exists'), "Rule 3: There's no app label").toBe(false);
    expect(holds({ app: '' }, 'app', '!'), 'Rule 3: The label exists, but is empty').toBe(false);
    expect(holds({ tier: 'db' }, 'app', '!'), "Rule 3: There's no app label").toBe(true);
    expect(
      matches([requirement('app', 'exists')], undefined),
      'Rules 3 and 1: There are no labels',
    ).toBe(false);
    expect(
      matches([requirement('app', '!')], undefined),
      'Rules 3 and 1: There are no labels',
    ).toBe(true);
  });

  it('compares integers rather than strings for gt and lt, and excludes equal values', () => {
    expect(holds({ cores: '16' }, 'cores', 'gt', '9'), 'Rule 4').toBe(true);
    expect(holds({ cores: '16' }, 'cores', 'lt', '9'), 'Rule 4').toBe(false);
    expect(holds({ cores: '9' }, 'cores', 'lt', '16'), 'Rule 4').toBe(true);
    expect(holds({ gpus: '0' }, 'gpus', 'lt', '1'), 'Rule 4').toBe(true);
    expect(holds({ gpus: '1' }, 'gpus', 'gt', '0'), 'Rule 4').toBe(true);
    for (const bound of ['8', '08']) {
      expect(holds({ cores: '8' }, 'cores', 'gt', bound), 'Rule 4: The integers are equal').toBe(
        false,
      );
      expect(holds({ cores: '8' }, 'cores', 'lt', bound), 'Rule 4: The integers are equal').toBe(
        false,
      );
    }
    expect(
      holds({ n: '9007199254740993' }, 'n', 'gt', '9007199254740992'),
      'Rule 4: These integers are too large for a Number, but not for integerOf',
    ).toBe(true);
    expect(
      holds({ n: '9007199254740992' }, 'n', 'lt', '9007199254740993'),
      'Rule 4: These integers are too large for a Number, but not for integerOf',
    ).toBe(true);
  });

  it("doesn't match gt or lt on a missing or non-integer label", () => {
    expect(holds({}, 'cores', 'gt', '4'), "Rule 4: There's no cores label").toBe(false);
    expect(holds({}, 'cores', 'lt', '4'), "Rule 4: There's no cores label").toBe(false);
    for (const cores of ['', 'many', '8cores', '0x8', '9223372036854775808']) {
      expect(holds({ cores }, 'cores', 'gt', '4'), `Rule 4: integerOf("${cores}") is NaN`).toBe(
        false,
      );
      expect(holds({ cores }, 'cores', 'lt', '9'), `Rule 4: integerOf("${cores}") is NaN`).toBe(
        false,
      );
    }
  });

  it('handles every operator on an object with no labels', () => {
    for (const operator of ['=', '==', 'in', 'gt', 'lt', 'notin'] as const)
      expect(
        matches([requirement('cores', operator, '4')], undefined),
        `Rules 1 and ${['gt', 'lt'].includes(operator) ? 4 : 2}: There are no labels`,
      ).toBe(operator === 'notin');
  });

  it('compares an empty value like any other', () => {
    expectMatches([
      ['Rule 2', { app: '' }, requirement('app', '!=', ''), false],
      ['Rule 2', { app: '' }, requirement('app', 'notin', 'a', ''), false],
      ['Rule 2', { app: '' }, requirement('app', 'in', 'a', ''), true],
      ['Rule 2', { app: '' }, requirement('app', '!=', 'web'), true],
      ['Rule 2', { app: 'web' }, requirement('app', '=', ''), false],
    ]);
  });

  it("doesn't confuse gt with lt, and ignores leading zeros", () => {
    expectMatches([
      ['Rule 4', { cores: '3' }, requirement('cores', 'gt', '4'), false],
      ['Rule 4', { cores: '016' }, requirement('cores', 'gt', '15'), true],
      ['Rule 4', { cores: '016' }, requirement('cores', 'lt', '100'), true],
    ]);
  });

  it('compares keys and values as whole, case-sensitive strings', () => {
    const long = 'a'.repeat(62);
    const keys = [...namesLike('app').slice(1), 'App', 'example.com/app', `${long}.io/app`];
    const values = [...namesLike('web').slice(1), 'Web', 'web.', 'web_1'];
    const longKey = `${long}.example.com/a`;
    expectMatches([
      ...keys.flatMap((key): Case[] => [
        ['Rule 3', { [key]: 'web' }, requirement('app', 'exists'), false],
        ['Rule 3', { app: 'web' }, requirement(key, 'exists'), false],
      ]),
      ...values.flatMap((app): Case[] => [
        ['Rule 2', { app }, requirement('app', '=', 'web'), false],
        ['Rule 2', { app }, requirement('app', 'notin', 'db', 'web'), true],
      ]),
      [
        'Rule 2: The values differ in their 63rd letter',
        { app: `${long}a` },
        requirement('app', '=', `${long}b`),
        false,
      ],
      [
        'Rule 3: The required key is one letter longer',
        { [longKey]: '' },
        requirement(`${longKey}b`, 'exists'),
        false,
      ],
      ["Rule 2: 016 isn't the string 16", { size: '016' }, requirement('size', '=', '16'), false],
    ]);
  });

  it('requires every requirement to hold, even several on the same key', () => {
    const both = [requirement('app', '=', 'web'), requirement('tier', '!=', 'test')];
    expect(matches(both, { app: 'web', tier: 'live' }), 'Rule 1: Both hold').toBe(true);
    expect(
      matches(both, { app: 'web', tier: 'test' }),
      'Rule 1: Only the first requirement holds',
    ).toBe(false);
    expect(
      matches(both, { app: 'db', tier: 'live' }),
      'Rule 1: Only the second requirement holds',
    ).toBe(false);
    const neither = [requirement('app', '!=', 'a'), requirement('app', '!=', 'b')];
    expect(matches(neither, { app: 'a' }), 'Rule 1: Only the second requirement holds').toBe(false);
    expect(matches(neither, { app: 'b' }), 'Rule 1: Only the first requirement holds').toBe(false);
    expect(matches(neither, { app: 'c' }), 'Rule 1').toBe(true);
  });

  it('handles a dozen values and a dozen requirements', () => {
    const dozen = Array.from({ length: 12 }, (_, i) => `v${i}`);
    expect(holds({ app: 'v11' }, 'app', 'in', ...dozen), 'Rule 2: v11 is the last value').toBe(
      true,
    );
    const all = dozen.map((key) => requirement(key, '!'));
    expect(matches(all, { v11: '' }), "Rule 1: The last requirement, !v11, doesn't hold").toBe(
      false,
    );
  });

  it('matches everything if there are no requirements', () => {
    expect(matches([], { app: 'web' }), 'Rule 1').toBe(true);
    expect(matches([], undefined), 'Rule 1').toBe(true);
  });

  it("doesn't modify the requirements", () => {
    const requirements = [requirement('b', 'in', 'y', 'x'), requirement('a', '!')];
    const { args } = copyBack(matches, requirements, { b: 'x' });
    expect(args[0], 'Rule 1. Compared: the requirements after the call').toEqual(requirements);
  });

  it('finds the label "constructor" only if the object really has it', () => {
    expect(
      holds({ app: 'web' }, 'constructor', 'exists'),
      'Rule 5: The labels only inherit constructor, as every object does',
    ).toBe(false);
    expect(
      holds({ app: 'web' }, 'constructor', '!'),
      'Rule 5: The labels only inherit constructor, as every object does',
    ).toBe(true);
    const acme = { constructor: 'acme' };
    expect(holds(acme, 'constructor', '=', 'acme'), 'Rule 5').toBe(true);
  });

  it('agrees with a set-based model on random selectors', async () => {
    const property = fc.property(casesOf(fc.tuple(anyLabelSets, anySelector), 60), (cases) => {
      const calls = cases.flatMap(([all, { requirements }]) =>
        all.map((labels) => ({ all, requirements, labels })),
      );
      const results = callAll(
        calls.map(({ requirements, labels }) => ({ on: matches, args: [requirements, labels] })),
      );
      for (const [i, { all, requirements, labels }] of calls.entries())
        expect(results[i], 'Rules 1 to 5').toBe(
          selectByRequirements(all, requirements).includes(labels),
        );
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
