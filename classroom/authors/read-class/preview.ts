import { createTempFolder, removeTempFolder } from '../../../platform/index.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import {
  type AssignmentTimeZones,
  formatDateTime,
} from '../../inputs/assignment/format-date-time.ts';
import type { UploadTime } from '../../uploads/times/upload-time.ts';
import {
  type LearnerSubmissions,
  type LoadedAttempt,
  listUploadTimes,
} from '../attempts/class-submissions.ts';
import { findExerciseFiles } from '../attempts/find-exercise-files.ts';
import { formatAttempt, formatLearner } from '../attempts/format-learner.ts';
import type { Findings } from './findings.ts';
import { type ReadClassOptions, readClass, type StoredClass } from './read-class.ts';

/** The result of a dry run: which files would be graded for which student. */
export interface Preview extends Findings {
  /** One paragraph per student: their name, followed by indented details. */
  readonly learners: readonly string[];
  readonly skipped: readonly string[];
  readonly submitted: readonly LearnerSubmissions[];
}

/** Reads the submissions directory as a grading run would, but doesn't store or grade anything. */
export async function previewClass(
  options: Omit<ReadClassOptions, 'trees'>,
  stored: StoredClass | undefined,
): Promise<Preview> {
  const trees = createTempFolder('course-preview-');
  try {
    const { assignment } = options;
    const { submitted, findings } = await readClass({ ...options, trees }, stored);
    const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
    return {
      ...findings,
      learners: submitted.learners.map((learner) =>
        describeLearner(learner, exercises, assignment),
      ),
      skipped: submitted.skipped,
      submitted: submitted.learners,
    };
  } finally {
    removeTempFolder(trees);
  }
}

function describeLearner(
  learner: LearnerSubmissions,
  exercises: readonly string[],
  assignment: Assignment,
): string {
  const { attempts, matchReasons, inRoster } = learner;
  const times = listUploadTimes(learner, assignment);
  const lines = [
    ...(inRoster ? matchReasons : []),
    ...attempts.flatMap((attempt, index) => [
      `${formatAttempt(attempt)}, ${summarizeTime(times[index]!, assignment)}`,
      ...listFiles(attempt, exercises),
    ]),
    ...(attempts.length === 0 ? ['nothing submitted'] : []),
  ];
  return [formatLearner(learner), ...lines.map((line) => `  ${line}`)].join('\n');
}

function summarizeTime({ ms, reason }: UploadTime, zones: AssignmentTimeZones): string {
  if (reason.kind === 'mark') return reason.mark.isLate ? 'marked late' : 'not marked late';
  if (ms === null) return 'submitted at an unknown time';
  return `${reason.kind === 'files' ? 'files dated' : 'submitted'} ${formatDateTime(ms, zones)}`;
}

function listFiles(attempt: LoadedAttempt, exercises: readonly string[]): string[] {
  return [...findExerciseFiles(attempt, exercises)].map(([id, result]) => {
    const file =
      'file' in result
        ? result.file
        : { 'not-submitted': 'not submitted', 'not-gradable': 'unclear' }[result.missing];
    return `  ${id}: ${file}`;
  });
}
