import { expect, it } from 'vitest';
import { parseRules } from '../report/brief-rules.ts';
import type { TestResult } from '../verdict/record.ts';
import { createFakeRecord, createFakeTest } from '../verdict/testing/fake-record.ts';
import { explainChange } from './explain-change.ts';

const rules = parseRules('**A**\n1. Count from zero.\n**B**\n2. Stop at the limit.');
const fail = (group: string, name: string, overrides: Partial<TestResult> = {}) =>
  createFakeTest(group, name, { status: 'failed', expected: '0', received: '1', ...overrides });
const explain = (failed: TestResult[], known = rules, passedCount = 20) => {
  const tests = [...failed, ...Array(passedCount).fill(createFakeTest('A', 'passes'))];
  return explainChange(createFakeRecord({ tests }), () => known);
};

it('answers with the rule, the input and both results, preferring an example to random input', () => {
  const random = fail('B', 'matches a model', { seed: 7 });
  const answer = explain([random, fail('A', 'starts at 0 (rule 1)', { did: ['count([]) -> 1'] })]);
  expect(answer?.topics).toEqual(['rule 1']);
  expect(answer?.failure).toMatch(
    /Rule 1: Count from zero\..*expected +0.*received +1.*count\(\[\]\)/s,
  );
});

it('leads with the rule that fails most often, and quotes the other rules once', () => {
  const answer = explain([
    ...['a', 'b'].map((name) => fail('A', `${name} (rule 1)`)),
    ...['c', 'd', 'e'].map((name) => fail('B', `${name} (rule 2)`)),
  ]);
  expect(answer?.failure).toMatch(/^✗ B: c\n {2}Rule 2/);
  expect(answer?.others).toEqual([
    '✗ a (rule 1)',
    '✗ b (rule 1)',
    '✗ d (rule 2)',
    '✗ e (rule 2)',
    'Rule 1: Count from zero.',
  ]);
});

it("prefers a short failure, but never cuts a long one's input", () => {
  const long = fail('A', 'long', { did: Array.from({ length: 50 }, (_, i) => `add(${i})`) });
  expect(explain([long, fail('A', 'short')])?.failure).toMatch(/^✗ A: short/);
  expect(explain([long])?.failure.match(/add\(\d+\)/g)).toEqual(long.did);
});

it('rejects a change that fails most of a small suite', () => {
  expect(explain([fail('A', 'one'), fail('A', 'two')], rules, 1)).toBeNull();
});

it('uses the test itself as the topic if there are no rules', () => {
  expect(explain([fail('A', 'starts at 0')], [])?.topics).toEqual(['A > starts at 0']);
});

it.each([
  ['breaks nothing', [createFakeTest('A', 'passes')]],
  ['fails eleven tests', [...'abcdefghijk'].map((name) => fail('A', name))],
  ['crashes', [fail('A', 'one', { received: 'TypeError: x is undefined' })]],
])('rejects a change that %s', (_, tests) => {
  expect(explain(tests)).toBeNull();
});
