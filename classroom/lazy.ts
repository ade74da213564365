// The expensive parts of the public API, each imported on its first call.

import type { Exercise } from '../exercises/index.ts';
import { lazy } from '../platform/index.ts';
import type { Answers } from './assignment/answers.ts';
import type { Assignment } from './assignment/assignment.ts';
import type { RosterLearner } from './assignment/roster-learner.ts';
import type { RosterFile } from './assignment/roster-sheet.ts';
import type { ClassRun, RunRequest } from './setup/class-run.ts';

/** Shows a class in a browser of this computer, to be marked. Port 0 is any. */
export const openMarking = lazy(
  async () => (await import('./marking/marking-server.ts')).MarkingServer.open,
);

/** Opens a copy of a graded class in which a regrade can be tried. Throws ClassInputError where there is none. */
export const tryClass = lazy(async () => (await import('./class.ts')).CourseClass.preview);

/** Begins a class in an output folder, or goes on with the one that is there. */
export const beginClass = lazy(async () => (await import('./class.ts')).CourseClass.begin);

/** Opens a class that was graded before. Throws ClassInputError where there is none. */
export const openClass = lazy(async () => (await import('./class.ts')).CourseClass.open);

/** What a run of `class grade` works with: what it was told, and else what the class remembers. Throws ClassInputError. */
export async function prepareRun(
  request: RunRequest,
  catalog: readonly Exercise[],
): Promise<ClassRun> {
  return (await import('./setup/class-run.ts')).ClassRun.prepare(request, catalog, readRoster);
}

/** One gradebook of several classes' output folders. Throws ClassInputError. */
export const sumUpTerm = lazy(async () => (await import('./term/summarize-term.ts')).summarizeTerm);

/** Grades what the classes of a database need, until nothing is left. Throws ClassInputError. */
export const workOnClasses = lazy(
  async () => (await import('./workers/work-on-classes.ts')).workOnClasses,
);

/** The classes that a database holds. Throws ClassInputError. */
export const openClassDatabase = lazy(
  async () => (await import('./store/postgres/class-database.ts')).ClassDatabase.open,
);

/** Reads an assignment.json; null for the whole course. Throws ClassInputError. */
export async function readAssignment(
  file: { readonly text: string; readonly path: string } | null,
  catalog: readonly Exercise[],
): Promise<Assignment> {
  const { parseAssignment, createDefaultAssignment } = await import('./assignment/assignment.ts');
  return file ? parseAssignment(file.text, file.path, catalog) : createDefaultAssignment(catalog);
}

/** An assignment.json as learners can have it. Throws ClassInputError. */
export async function copyForLearners(
  { text, path }: { readonly text: string; readonly path: string },
  catalog: readonly Exercise[],
): Promise<string> {
  const { copyForLearners: copy } = await import('./assignment/copy-for-learners.ts');
  return copy(text, path, catalog);
}

/** Reads a roster for an assignment: in its time zone, and with those whom a Canvas gradebook excuses from it. Throws ClassInputError. */
export async function readRoster(
  file: RosterFile,
  { timeZone, title, clockZone, dueMs }: Assignment,
  answers?: Answers,
): Promise<RosterLearner[]> {
  const { parseRoster } = await import('./assignment/roster.ts');
  const { findRosterSheet } = await import('./assignment/roster-sheet.ts');
  const { text, path, sheets, prose, annotations } = await findRosterSheet(file);
  const setting = { answers, dueMs, sheets, prose, annotations };
  return parseRoster(text, path, timeZone, title, clockZone, setting);
}
