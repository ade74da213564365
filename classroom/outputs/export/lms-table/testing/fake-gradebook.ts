import type { RosterLearner } from '../../../../inputs/assignment/roster-learner.ts';
import { computeGradebook, type Gradebook } from '../../../../points/gradebook/gradebook.ts';
import { createNameLookup, listKnownNames } from '../../../../store/known-names.ts';
import type { JobSummary, StoredLearner } from '../../../../store/parse-rows.ts';
import { createFakeJob, createFakeLearner, fakeRules } from '../../../../testing/fake-rows.ts';
import type { TableFile } from '../table-file.ts';

/**
 * A student in a fake class. `percent` is their score, or null if their work couldn't be graded.
 */
export interface FakeLearner extends Partial<RosterLearner> {
  readonly id: string;
  readonly percent: number | null;
}

/** Creates a gradebook for the assignment "Week 1", which has one exercise worth 10 points. */
export function createFakeGradebook(learners: readonly FakeLearner[]): Gradebook {
  const grades = computeGradebook(fakeRules, {
    learners: learners.map(toStoredLearner),
    works: learners.map(({ id }) => {
      return { learner: id, exercise: 'etcd/watch', job: id, missing: null };
    }),
    jobs: learners.map(toJobSummary),
    overrides: [],
  });
  const rows = grades.rows.map((row, index) => {
    return { ...row, excused: learners[index]!.excused ?? false };
  });
  return { ...grades, rows };
}

/** Creates a table file to fill in for a fake class. */
export function createFakeTableFile(
  learners: readonly FakeLearner[],
  text: string | Uint8Array,
  options: Partial<TableFile> = {},
): TableFile {
  const names = listKnownNames(learners as unknown as readonly RosterLearner[]);
  const bytes = typeof text === 'string' ? Buffer.from(text) : text;
  return { bytes, path: 'g.csv', getNames: createNameLookup(names), ...options };
}

function toStoredLearner({ id, name, group = '', excused }: FakeLearner): StoredLearner {
  return createFakeLearner(id, { name: name ?? id, group, ...(excused && { excused }) });
}

function toJobSummary({ id, percent }: FakeLearner): JobSummary {
  const status = percent === null ? 'error' : percent === 100 ? 'passed' : 'failed';
  return createFakeJob(id, { points: percent ?? 0, status });
}
