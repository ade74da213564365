import { expect, it } from 'vitest';
import { judgeSteps, stepsOf } from '../../../../../grader/index.ts';
import { plainText } from '../../../../text/line.ts';
import { passedRecord } from '../../../fixture/records.ts';
import type { ResultRecord, TestResult } from '../../../ports.ts';
import { foldsOf } from '../exercise-state.ts';
import { verdictParts } from './verdict-parts.ts';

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

function screen(height: number, worked: string[] = [], folds = foldsOf(record)): string[] {
  const parts = verdictParts(record, folds, {
    width: 74,
    height,
    simulation: false,
    points,
    rules: {},
    lesson: undefined,
    hinted: new Set(),
    steps: judgeSteps(stepsOf({ points }), tests, worked),
    picture: null,
    attempts: 1,
    pathOf: (file) => file,
  });
  return parts.flatMap(({ lines }) => lines.map(plainText)).slice(0, height);
}

it('in a low pane the passed steps share a row, and the failing call is seen', () => {
  expect(screen(12)).toEqual([
    '✓ Step 2 of 4 works: Get',
    '▸ Step 3 of 4: Delete',
    '  50 of 100 points, 3 of 5 tests, attempt 1',
    '  ✓ Steps 1 and 2    2/2   50 of 50 points',
    '▾ ✗ Delete           1/2    0 of 40 points',
    '    You get 0 points here until the test below passes.',
    '  ▾ ✗ counts',
    '      expected  1',
    '      received  0',
    '      did       … 3 earlier calls; t replays all',
    '                store.put("c")',
    '                store.delete("a") -> 0',
  ]);
});

it('each step has its row in a high pane, and once the failure is folded', () => {
  const row = '  ✓ Get       1/1   30 of 30 points';
  expect(screen(30)).toContain(row);
  expect(screen(12, [], { ...foldsOf(record), unfolded: [] })).toContain(row);
});

it('the headline names the step of the failure below it, also if a later step broke', () => {
  expect(screen(12, ['Watch']).slice(0, 2)).toEqual([
    '▸ Step 3 of 4: Delete',
    '✗ Step 4 worked before and fails now, too. Begin with step 3.',
  ]);
});
