import { expect, it } from 'vitest';
import { createFakeTest } from '../verdict/testing/fake-record.ts';
import { parseRules } from './brief-rules.ts';
import { splitFailure } from './failure-parts.ts';
import { formatFailure } from './format-failure.ts';

const rules = parseRules('**Put**\n1. One.\n2. Two.\n**Get**\n3. Three.\n4. Four.');
const createFailedTest = (name: string, message: string) =>
  createFakeTest('Get', name, { status: 'failed', message, expected: '1', received: '2' });

it.each([
  ['works (rule 2)', '', [2], ''],
  ['works (rules 1 to 3)', 'A case.', [1, 2, 3], 'A case.'],
  ['works (rules 1, 2 and 4)', 'Rule 4: a case.', [4], 'a case.'],
  ['works', 'rules 1 and 3.', [1, 3], ''],
  ['works', 'A case, rule 1.', [1], 'A case.'],
  ['works', 'Rule 1 says so.', [1], 'Rule 1 says so.'],
  ['works', 'Rule 1: what is sent must be kept.', [1], 'what is sent must be kept.'],
  ['works', 'A case.', [3, 4], 'A case.'],
])('the name “%s” with the message “%s” refers to rules %j', (name, message, numbers, note) => {
  const parts = splitFailure(createFailedTest(name, message), rules);
  expect(parts.rules.map(({ number }) => number)).toEqual(numbers);
  expect(parts).toMatchObject({ name: 'works', note });
});

it.each([
  'Your file remembers state from an earlier call.',
  '`pick` changed its argument `nodes`: it reordered the array.',
  '`store.range` threw a plain `Error`, but here it must throw an `EtcdError`.',
])('blames no rule if the cause is: %s', (cause) => {
  const parts = splitFailure(
    createFailedTest('works (rule 2)', `${cause}\nRule 2: a case.`),
    rules,
  );
  expect(parts).toMatchObject({ name: 'works', cause, rules: [], note: 'a case.' });
});

it('quotes the rule and prints random input after the values', () => {
  const test = createFailedTest('works (rule 2)', 'A case.\nFound with random input.\n[7]');
  expect(formatFailure(test, { rules, fold: true })).toMatch(
    /^✗ Get: works\n {2}Rule 2: Two\.\n\n {2}A case\.\n.*expected.*received.*\[7\]$/s,
  );
});

it('ranks the rule that mentions the differing field first', () => {
  const all = parseRules('**Get**\n1. Add.\n2. `size` is a sum.\n3. Sort.');
  const differences = [{ at: '[2].size', expected: '1', received: '2' }];
  const test = { ...createFailedTest('works (rules 1 and 2)', ''), differences };
  expect(splitFailure(test, all).mostRelevant.map(({ number }) => number)).toEqual([2, 1]);
  expect(formatFailure(test)).toContain('size in item [2] of the array');
});

it('quotes only the rule that the note blames, even if another one mentions the field', () => {
  const all = parseRules('**Get**\n1. `size` is a sum.\n2. An empty list has no result.');
  const differences = [{ at: 'size', expected: null, received: '0' }];
  const test = { ...createFailedTest('works (rules 1, 2)', 'Rule 2: an empty list.'), differences };
  expect(splitFailure(test, all).rules.map(({ number }) => number)).toEqual([2]);
});

it('leads with the rule whose other tests fail too', () => {
  const test = createFailedTest('works (rules 3 and 4)', '');
  const tests = [test, createFakeTest('Get', 'a (rule 3)'), createFailedTest('b (rule 4)', '')];
  expect(formatFailure(test, { rules, tests })).toContain('Rule 4: Four.\n  Rule 3: Three.');
});

it("keeps the suite's order if the other tests don't tell the rules apart", () => {
  const test = createFailedTest('works', 'Rules 4 and 3: A case.');
  expect(formatFailure(test, { rules })).toContain('Rule 4: Four.\n  Rule 3: Three.');
});

it('lists the calling lines after the location', () => {
  const at = { file: 'a.ts', line: 6, column: 1 };
  const test = { ...createFailedTest('works', ''), at, calledFrom: [9, 12] };
  expect(formatFailure(test)).toContain('a.ts:6:1, called from lines 9, 12');
});
