import { type Assignment, assertWholeCourseIsMeant } from '../../inputs/assignment/assignment.ts';
import { isDifferentAssignment } from '../../inputs/assignment/is-different-assignment.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import { decodeFile } from '../../inputs/tables/encoding.ts';
import { coversEarlyRelease } from '../../store/migration/unsaved-setup.ts';
import { readSavedAssignment } from './file-encoding.ts';
import type { InputFile } from './input-files.ts';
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

/**
 * Throws ClassInputError if the file may cover the whole course by accident. A week that's already
 * graded that way keeps its exercises.
 */
export function checkOmittedExercises(
  assignment: Assignment,
  file: InputFile | undefined,
  previous: PreviousRun | null,
): void {
  if (!file || listsExercises(file)) return;
  if (previous && wasWholeCourse(previous) && !isDifferentAssignment(previous.rules, assignment))
    return;
  assertWholeCourseIsMeant(assignment, shortenPath(file.path));
}

function wasWholeCourse({ inputs, rules }: PreviousRun): boolean {
  if (!inputs) return coversEarlyRelease(rules);
  const saved = readSavedAssignment(inputs);
  return !saved || !listsExercises(saved);
}

/** The file must be a valid assignment. */
function listsExercises(file: InputFile): boolean {
  return 'exercises' in JSON.parse(decodeFile(file));
}
