import { describe, expect, it } from 'vitest';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { createFakeJob, createFakeLearner, fakeRules } from '../../testing/fake-rows.ts';
import { listGradeChanges } from './changes.ts';
import { computeGradebook, type GradebookInput } from './gradebook.ts';

const ada = createFakeLearner('ada', { name: 'Ada' });
const job = (id: string, points: number) => createFakeJob(id, { points, maxPoints: 10 });
const work = (id: string) => ({ learner: 'ada', exercise: 'etcd/watch', job: id, missing: null });
const createInput = (id: string, points: number): GradebookInput => {
  return { learners: [ada], works: [work(id)], jobs: [job(id, points)], overrides: [] };
};
const before = computeGradebook(fakeRules, createInput('a', 6));
const jobs = {
  a: { submission: 's1', suite: 't1', version: '1' },
  b: { submission: 's2', suite: 't1', version: '1' },
  c: { submission: 's1', suite: 't2', version: '2' },
};
const diffGrades = (after: GradebookInput, change: Partial<GradingRules> = {}) =>
  listGradeChanges(
    before,
    computeGradebook({ ...fakeRules, ...change }, after),
    (id) => jobs[id as 'a'],
  );

it('reports a changed grade with its reasons', () => {
  expect(diffGrades(createInput('b', 8))).toEqual([
    {
      learner: 'ada',
      name: 'Ada',
      before: '6 of 10',
      after: '8 of 10',
      reasons: ['etcd/watch: 6 of 10 -> 8 of 10, because a different file counts'],
    },
  ]);
  expect(diffGrades(createInput('c', 8))[0]!.reasons[0]).toMatch(
    /because its tests changed, and the course version changed from 1 to 2$/,
  );
});

it.each([
  [
    'a changed rule',
    createInput('a', 6),
    { exercises: [{ ...fakeRules.exercises[0]!, points: 20 }] },
    /worth 20/,
  ],
  [
    'a manual override',
    { ...createInput('a', 6), overrides: [{ ...work('a'), points: 9, reason: 'r', atMs: 1 }] },
    {},
    /points were set manually/,
  ],
  ['an excuse', { ...createInput('a', 6), learners: [{ ...ada, excused: true }] }, {}, /^excused$/],
  ['a removed file', { ...createInput('a', 6), works: [] }, {}, /no longer in the folder/],
  ['a student who left', { ...createInput('a', 6), learners: [] }, {}, /no longer in the class/],
])('reports %s as the reason', (_, after, change, reason) => {
  expect(diffGrades(after, change).map((gradeChange) => gradeChange.reasons.join())).toEqual([
    expect.stringMatching(reason),
  ]);
});

it("lists a new student's grade, but no unchanged grades", () => {
  expect(diffGrades(createInput('b', 6))).toEqual([]);
  const bob = { ...ada, id: 'bob' };
  expect(diffGrades({ ...createInput('a', 6), learners: [ada, bob] })).toMatchObject([
    {
      learner: 'bob',
      before: 'no grade',
      after: '0 of 10',
      reasons: ['new in the class, and submitted nothing'],
    },
  ]);
});

describe('a changed late penalty', () => {
  const day = 86_400_000;
  const due = {
    dueMs: 0,
    timeZone: 'UTC',
    late: { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100 },
  };
  const late = { ...createInput('a', 10), learners: [{ ...ada, submittedMs: 2 * day }] };
  const time = { ms: 0, source: 'commit', detail: 'commit 1234567' } as const;
  const evidence = new Map([
    ['ada', { attempts: [{ time, stubs: [] }], extension: 'the roster', excused: 'the roster' }],
  ]);

  it.each<[string, Partial<GradebookInput>, Partial<GradingRules>]>([
    [
      'the submission time changed from 3 Jan 1970, 00:00 UTC to 1 Jan 1970, 00:00 UTC (commit 1234567)',
      { learners: [ada], evidence },
      {},
    ],
    [
      'the extension changed from none to 3 Jan 1970, 00:00 UTC (extended by the roster)',
      { learners: [{ ...late.learners[0]!, extension: { days: 2 } }], evidence },
      {},
    ],
    [
      'the deadline changed from 1 Jan 1970, 00:00 UTC to 3 Jan 1970, 00:00 UTC',
      {},
      { dueMs: 2 * day },
    ],
    ['the late policy changed', {}, { late: null }],
  ])('reports that %s', (cause, changed, rule) => {
    const [change] = listGradeChanges(
      computeGradebook({ ...fakeRules, ...due }, late),
      computeGradebook({ ...fakeRules, ...due, ...rule }, { ...late, ...changed }),
      () => jobs.a,
    );
    expect(change!.reasons).toEqual([
      `etcd/watch: 8 of 10 -> 10 of 10, because ${cause}, so the late penalty is 0% instead of 20%`,
    ]);
  });
});

it.each<[string, Partial<StoredLearner>]>([
  ['the team changed from none to "Red"', { group: 'Red' }],
  ['the submission changed from "ada" to "ada.zip"', { entry: '/in/ada.zip' }],
])('reports that %s when different work counts', (cause, changed) => {
  const [change] = diffGrades({ ...createInput('b', 8), learners: [{ ...ada, ...changed }] });
  expect(change!.reasons[0]).toContain(`because ${cause}, and a different file counts`);
});

it('reports the source of an excuse', () => {
  expect(diffGrades(createInput('a', 6), { excused: ['ada'] })[0]!.reasons).toEqual([
    'excused by the assignment',
  ]);
});
