import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Assignment } from '../assignment/assignment.ts';
import { type AssignmentTimeZones, formatDateTime } from '../assignment/format-date-time.ts';
import { type Extensions, extendArrivals } from '../gradebook/extensions.ts';
import type { LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';
import { findExerciseFiles } from './find-exercise-files.ts';
import { type Findings, listFindings } from './findings.ts';
import { nameAttempt, nameLearner } from './name-learner.ts';
import { type ArrivalsInput, readArrivals } from './read-arrivals.ts';
import { settleTimes } from './settle-times.ts';

/** Who would be graded with what. */
export interface Preview extends Findings {
  /** A paragraph for each learner: their name, then indented lines. */
  readonly learners: readonly string[];
  readonly passedOver: readonly string[];
}

/** Reads a class's folder as for grading; nothing is kept and nothing is graded. */
export async function previewClass(
  input: Omit<ArrivalsInput, 'trees'>,
  assignment: Assignment,
  extensions?: Extensions,
): Promise<Preview> {
  const trees = mkdtempSync(join(tmpdir(), 'course-preview-'));
  try {
    const arrivals = settleTimes(await readArrivals({ ...input, trees }, assignment), assignment);
    const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
    return {
      ...listFindings(extendArrivals(arrivals, extensions), assignment),
      learners: arrivals.learners.map((learner) => describeLearner(learner, exercises, assignment)),
      passedOver: arrivals.skipped,
    };
  } finally {
    rmSync(trees, { recursive: true, force: true });
  }
}

function describeLearner(
  learner: LearnerSubmissions,
  exercises: readonly string[],
  clocks: AssignmentTimeZones,
): string {
  const { attempts, why, inRoster } = learner;
  const lines = [
    ...(inRoster ? why : []),
    ...attempts.flatMap((attempt) => [
      describeTime(attempt, clocks),
      ...listFiles(attempt, exercises),
    ]),
    ...(attempts.length === 0 ? ['nothing submitted'] : []),
  ];
  return [nameLearner(learner), ...lines.map((line) => `  ${line}`)].join('\n');
}

function describeTime(attempt: LoadedAttempt, clocks: AssignmentTimeZones): string {
  const { time, late } = attempt;
  const name = nameAttempt(attempt);
  if (time !== null) {
    const moment = formatDateTime(time.ms, clocks);
    return time.source === 'files'
      ? `${name}, files dated ${moment}`
      : `${name}, submitted ${moment}`;
  }
  if (late === undefined) return `${name}, submitted at an unknown time`;
  return `${name}, ${late ? 'marked late' : 'not marked late'}`;
}

function listFiles(attempt: LoadedAttempt, exercises: readonly string[]): string[] {
  return [...findExerciseFiles(attempt, exercises)].map(([id, found]) => {
    const file =
      'file' in found
        ? found.file
        : { 'not-submitted': 'not submitted', 'not-gradable': 'unclear' }[found.missing];
    return `  ${id}: ${file}`;
  });
}
