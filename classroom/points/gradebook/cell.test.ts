import { describe, expect, it } from 'vitest';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import type { Override } from '../../store/adjustments.ts';
import type { JobSummary, StoredWork } from '../../store/parse-rows.ts';
import { createFakeJob, createFakeLearner, fakeRules } from '../../testing/fake-rows.ts';
import { createFakeAttempt } from '../../testing/fake-teams.ts';
import { describeBetterAttempt, scoreAttempt } from './better-attempts.ts';
import {
  getDatedAttempt,
  getShareByTests,
  isDecided,
  listAllGroups,
  type ShareCalculator,
  takesPenalty,
} from './cell.ts';
import { computeGradebook, type GradebookInput, type GradebookRow } from './gradebook.ts';

const exercise = 'etcd/watch';
const ada = createFakeLearner('ada');
const rules: GradingRules = {
  ...fakeRules,
  dueMs: 1000,
  late: { percentPerDay: 50, graceMinutes: 0, atMostPercent: 100 },
};
const twoExercises = [...rules.exercises, { id: 'etcd/lease', title: 'Lease', points: 10 }];
const unfinished: Readonly<Record<string, Partial<JobSummary>>> = {
  waiting: { done: false, status: null },
  error: { status: 'error', aside: 'The tests crashed.' },
};

/** The tests have the groups `a` and `b`. Manual points for either are added to the job's. */
const getShare: ShareCalculator = (_, job, groups) =>
  groups
    .filter(({ group }) => group === 'a' || group === 'b')
    .reduce((share, { points }) => share + points / 100, getShareByTests(job));

interface Options
  extends Partial<Pick<GradingRules, 'attempts' | 'count' | 'exercises' | 'groupPoints'>>,
    Partial<GradebookInput> {}

/** Grades Ada's attempts, such as `6, 8 late, waiting`. A late one loses half of its points. */
function grade(history: string, options: Options = {}): GradebookRow {
  const results = history.split(', ').map((text) => text.split(' '));
  const jobs = results.map(([result], index) =>
    createFakeJob(`${index}`, {
      points: Number(result) || 0,
      maxPoints: 10,
      ...unfinished[result!],
    }),
  );
  const works = results.map(
    ([result, late], index): StoredWork => ({
      learner: 'ada',
      exercise,
      attempt: index + 1,
      submittedMs: (late ? 2000 : 0) + index,
      ...(result === 'missing'
        ? { job: null, missing: 'not-submitted' }
        : { job: `${index}`, missing: null }),
    }),
  );
  const attempts = works.map((_, index) =>
    createFakeAttempt(`ada-${index + 1}`, { number: index + 1 }),
  );
  const uploads = new Map([['ada', attempts]]);
  const all = { learners: [ada], works, jobs, uploads, overrides: [], getShare, ...options };
  return computeGradebook({ ...rules, ...options }, all).rows[0]!;
}

const gradeCell = (...args: Parameters<typeof grade>) => grade(...args).cells[0]!;

/** Creates manual points that were set while an attempt counted. The late penalty applies to them. */
function mark(points: number | null, attempt: number, fields: Partial<Override> = {}): Override {
  const upload = { key: `ada-${attempt}`, name: `ada-${attempt}` };
  return {
    learner: 'ada',
    exercise,
    points,
    upload,
    beforeLateness: true,
    reason: '',
    atMs: 0,
    ...fields,
  };
}

const markGroup = (group: string, points: number | null, attempt: number = 1): Override =>
  mark(points, attempt, { group, beforeLateness: false });

const choose = (value: number): Options => ({
  decisions: [{ learner: 'ada', about: 'attempt', value, reason: '', atMs: 0 }],
});

describe('manual points', () => {
  it.each([
    [true, 4.5],
    [undefined, 9],
  ])('with beforeLateness %s turn 9 late points into %d', (beforeLateness, points) => {
    const cell = gradeCell('2 late', { overrides: [mark(9, 1, { beforeLateness })] });
    expect(cell).toMatchObject({ points, earned: 2 });
    expect(takesPenalty(cell)).toBe(points < 9);
    expect(cell.override).toEqual({ points: 9, reason: '', beforeLateness });
  });

  it.each<[string, Override[], number, string[], string[]?]>([
    ['count', [markGroup('a', 20), markGroup('b', 10)], 5, ['a', 'b']],
    ['can be removed', [markGroup('a', 20), markGroup('a', null)], 2, []],
    ["don't count if the tests lack it", [markGroup('a', 20), markGroup('z', 10)], 4, ['a'], ['z']],
    ['give way to points for the exercise', [markGroup('a', 20), mark(9, 1)], 9, [], ['a']],
  ])('for a test group %s', (_, overrides, points, counted, ignored) => {
    const cell = gradeCell('2', { overrides });
    expect(cell.points).toBe(points);
    expect(cell.groups.map(({ group }) => group)).toEqual(counted);
    expect(cell.ignoredGroups?.map(({ group }) => group)).toEqual(ignored);
    expect(listAllGroups(cell).map(({ group }) => group)).toEqual([...counted, ...(ignored ?? [])]);
  });
});

describe('under the best rule, the attempt that was marked', () => {
  it.each<[string, string, Override[], object]>([
    [
      'keeps counting if a late one would cost points',
      '2, 8 late',
      [mark(9, 1)],
      { attempt: 1, points: 9 },
    ],
    ['also does so for a test group', '2, 6 late', [markGroup('a', 60)], { attempt: 1, points: 8 }],
    ['gives way to a better one', '2, 4', [markGroup('a', 60)], { attempt: 2, points: 10 }],
    ['gives way to one that earns the same', '2, 8', [mark(9, 1)], { attempt: 2, points: 9 }],
    ['takes its own penalty', '2, 8 late', [mark(9, 2)], { attempt: 2, points: 4.5 }],
    [
      'is the one with points for the exercise',
      '2, 8 late',
      [markGroup('a', 10, 2), mark(9, 1)],
      { attempt: 1 },
    ],
    [
      'waits for a new one if only a group is marked',
      '2, waiting',
      [markGroup('a', 60)],
      { status: 'waiting' },
    ],
    [
      "doesn't wait if the exercise is marked",
      '2, waiting late',
      [mark(9, 1)],
      { attempt: 1, points: 9 },
    ],
    ['has no say if its upload is gone', '2, 8 late', [mark(9, 7)], { attempt: 2 }],
  ])('%s', (_, history, overrides, expected) => {
    expect(gradeCell(history, { attempts: 'best', overrides })).toMatchObject(expected);
  });

  it("gives way to the teacher's choice", () => {
    const options: Options = { attempts: 'best', overrides: [mark(9, 1)], ...choose(2) };
    expect(gradeCell('2, 8 late', options)).toMatchObject({ attempt: 2, points: 4.5 });
  });
});

it.each<[string, Options, object?]>([
  ['6, 7 late, 9 late, 8 late', {}, { attempt: 3, earned: 9, percentOff: 50 }],
  ['6, 6 late', {}],
  ['6, 8 late', { overrides: [mark(1, 1)] }],
  ['6, 8 late', { overrides: [markGroup('a', 0)] }],
  ['6, 8 late', choose(1)],
])(
  'names the attempt that only lost to its late penalty in %s (%#)',
  (history, options, expected) => {
    const { outscored } = gradeCell(history, { attempts: 'best', ...options });
    expect(outscored).toEqual(expected && expect.objectContaining(expected));
  },
);

describe('the note about a better attempt', () => {
  it.each<[string, string, Options, string]>([
    [
      'the best of the earlier ones',
      '5, 7, 6, 2',
      {},
      'Attempt 2 would earn 7 points instead of 2',
    ],
    [
      'the marked one',
      '2, 2, 8 late',
      { overrides: [mark(9, 2)] },
      'Attempt 2 would earn 9 points instead of 4.5',
    ],
  ])('names %s', (_, history, options, expected) => {
    expect(describeBetterAttempt(grade(history, options))).toContain(expected);
  });

  it.each<[string, string, Options]>([
    ['the teacher has chosen one', '8, 2', choose(2)],
    ['the late one is the one that was marked', '8, 2 late', { overrides: [mark(9, 2)] }],
    ['the student is excused', '8, 2', { learners: [{ ...ada, excused: true }] }],
  ])('is left out if %s', (_, history, options) => {
    expect(describeBetterAttempt(grade(history, options))).toBeNull();
  });
});

it.each<[string, Options, object | null]>([
  ['8 late, 2 late', {}, { attempt: 1, points: 4, pointsIfOnTime: 8 }],
  ['8 late', {}, { attempt: 1, points: 4, pointsIfOnTime: 8 }],
  ['8 late', { overrides: [mark(6, 1)] }, { attempt: 1, points: 3, pointsIfOnTime: 6 }],
  ['error, 2', { overrides: [mark(6, 2)] }, { attempt: 1, points: 6, pointsIfOnTime: 6 }],
  ['error, 2', {}, null],
  ['error, 2', { exercises: twoExercises }, null],
  ['waiting', {}, null],
])('says what choosing the first attempt of %s would earn (%#)', (history, options, expected) => {
  expect(scoreAttempt(grade(history, options), 1)).toEqual(expected);
});

it('counts only the attempts that include the exercise', () => {
  expect(gradeCell('6, missing, 8')).toMatchObject({ attempt: 3, attempts: 2 });
  expect(gradeCell('missing, missing')).toMatchObject({
    attempt: null,
    attempts: 0,
    lateMs: 0,
    percentOff: 0,
  });
});

it('says why a job was set aside, and has no grade for it until the teacher sets one', () => {
  expect(gradeCell('error')).toMatchObject({ status: 'not-gradable', aside: 'The tests crashed.' });
  expect(grade('error').undecided).toBe(10);
  expect(grade('error', { overrides: [mark(6, 1)] })).toMatchObject({ undecided: 0, total: 6 });
});

it('says if the file that counts is the stub', () => {
  const attempts = [[exercise], []].map((stubs) => ({ time: { ms: 0 }, stubs }));
  const evidence = new Map([['ada', { attempts, extension: '', excused: '' }]]);
  expect(gradeCell('0', { evidence }).isStub).toBe(true);
  expect(gradeCell('0, 6', { evidence }).isStub).toBeUndefined();
});

it("names the unit that earns points, unless it's the test", () => {
  expect(gradeCell('6', { count: 'steps' }).count).toBe('steps');
  expect(gradeCell('6').count).toBeUndefined();
});

it.each([
  ['the exercise', mark(9, 1, { worth: 20 })],
  ['a test group', { ...markGroup('a', 9), worth: 20 }],
])('holds the grade if %s is no longer worth what it was when it was marked', (_, override) => {
  const cell = gradeCell('2', { overrides: [override], groupPoints: { [exercise]: { a: 50 } } });
  expect(cell).toMatchObject({ held: true, override: null });
  expect(listAllGroups(cell)).toEqual([]);
  expect(isDecided(cell)).toBe(false);
});

it('dates work that has not changed by the upload that first had it', () => {
  const second = createFakeAttempt('ada-2', { number: 2, unchangedSince: { [exercise]: 1 } });
  const uploads = new Map([['ada', [createFakeAttempt('ada-1'), second]]]);
  const cell = gradeCell('6, 6 late', { uploads });
  expect(cell).toMatchObject({ attempt: 2, points: 6 });
  expect(getDatedAttempt(cell)).toBe(1);
  expect(getDatedAttempt(gradeCell('6, 6 late'))).toBe(2);
});
