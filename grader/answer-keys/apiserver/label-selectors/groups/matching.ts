import type { SelectorOperator, SelectorRequirement } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { matches } from '#exercise/apiserver/label-selectors';
import { namesLike } from '#lifelike';
import { batch, callAll, copyBack } from '#suite';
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
      expect(holds({ app: 'web' }, 'app', operator, 'web'), 'rule 2: web').toBe(true);
      expect(holds({ app: 'webs' }, 'app', operator, 'web'), 'rule 2: webs').toBe(false);
    }
  });

  it('matches = with an empty value on an empty label, but not a missing one', () => {
    for (const operator of ['=', '=='] as const) {
      expect(holds({ app: '' }, 'app', operator, ''), 'rule 2: an empty value').toBe(true);
      expect(holds({ tier: 'db' }, 'app', operator, ''), 'rule 2: no app label').toBe(false);
    }
  });

  it('matches in on any value in the set, but never on a missing label', () => {
    const isListed = (labels: Labels) => holds(labels, 'app', 'in', 'api', '', 'web');
    expect(isListed({ app: 'api' }), 'rule 2: the first value').toBe(true);
    expect(isListed({ app: 'web' }), 'rule 2: the last value').toBe(true);
    expect(isListed({ app: 'db' }), 'rule 2: a different value').toBe(false);
    expect(isListed({ tier: 'db' }), 'rule 2: no app label').toBe(false);
  });

  it('matches != and notin on any other value', () => {
    expect(holds({ app: 'db' }, 'app', '!=', 'web'), 'rule 2: app!=web').toBe(true);
    expect(holds({ app: 'web' }, 'app', '!=', 'web'), 'rule 2: app!=web').toBe(false);
    const isOther = (app: string) => holds({ app }, 'app', 'notin', 'api', 'web');
    expect(isOther('db'), 'rule 2: a different value').toBe(true);
    expect(isOther('api'), 'rule 2: the first value').toBe(false);
    expect(isOther('web'), 'rule 2: the last value').toBe(false);
  });

  it('matches != and notin when the label is missing', () => {
    expect(holds({ tier: 'db' }, 'app', '!=', 'web'), 'rule 2: no app label').toBe(true);
    expect(holds({ tier: 'db' }, 'app', '!=', ''), "rule 2: missing isn't empty").toBe(true);
    expect(holds({ tier: 'db' }, 'app', 'notin', '', 'web'), 'rule 2: no app label').toBe(true);
    expect(matches([requirement('app', '!=', 'web')], undefined), 'rule 2: no labels').toBe(true);
  });

  it('checks only the key for exists and !, even if the value is empty', () => {
    expect(holds({ app: '' }, 'app', 'exists'), 'rule 3: an empty value').toBe(true);
    expect(holds({ tier: 'db' }, 'app', 'exists'), 'rule 3: no app label').toBe(false);
    expect(holds({ app: '' }, 'app', '!'), 'rule 3: an empty value').toBe(false);
    expect(holds({ tier: 'db' }, 'app', '!'), 'rule 3: no app label').toBe(true);
    expect(matches([requirement('app', 'exists')], undefined), 'rule 3: no labels').toBe(false);
    expect(matches([requirement('app', '!')], undefined), 'rule 3: no labels').toBe(true);
  });

  it('compares integers rather than strings for gt and lt, and excludes equal values', () => {
    expect(holds({ cores: '16' }, 'cores', 'gt', '9'), 'rule 4: 16 > 9').toBe(true);
    expect(holds({ cores: '16' }, 'cores', 'lt', '9'), 'rule 4: 16 < 9').toBe(false);
    expect(holds({ cores: '9' }, 'cores', 'lt', '16'), 'rule 4: 9 < 16').toBe(true);
    expect(holds({ gpus: '0' }, 'gpus', 'lt', '1'), 'rule 4: 0 < 1').toBe(true);
    expect(holds({ gpus: '1' }, 'gpus', 'gt', '0'), 'rule 4: 1 > 0').toBe(true);
    for (const bound of ['8', '08']) {
      expect(holds({ cores: '8' }, 'cores', 'gt', bound), `rule 4: 8 > ${bound}`).toBe(false);
      expect(holds({ cores: '8' }, 'cores', 'lt', bound), `rule 4: 8 < ${bound}`).toBe(false);
    }
    expect(
      holds({ n: '9007199254740993' }, 'n', 'gt', '9007199254740992'),
      'rule 4: large integers',
    ).toBe(true);
    expect(
      holds({ n: '9007199254740992' }, 'n', 'lt', '9007199254740993'),
      'rule 4: large integers',
    ).toBe(true);
  });

  it("doesn't match gt or lt on a missing or non-integer label", () => {
    expect(holds({}, 'cores', 'gt', '4'), 'rule 4: no label > 4').toBe(false);
    expect(holds({}, 'cores', 'lt', '4'), 'rule 4: no label < 4').toBe(false);
    for (const cores of ['', 'many', '8cores', '0x8', '9223372036854775808']) {
      expect(holds({ cores }, 'cores', 'gt', '4'), `rule 4: "${cores}" > 4`).toBe(false);
      expect(holds({ cores }, 'cores', 'lt', '9'), `rule 4: "${cores}" < 9`).toBe(false);
    }
  });

  it('handles every operator on an object with no labels', () => {
    for (const operator of ['=', '==', 'in', 'gt', 'lt', 'notin'] as const)
      expect(
        matches([requirement('cores', operator, '4')], undefined),
        `rules 1 to 4: ${operator}`,
      ).toBe(operator === 'notin');
  });

  it('compares an empty value like any other', () => {
    expectMatches([
      ['rule 2: != with an empty label', { app: '' }, requirement('app', '!=', ''), false],
      [
        'rule 2: notin with an empty label',
        { app: '' },
        requirement('app', 'notin', 'a', ''),
        false,
      ],
      ['rule 2: in with an empty label', { app: '' }, requirement('app', 'in', 'a', ''), true],
      ["rule 2: an empty label isn't web", { app: '' }, requirement('app', '!=', 'web'), true],
      ["rule 2: web isn't empty", { app: 'web' }, requirement('app', '=', ''), false],
    ]);
  });

  it("doesn't confuse gt with lt, and ignores leading zeros", () => {
    expectMatches([
      ['rule 4: 3 > 4', { cores: '3' }, requirement('cores', 'gt', '4'), false],
      ['rule 4: 016 > 15', { cores: '016' }, requirement('cores', 'gt', '15'), true],
      ['rule 4: 016 < 100', { cores: '016' }, requirement('cores', 'lt', '100'), true],
    ]);
  });

  it('compares keys and values as whole, case-sensitive strings', () => {
    const long = 'a'.repeat(62);
    const keys = [...namesLike('app').slice(1), 'App', 'example.com/app', `${long}.io/app`];
    const values = [...namesLike('web').slice(1), 'Web', 'web.', 'web_1'];
    const longKey = `${long}.example.com/a`;
    expectMatches([
      ...keys.flatMap((key): Case[] => [
        [`rule 3: app, on ${key}`, { [key]: 'web' }, requirement('app', 'exists'), false],
        [`rule 3: ${key}, on app`, { app: 'web' }, requirement(key, 'exists'), false],
      ]),
      ...values.flatMap((app): Case[] => [
        [`rule 2: web, on ${app}`, { app }, requirement('app', '=', 'web'), false],
        [
          `rule 2: notin (db, web), on ${app}`,
          { app },
          requirement('app', 'notin', 'db', 'web'),
          true,
        ],
      ]),
      ['rule 2: 63 letters', { app: `${long}a` }, requirement('app', '=', `${long}b`), false],
      ['rule 3: a long key', { [longKey]: '' }, requirement(`${longKey}b`, 'exists'), false],
      ["rule 2: 016 isn't 16", { size: '016' }, requirement('size', '=', '16'), false],
    ]);
  });

  it('requires every requirement to hold, even several on the same key', () => {
    const both = [requirement('app', '=', 'web'), requirement('tier', '!=', 'test')];
    expect(matches(both, { app: 'web', tier: 'live' }), 'rule 1: both hold').toBe(true);
    expect(matches(both, { app: 'web', tier: 'test' }), 'rule 1: only the first').toBe(false);
    expect(matches(both, { app: 'db', tier: 'live' }), 'rule 1: only the second').toBe(false);
    const neither = [requirement('app', '!=', 'a'), requirement('app', '!=', 'b')];
    expect(matches(neither, { app: 'a' }), 'rule 1: app!=a,app!=b on a').toBe(false);
    expect(matches(neither, { app: 'b' }), 'rule 1: app!=a,app!=b on b').toBe(false);
    expect(matches(neither, { app: 'c' }), 'rule 1: app!=a,app!=b on c').toBe(true);
  });

  it('handles a dozen values and a dozen requirements', () => {
    const dozen = Array.from({ length: 12 }, (_, i) => `v${i}`);
    expect(holds({ app: 'v11' }, 'app', 'in', ...dozen), 'rule 2: the last value').toBe(true);
    const all = dozen.map((key) => requirement(key, '!'));
    expect(matches(all, { v11: '' }), 'rule 1: the last requirement').toBe(false);
  });

  it('matches everything if there are no requirements', () => {
    expect(matches([], { app: 'web' }), 'rule 1: labels').toBe(true);
    expect(matches([], undefined), 'rule 1: no labels').toBe(true);
  });

  it("doesn't modify the requirements", () => {
    const requirements = [requirement('b', 'in', 'y', 'x'), requirement('a', '!')];
    const { args } = copyBack(matches, requirements, { b: 'x' });
    expect(args[0], 'rule 1: the input array').toEqual(requirements);
  });

  it('finds the label "constructor" only if the object really has it', () => {
    expect(holds({ app: 'web' }, 'constructor', 'exists'), 'rule 5: no such label').toBe(false);
    expect(holds({ app: 'web' }, 'constructor', '!'), 'rule 5: no such label').toBe(true);
    const acme = { constructor: 'acme' };
    expect(holds(acme, 'constructor', '=', 'acme'), 'rule 5: constructor=acme').toBe(true);
  });

  it('agrees with a set-based model on random selectors', () => {
    const property = fc.property(casesOf(fc.tuple(anyLabelSets, anySelector), 60), (cases) => {
      const calls = cases.flatMap(([all, { requirements }]) =>
        all.map((labels) => ({ all, requirements, labels })),
      );
      const results = batch(
        matches,
        calls.map(({ requirements, labels }) => [requirements, labels] as const),
      );
      for (const [i, { all, requirements, labels }] of calls.entries())
        expect(results[i], JSON.stringify({ requirements, labels })).toEqual({
          value: selectByRequirements(all, requirements).includes(labels),
        });
    });
    fc.assert(property, { numRuns: 1 });
  });
}
