import type { Exercise } from '../../exercises/index.ts';
import {
  type Assignment,
  createDefaultAssignment,
  parseAssignment,
} from '../assignment/assignment.ts';
import { isDifferentAssignment } from '../assignment/is-different-assignment.ts';
import { decodeFile } from '../tables/encoding.ts';
import { findAssignmentFile, type InputFile, readInputFile, readSavedFile } from './input-files.ts';
import { omitNewerExercises } from './newer-exercises.ts';
import type { PreviousRun } from './previous-run.ts';
import type { SubmissionsLocation } from './submissions.ts';

/** `isNamed` is true if the teacher passed the file, and false if it came with the submissions. */
export type AssignmentFile = InputFile & { readonly isNamed: boolean };

/**
 * Picks the assignment file: the one passed now, or else an `assignment.json` next to the
 * submissions, or else the saved one. The adjacent file may be the students' copy, so it only
 * replaces one that the teacher passed explicitly if it's for another week.
 */
export function chooseAssignment(
  path: string | undefined,
  submissions: SubmissionsLocation,
  previous: PreviousRun | null,
  catalog: readonly Exercise[],
): AssignmentFile | undefined {
  const setup = previous?.inputs?.setup;
  const hints = { names: previous?.inputs?.names };
  const saved = setup?.assignment;
  if (path) return { ...readInputFile(path, 'assignment', saved), hints, isNamed: true };
  const adjacent = findAssignmentFile([submissions.dir, submissions.path], saved);
  const isNewWeek = (): boolean =>
    setup!.submissions !== submissions.path &&
    isDifferentAssignment(
      previous!.rules,
      omitNewerExercises(parseAssignmentFile(adjacent, catalog), adjacent, previous),
    );
  if (adjacent && (!saved?.isNamed || isNewWeek())) return { ...adjacent, hints, isNamed: false };
  return saved
    ? { ...readSavedFile(saved, 'assignment'), hints, isNamed: saved.isNamed }
    : undefined;
}

/** Without a file, the assignment is the whole course. Throws ClassInputError. */
export function parseAssignmentFile(
  file: InputFile | undefined,
  catalog: readonly Exercise[],
  graded?: PreviousRun['rules'],
): Assignment {
  if (!file) return createDefaultAssignment(catalog);
  const { text } = decodeFile(file.bytes, file.path, file.hints);
  return parseAssignment(text, file.path, catalog, { graded });
}
