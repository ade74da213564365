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

it('lists the other failed tests, and quotes their rules once', () => {
  const tests = [fail('A', 'one (rule 1)'), fail('B', 'two (rule 2)'), fail('B', 'three (rule 2)')];
  expect(explain(tests)?.others).toEqual([
    '✗ two (rule 2)',
    '✗ three (rule 2)',
    'Rule 2: Stop at the limit.',
  ]);
});

it('shows every call of a long test, since any of them may be the deciding input', () => {
  const did = Array.from({ length: 50 }, (_, i) => `add(${i})`);
  expect(explain([fail('A', 'long', { did })])?.failure.match(/add\(\d+\)/g)).toEqual(did);
});

it('rejects a change that fails most of a small suite', () => {
  expect(explain([fail('A', 'one'), fail('A', 'two')], rules, 1)).toBeNull();
});

it('uses the test itself as the topic if there are no rules', () => {
  expect(explain([fail('A', 'starts at 0')], [])?.topics).toEqual(['A > starts at 0']);
});

it.each([
  ['breaks nothing', [createFakeTest('A', 'passes')]],
  ['fails nine tests', [...'123456789'].map((name) => fail('A', name))],
  ['crashes', [fail('A', 'one', { received: 'TypeError: x is undefined' })]],
])('rejects a change that %s', (_, tests) => {
  expect(explain(tests)).toBeNull();
});
