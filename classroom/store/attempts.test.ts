import { describe, expect, it } from 'vitest';
import type { GradingRules } from '../inputs/assignment/grading-rules.ts';
import { describeBetterAttempt } from '../points/gradebook/better-attempts.ts';
import { computeGradebook, type GradebookInput } from '../points/gradebook/gradebook.ts';
import { createFakeJob, createFakeLearner, fakeRules } from '../testing/fake-rows.ts';
import type { StoredWork } from './parse-rows.ts';

const rules: GradingRules = {
  ...fakeRules,
  exercises: [
    { id: 'etcd/watch', title: 'Watch', points: 10 },
    { id: 'etcd/lease', title: 'Lease', points: 10 },
  ],
  dueMs: 1000,
  late: { percentPerDay: 50, graceMinutes: 0, atMostPercent: 100 },
  feedback: 'class',
};
const ada = createFakeLearner('ada', { submittedMs: 2000 });
/** Creates a job whose id is its points. */
const job = (points: number) => createFakeJob(`${points}`, { points, maxPoints: 10 });
const work = (exercise: string, attempt: number, points: number | null): StoredWork => ({
  learner: 'ada',
  exercise,
  attempt,
  submittedMs: attempt * 600,
  late: null,
  job: points === null ? null : `${points}`,
  missing: points === null ? 'not-submitted' : null,
});
const row = (works: StoredWork[], change: Partial<GradingRules> = {}, chosen?: number) => {
  const choice = { learner: 'ada', about: 'attempt' as const, reason: '', atMs: 1 };
  const input: GradebookInput = {
    learners: [ada],
    works,
    jobs: [2, 4, 6, 8].map(job),
    overrides: [],
    decisions: chosen === undefined ? [] : [{ ...choice, value: chosen }],
  };
  return computeGradebook({ ...rules, ...change }, input).rows[0]!;
};
const cells = (...args: Parameters<typeof row>) => row(...args).cells;

// Attempt 1 is on time. Attempts 2 and 3 are late and lose 50%.
describe('with several attempts', () => {
  it('the last one counts, with its own late penalty', () => {
    const [watch] = cells([work('etcd/watch', 1, 6), work('etcd/watch', 2, 8)]);
    expect(watch).toMatchObject({ points: 4, percentOff: 50, attempt: 2, attempts: 2 });
  });

  it('the best one after the late penalty counts if the assignment says so', () => {
    const works = [work('etcd/watch', 1, 6), work('etcd/watch', 2, 8), work('etcd/watch', 3, 2)];
    const [watch] = cells(works, { attempts: 'best' });
    expect(watch).toMatchObject({ points: 6, percentOff: 0, attempt: 1 });
    expect(cells(works, { attempts: 'best', late: null })[0]).toMatchObject({ points: 8 });
  });

  it('resubmitting one exercise keeps the older file for the other', () => {
    const works = [
      work('etcd/watch', 1, 6),
      work('etcd/lease', 1, 4),
      work('etcd/watch', 2, 8),
      work('etcd/lease', 2, null),
    ];
    expect(cells(works)).toMatchObject([
      { points: 4, attempt: 2 },
      { points: 4, attempt: 1, percentOff: 0 },
    ]);
  });

  it("resubmitting an unchanged file doesn't make it late", () => {
    const [watch] = cells([work('etcd/watch', 1, 6), work('etcd/watch', 2, 6)]);
    expect(watch).toMatchObject({ points: 6, percentOff: 0, attempt: 1 });
    const reverted = [work('etcd/watch', 1, 6), work('etcd/watch', 2, 8), work('etcd/watch', 3, 6)];
    expect(
      cells(reverted)[0],
      'but a file that was changed and then reverted is late',
    ).toMatchObject({ points: 3 });
  });

  it("the teacher's choice overrides the rule, and an exercise submitted only later still counts", () => {
    const works = [
      work('etcd/watch', 1, 2),
      work('etcd/lease', 1, null),
      work('etcd/watch', 2, 8),
      work('etcd/lease', 2, 8),
    ];
    for (const attempts of ['last', 'best'] as const)
      expect(cells(works, { attempts }, 1)).toMatchObject([
        { points: 2, attempt: 1 },
        { points: 4, attempt: 2 },
      ]);
  });
});

describe('the note about a better attempt', () => {
  const watch = [work('etcd/watch', 1, 6), work('etcd/watch', 2, 8)];

  it('offers to choose that attempt if no exercise would lose points', () => {
    const works = [...watch, work('etcd/lease', 1, null), work('etcd/lease', 2, 8)];
    expect(describeBetterAttempt(row(works))).toMatch(/10 points instead of 8.*attempt ada 1 /s);
  });

  it('offers manual points if another exercise has improved', () => {
    const works = [...watch, work('etcd/lease', 1, 2), work('etcd/lease', 2, 8)];
    expect(describeBetterAttempt(row(works))).toContain(
      'class override ada etcd/watch 6 --no-late-penalty',
    );
  });

  it('is left out for a tie, under the best rule, and while the new work is ungraded', () => {
    expect(describeBetterAttempt(row([work('etcd/watch', 1, 4), watch[1]!]))).toBeNull();
    expect(describeBetterAttempt(row(watch, { attempts: 'best' }))).toBeNull();
    expect(describeBetterAttempt(row([watch[0]!, work('etcd/watch', 2, 9)]))).toBeNull();
  });
});

it('a late mark without a time gets the minimum penalty', () => {
  const marked = { ...work('etcd/watch', 1, 6), submittedMs: null, late: true };
  const learners = [{ ...ada, submittedMs: null }];
  const input = { learners, works: [marked], jobs: [job(6)], overrides: [] };
  expect(computeGradebook(rules, input).rows[0]).toMatchObject({
    lateMs: 0,
    percentOff: 50,
    total: 3,
  });
  const onTime = { ...input, works: [{ ...marked, late: false }] };
  expect(computeGradebook(rules, onTime).rows[0]).toMatchObject({ percentOff: 0, total: 6 });
});
