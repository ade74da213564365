import type { GradingRules } from '../inputs/assignment/grading-rules.ts';
import type { JobSummary, StoredLearner } from '../store/parse-rows.ts';

/** An assignment with one exercise worth 10 points, and no deadline. */
export const fakeRules: GradingRules = {
  title: 'Week 1',
  exercises: [{ id: 'etcd/watch', title: 'Watch', points: 10 }],
  dueMs: null,
  late: null,
  feedback: 'class',
  goals: [],
  timeZone: null,
  attempts: 'last',
  count: 'tests',
  weight: 1,
  excused: [],
};

/** Creates a student who is on the roster and has submitted a zip file. */
export function createFakeLearner(
  id: string,
  overrides: Partial<StoredLearner> = {},
): StoredLearner {
  return {
    id,
    name: id,
    email: '',
    group: '',
    extension: null,
    entry: `/in/${id}`,
    kind: 'zip',
    tree: 't',
    submittedMs: 0,
    problem: null,
    remarks: [],
    inRoster: true,
    ...overrides,
  };
}

/** Creates a finished job for the exercise in `fakeRules`, with 60 of 100 points. */
export function createFakeJob(id: string, overrides: Partial<JobSummary> = {}): JobSummary {
  return {
    id,
    exercise: 'etcd/watch',
    done: true,
    status: 'failed',
    points: 60,
    maxPoints: 100,
    aside: null,
    ...overrides,
  };
}
