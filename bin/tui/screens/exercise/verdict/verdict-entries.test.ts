import { expect, it } from 'vitest';
import { evaluateSteps, getExerciseSteps, parseRules } from '../../../../../grader/index.ts';
import { plainText } from '../../../../../text/line.ts';
import { passedRecord } from '../../../fixture/records.ts';
import type { ResultRecord, TestResult } from '../../../ports.ts';
import { initialFolds } from '../exercise-state.ts';
import { verdictEntries } from './verdict-entries.ts';

const points = { Put: 20, Get: 30, Delete: 40, Watch: 10 };
const passing = (group: string): TestResult => ({
  ...passedRecord.tests[0]!,
  id: `${group} > works`,
  group,
});
const failing = (group: string): TestResult => ({
  ...passing(group),
  id: `${group} > counts`,
  name: 'counts',
  status: 'failed',
  expected: '1',
  received: '0',
  did: [
    'new Store()',
    'store.put("a")',
    'store.put("b")',
    'store.put("c")',
    'store.delete("a") -> 0',
  ],
});
const tests = [
  passing('Put'),
  passing('Get'),
  failing('Delete'),
  passing('Delete'),
  failing('Watch'),
];
const groups = Object.entries(points).map(([group, worth], i) => ({
  group,
  worth,
  earned: i < 2 ? worth : 0,
}));
const record: ResultRecord = { ...passedRecord, status: 'failed', points: 50, groups, tests };

const rules = parseRules('**Delete**\n\n1. `delete` counts the keys.\n2. It keeps the past.');

function renderFirstScreen(
  height: number,
  changes: Partial<TestResult> = {},
  passedBefore: string[] = [],
  output = '',
) {
  const changed = { ...record, output, tests: tests.with(2, { ...tests[2]!, ...changes }) };
  const entries = verdictEntries(changed, initialFolds(changed), {
    minutes: 30,
    width: 74,
    height,
    watchMode: 'scene',
    screenReader: false,
    points,
    rules,
    hasLesson: false,
    groupsWithHints: new Set(),
    steps: evaluateSteps(getExerciseSteps({ points }), tests, passedBefore),
    preview: null,
    pathOf: (file) => file,
  });
  return entries.flatMap(({ lines }) => lines.map(plainText)).slice(0, height);
}

it("shows a failure's step, rule, note, values and last calls, in that order", () => {
  expect(renderFirstScreen(10, { name: 'counts (rule 1)', message: 'Rule 1: one key.' })).toEqual([
    '  ✓ Steps 1 and 2 pass (press w to watch it run)',
    '▾ ✗ Step 3 of 4: Delete',
    '  ▾ ✗ counts',
    '    rule 1    delete counts the keys.',
    '    note      one key.',
    '    expected  1',
    '    received  0',
    '    calls     store.put("a")',
    '              … 2 more calls; press t to see all',
    '              store.delete("a") -> 0',
  ]);
});

it('shows a recognized cause instead of the rule', () => {
  const message = 'Your file remembers something from an earlier call.\nRule 1.';
  const rows = renderFirstScreen(18, { name: 'counts (rule 1)', message });
  expect(rows[3]).toBe('    Your file remembers something from an earlier call.');
  expect(rows.join('\n')).not.toMatch(/rule/i);
});

const many = (word: string) => Array.from({ length: 40 }, (_, i) => `"${word} number ${i}"`);

it.each<[string, Partial<TestResult>]>([
  ['a long note', { message: many('Pod').join(', ') }],
  ['random input', { message: `Found with random input.\n${many('step').join('\n')}` }],
  ['long values', { expected: `[${many('a').join(', ')}]`, received: `[${many('b').join(', ')}]` }],
  ['multi-line values', { expected: many('a').join('\n'), received: many('b').join('\n') }],
])('keeps both values and the failing call on the first screen with %s', (_, changes) => {
  for (const height of [14, 18])
    expect(renderFirstScreen(height, changes).join('\n')).toMatch(
      /expected.*received.*store\.delete/s,
    );
});

it("drops extra differences to make space for the call's input", () => {
  const differences = ['allowed', 'direction', 'isolatedBy'].map((at, i) => ({
    at,
    expected: `${i}`,
    received: null,
  }));
  const input = Array.from({ length: 7 }, (_, i) => `  policy${i}: {}`);
  const changes = {
    expected: '{\n}',
    differences,
    did: [['decide(policies)', ...input].join('\n')],
  };
  expect(renderFirstScreen(18, changes).join('\n')).toMatch(/allowed \(2 more.*policy6/s);
  expect(renderFirstScreen(40, changes).join('\n')).toMatch(/isolatedBy.*policy6/s);
});

it('starts truncated values at their first difference', () => {
  const list = (last: string) => `[${[...many('a'), last].join(', ')}]`;
  const text = renderFirstScreen(18, { expected: list('"x"'), received: list('"y"') }).join('\n');
  expect(text).toMatch(/expected {2}… .*"x".*received {2}… .*"y"/s);
});

it('reports a step that regressed, even a later one', () => {
  expect(renderFirstScreen(12, {}, ['Delete'])[1]).toBe('▾ ✗ Step 3 of 4: Delete (passed before)');
  expect(renderFirstScreen(12, {}, ['Watch'])[0]).toBe(
    '✗ Step 4 used to pass but now fails too. Fix step 3 first.',
  );
});

it.each([
  ['a\n', ['  Top-level output', '    a']],
  ['a\nb\nc\nd\ne\n', ['▸ Top-level output', '    a', '    b', '    c', '    …']],
])('shows the top-level output %j together with the first failure', (output, rows) => {
  const screen = renderFirstScreen(16, {}, [], output);
  expect(screen.slice(0, rows.length)).toEqual(rows);
  expect(screen).toContain('    received  0');
});
