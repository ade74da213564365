import type { Exercise } from '../../../exercises/index.ts';
import {
  type Assignment,
  createDefaultAssignment,
  parseAssignment,
} from '../../inputs/assignment/assignment.ts';
import { isDifferentAssignment } from '../../inputs/assignment/is-different-assignment.ts';
import { decodeFile } from '../../inputs/tables/encoding.ts';
import { addEncoding, type RunAnswers } from './file-encoding.ts';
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
  answers: RunAnswers,
): AssignmentFile | undefined {
  const setup = previous?.inputs?.setup;
  const prepare = (file: InputFile, isNamed: boolean): AssignmentFile =>
    addEncoding({ ...file, isNamed }, previous?.inputs ? [previous.inputs] : [], answers);
  const saved = setup?.assignment;
  if (path) return prepare(readInputFile(path, 'assignment', saved), true);
  const adjacent = findAssignmentFile([submissions.dir, submissions.path], saved);
  if (adjacent && (!saved?.isNamed || setup!.submissions !== submissions.path)) {
    const file = prepare(adjacent, false);
    if (!saved?.isNamed) return file;
    const assignment = omitNewerExercises(parseAssignmentFile(file, catalog), file, previous);
    if (isDifferentAssignment(previous!.rules, assignment)) return file;
  }
  return saved ? prepare(readSavedFile(saved, 'assignment'), saved.isNamed) : undefined;
}

/** Without a file, the assignment is the whole course. Throws ClassInputError. */
export function parseAssignmentFile(
  file: InputFile | undefined,
  catalog: readonly Exercise[],
  graded?: PreviousRun['rules'],
): Assignment {
  if (!file) return createDefaultAssignment(catalog);
  return parseAssignment(decodeFile(file), file.path, catalog, { graded });
}
