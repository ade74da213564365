import type { RosterLearner } from '../../../assignment/roster-learner.ts';
import { computeGradebook, type Gradebook } from '../../../gradebook/gradebook.ts';
import type { JobSummary, StoredLearner } from '../../../store/parse-rows.ts';
import { parseKnownNames, serializeKnownNames } from '../known-names.ts';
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
  const rules = {
    title: 'Week 1',
    exercises: [{ id: 'etcd/watch', title: 'Watch', points: 10 }],
    dueMs: null,
    late: null,
    feedback: 'class' as const,
  };
  const grades = computeGradebook(rules, {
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
  const namesJson = serializeKnownNames(learners as unknown as readonly RosterLearner[]);
  const bytes = typeof text === 'string' ? Buffer.from(text) : text;
  return { bytes, path: 'g.csv', getNames: parseKnownNames(namesJson), ...options };
}

function toStoredLearner({ id, name, excused }: FakeLearner): StoredLearner {
  return {
    id,
    name: name ?? id,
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
    ...(excused && { excused }),
  };
}

function toJobSummary({ id, percent }: FakeLearner): JobSummary {
  return {
    id,
    exercise: 'etcd/watch',
    done: true,
    points: percent ?? 0,
    maxPoints: 100,
    status: percent === null ? 'error' : percent === 100 ? 'passed' : 'failed',
    durationMs: 1,
    aside: null,
  };
}
