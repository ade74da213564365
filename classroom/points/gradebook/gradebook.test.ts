import { describe, expect, it } from 'vitest';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { createFakeJob, createFakeLearner, fakeRules } from '../../testing/fake-rows.ts';
import { getScoreHistogram } from './class-summary.ts';
import { computeGradebook, type GradebookInput } from './gradebook.ts';

const rules: GradingRules = {
  ...fakeRules,
  dueMs: 1_000_000,
  late: { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100 },
};
const ada = createFakeLearner('ada', { name: 'Ada' });
const graded = createFakeJob('a');
const createInput = (change: Partial<GradebookInput> = {}): GradebookInput => ({
  learners: [ada],
  works: [{ learner: 'ada', exercise: 'etcd/watch', job: 'a', missing: null }],
  jobs: [graded],
  overrides: [],
  ...change,
});
const getCell = (change: Partial<GradebookInput>, gradingRules = rules) =>
  computeGradebook(gradingRules, createInput(change)).rows[0]!.cells[0]!;

describe('a gradebook cell', () => {
  it("scales the test score to the assignment's points", () => {
    expect(getCell({})).toMatchObject({ status: 'failed', points: 6, of: 10, earned: 6 });
  });

  it('applies the late penalty, and drops it when the policy or the extension changes', () => {
    const late = { learners: [{ ...ada, submittedMs: 1_000_001 }] };
    expect(getCell(late)).toMatchObject({ points: 5.4, earned: 6 });
    expect(getCell(late, { ...rules, late: null })).toMatchObject({ points: 6 });
    expect(
      getCell({ learners: [{ ...ada, submittedMs: 1_000_001, extension: { hours: 1 } }] }),
    ).toMatchObject({ points: 6 });
  });

  it("uses the teacher's latest override, regardless of the score", () => {
    const override = { learner: 'ada', exercise: 'etcd/watch', reason: 'r', atMs: 1 };
    const overrides = [
      { ...override, points: 1 },
      { ...override, points: 9 },
    ];
    expect(getCell({ overrides })).toMatchObject({ points: 9, earned: 6, override: { points: 9 } });
    const removed = [...overrides, { ...override, points: null }];
    expect(getCell({ overrides: removed })).toMatchObject({ points: 6, override: null });
  });

  it.each([
    ['waiting', { jobs: [{ ...graded, done: false, status: null, points: 0, maxPoints: 0 }] }],
    ['not-gradable', { jobs: [{ ...graded, status: null, points: 0, maxPoints: 0, aside: 'x' }] }],
    ['not-gradable', { jobs: [{ ...graded, status: 'error' as const, points: 0 }] }],
    [
      'not-submitted',
      {
        works: [
          { learner: 'ada', exercise: 'etcd/watch', job: null, missing: 'not-submitted' as const },
        ],
      },
    ],
    [
      'not-gradable',
      {
        works: [
          { learner: 'ada', exercise: 'etcd/watch', job: null, missing: 'not-gradable' as const },
        ],
      },
    ],
    ['not-submitted', { works: [] }],
  ])("is %s when there's no verdict", (status, change) => {
    expect(getCell(change)).toMatchObject({ status, points: 0 });
  });
});

it('the histogram includes every student, even those above full marks', () => {
  const rows = [0, 0.99, 1, 5, 9, 9.5, 10, 12].map((total) => ({ total }));
  expect(getScoreHistogram({ rows, of: 10, rules } as never)).toEqual([
    2, 1, 0, 0, 0, 1, 0, 0, 0, 4,
  ]);
});
