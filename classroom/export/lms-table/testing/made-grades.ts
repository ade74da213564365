import type { RosterLearner } from '../../../assignment/roster-learner.ts';
import { type Gradebook, gradebook } from '../../../gradebook/gradebook.ts';
import type { JobSummary, StoredLearner } from '../../../store/read-rows.ts';
import type { FilledFile } from '../filled-file.ts';
import { readKnownNames, writeKnownNames } from '../known-names.ts';

/** A learner of a made class: `percent` of the points, null when the work could not be graded. */
export interface MadeLearner extends Partial<RosterLearner> {
  readonly id: string;
  readonly percent: number | null;
}

/** The grades of a class with one exercise of 10 points in the assignment "Week 1". */
export function madeGrades(learners: readonly MadeLearner[]): Gradebook {
  const rules = {
    title: 'Week 1',
    exercises: [{ id: 'etcd/watch', title: 'Watch', points: 10 }],
    dueMs: null,
    late: null,
    feedback: 'class' as const,
  };
  const made = gradebook(rules, {
    learners: learners.map(storedLearner),
    works: learners.map(({ id }) => {
      return { learner: id, exercise: 'etcd/watch', job: id, missing: null };
    }),
    jobs: learners.map(jobOf),
    overrides: [],
  });
  const rows = made.rows.map((row, index) => {
    return { ...row, excused: learners[index]!.excused ?? false };
  });
  return { ...made, rows };
}

/** A file to be filled in for such a class. */
export function madeFile(
  learners: readonly MadeLearner[],
  text: string | Uint8Array,
  options: Partial<FilledFile> = {},
): FilledFile {
  const known = writeKnownNames(learners as unknown as readonly RosterLearner[]);
  const bytes = typeof text === 'string' ? Buffer.from(text) : text;
  return { bytes, path: 'g.csv', namesOf: readKnownNames(known), ...options };
}

function storedLearner({ id, name, excused }: MadeLearner): StoredLearner {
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

function jobOf({ id, percent }: MadeLearner): JobSummary {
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
