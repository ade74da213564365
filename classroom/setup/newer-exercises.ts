import { createHash } from 'node:crypto';
import type { Assignment } from '../assignment/assignment.ts';
import { isDifferentAssignment } from '../assignment/is-different-assignment.ts';
import type { GradingRules } from '../gradebook/grading-rules.ts';
import { decodeFile } from '../tables/encoding.ts';
import { type InputFile, readSavedCopy } from './input-files.ts';
import type { PreviousRun } from './previous-run.ts';

/** Hashes of the sorted exercise ids of each release that saved no setup. The list never grows. */
const earlyReleases: readonly string[] = [
  '46ea41f8d6b9', // 26 exercises
  '48f9b405b599', // 39 exercises
  '7cd1b0c606ab', // 41 exercises
  '1681afcfda41', // 44 exercises
];

/** Returns whether a class has exactly the exercises of a release that saved no setup. */
export function coversEarlyRelease({ exercises }: GradingRules): boolean {
  const ids = exercises.map(({ id }) => id).sort();
  return earlyReleases.includes(createHash('sha256').update(ids.join()).digest('hex').slice(0, 12));
}

/**
 * Leaves out the exercises that the course has gained since a class was graded on all of it.
 * Otherwise, updating the course would lower every student's grade.
 */
export function omitNewerExercises(
  assignment: Assignment,
  file: InputFile | undefined,
  previous: PreviousRun | null,
): Assignment {
  if (!previous || !wasWholeCourse(previous) || (file && listsExercises(file))) return assignment;
  const graded = new Set(previous.rules.exercises.map(({ id }) => id));
  const exercises = assignment.exercises.filter(({ exercise }) => graded.has(exercise.id));
  const kept = { ...assignment, exercises };
  return isDifferentAssignment(previous.rules, kept) ? assignment : kept;
}

function wasWholeCourse({ inputs, rules }: PreviousRun): boolean {
  // Older versions didn't save the assignment file.
  if (!inputs) return coversEarlyRelease(rules);
  const saved = inputs.setup.assignment;
  return !saved || !listsExercises(readSavedCopy(saved));
}

/** The file must be a valid assignment. */
function listsExercises({ bytes, path }: InputFile): boolean {
  return 'exercises' in JSON.parse(decodeFile(bytes, path).replace(/^\uFEFF/, ''));
}
