import type { Assignment } from '../assignment/assignment.ts';
import { isDifferentAssignment } from '../assignment/is-different-assignment.ts';
import { coversEarlyRelease } from '../store/migration/unsaved-setup.ts';
import { decodeFile } from '../tables/encoding.ts';
import { type InputFile, readSavedCopy } from './input-files.ts';
import type { PreviousRun } from './previous-run.ts';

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
  if (!inputs) return coversEarlyRelease(rules);
  const saved = inputs.setup.assignment;
  return !saved || !listsExercises(readSavedCopy(saved));
}

/** The file must be a valid assignment. */
function listsExercises({ bytes, path }: InputFile): boolean {
  return 'exercises' in JSON.parse(decodeFile(bytes, path).text);
}
