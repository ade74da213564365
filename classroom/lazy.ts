// The expensive parts of the public API, each imported on its first call.

import type { Exercise } from '../exercises/index.ts';
import { lazy } from '../platform/index.ts';
import type { ClassRun } from './commands/class-run.ts';
import type { ClassMerge } from './commands/merge/class-merge.ts';
import type { Assignment } from './inputs/assignment/assignment.ts';
import type { RunRequest } from './results/setup/run-request.ts';

/** Parses a calendar day into the form `2027-01-11`. Throws ClassInputError. */
export const parseDay = lazy(
  async () => (await import('./inputs/assignment/parse-date-time.ts')).parseDay,
);

/** Finds the student that a teacher names. Throws ClassInputError. */
export const findLearnerRow = lazy(
  async () => (await import('./points/adjustments/find-learner-row.ts')).findLearnerRow,
);

/** Finds the student and the exercise that a teacher names. Throws ClassInputError. */
export const findLearnerCell = lazy(
  async () => (await import('./points/adjustments/find-learner-row.ts')).findLearnerCell,
);

/** Finds the student or the team that a teacher names. Throws ClassInputError. */
export const findRecipients = lazy(
  async () => (await import('./points/adjustments/recipients.ts')).findRecipients,
);

/** Lists the marking that needs another look after a run or a merge. */
export const listChangeNotes = lazy(
  async () => (await import('./points/adjustments/change-notes.ts')).listChangeNotes,
);

/** Serves a class on this machine for marking in a browser. Port 0 picks any free port. */
export const openMarking = lazy(
  async () => (await import('./commands/marking/marking-server.ts')).MarkingServer.open,
);

/** Prepares interview sheets for the students of a graded class. Throws ClassInputError. */
export const openInterviews = lazy(
  async () => (await import('./outputs/interview/interview.ts')).Interviews.open,
);

/**
 * Opens a copy of a graded class for previewing a regrade. Throws ClassInputError if there is no
 * class.
 */
export const previewClass = lazy(
  async () => (await import('./commands/class.ts')).CourseClass.preview,
);

/** Opens the class in an output directory, creating it if necessary. */
export const openOrCreateClass = lazy(
  async () => (await import('./commands/class.ts')).CourseClass.openOrCreate,
);

/** Saves an extension or an excuse for a week that isn't graded yet. Throws ClassInputError. */
export const saveEarlyRequest = lazy(
  async () => (await import('./points/adjustments/early-requests.ts')).saveEarlyRequest,
);

/** Opens a graded class without changing anything. Throws NoClassError if there is none. */
export const openClassToRead = lazy(
  async () => (await import('./commands/class.ts')).CourseClass.read,
);

/** Opens a previously graded class to change it. Throws NoClassError if there is none. */
export const openClass = lazy(async () => (await import('./commands/class.ts')).CourseClass.open);

/**
 * Resolves the inputs of `class grade`, falling back to those saved with the class. Throws
 * ClassInputError.
 */
export async function prepareRun(
  request: RunRequest,
  catalog: readonly Exercise[],
): Promise<ClassRun> {
  return (await import('./commands/class-run.ts')).ClassRun.prepare(request, catalog);
}

/** Opens a colleague's copy of a class without changing it. Throws ClassInputError. */
export const withCopy: typeof import('./commands/merge/open-copy.ts').withCopy = async (...args) =>
  (await import('./commands/merge/open-copy.ts')).withCopy(...args);

/** Prepares to merge a colleague's copy into a class. */
export async function createMerge(
  ...args: ConstructorParameters<typeof ClassMerge>
): Promise<ClassMerge> {
  return new (await import('./commands/merge/class-merge.ts')).ClassMerge(...args);
}

/** Combines several classes' output directories into one gradebook. Throws ClassInputError. */
export const summarizeTerm = lazy(
  async () => (await import('./commands/term/summarize-term.ts')).summarizeTerm,
);

/** Grades the pending jobs of a database's classes until none are left. Throws ClassInputError. */
export const workOnClasses = lazy(
  async () => (await import('./results/workers/work-on-classes.ts')).workOnClasses,
);

/** Opens a database of classes. Throws ClassInputError. */
export const openClassDatabase = lazy(
  async () => (await import('./store/postgres/class-database.ts')).ClassDatabase.open,
);

/** Reads an assignment file. Throws ClassInputError if it can't be read. */
export const readAssignmentFile = lazy(
  async () => (await import('./inputs/assignment/assignment-file.ts')).readAssignmentFile,
);

/**
 * Parses an assignment.json, or creates an assignment of the whole course if `file` is null. Throws
 * ClassInputError.
 */
export async function readAssignment(
  file: { readonly text: string; readonly path: string } | null,
  catalog: readonly Exercise[],
): Promise<Assignment> {
  const { parseAssignment, createDefaultAssignment } = await import(
    './inputs/assignment/assignment.ts'
  );
  return file ? parseAssignment(file.text, file.path, catalog) : createDefaultAssignment(catalog);
}

/**
 * Returns a copy of an assignment.json that is safe to give to learners. Throws ClassInputError.
 */
export const copyForLearners = lazy(
  async () => (await import('./inputs/assignment/copy-for-learners.ts')).copyForLearners,
);

/** Reads what a class was graded with, for `checkStaleness`. */
export const readGradedInputs = lazy(
  async () => (await import('./results/setup/graded-inputs.ts')).readGradedInputs,
);

/** Compares what a class was graded with to the files on disk. */
export const checkStaleness = lazy(
  async () => (await import('./results/setup/staleness.ts')).checkStaleness,
);
