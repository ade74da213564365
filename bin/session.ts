import { readCatalog } from '../exercises/index.ts';
import { courseRoot, courseVersion } from '../grader/index.ts';
import {
  type CourseOutline,
  catchUpWithMirror,
  completeClone,
  createLearnerSession,
  findWorkspace,
  followAssignment,
  type LearnerSession,
  readCourseOutline,
  tryFindWorkspace,
  type Workspace,
} from '../learner/index.ts';
import { UsageError } from '../platform/index.ts';
import { t } from '../text/messages.ts';
import { printText } from './terminal.ts';

/**
 * Finds the workspace, adds any new exercises to it and opens its progress. Prints notices to
 * stderr. The outline's titles are in `language`, or else in English. Throws UsageError.
 */
export async function openSession(
  flag: string | undefined,
  language?: string,
): Promise<LearnerSession> {
  const course = await readCourseOutline(courseRoot, language);
  const search = { from: process.cwd(), flag, courseVersion };
  return startSession(course, findWorkspace(search));
}

/** Like `openSession`, for a command that also works if it can't write. */
export async function openSessionToRead(
  flag: string | undefined,
  language?: string,
): Promise<LearnerSession> {
  const search = { from: process.cwd(), flag, courseVersion, toRead: true };
  return startSession(await readCourseOutline(courseRoot, language), findWorkspace(search));
}

/** Like `openSession`, for a workspace that has already been found. */
export async function startSession(
  course: CourseOutline,
  workspace: Workspace,
): Promise<LearnerSession> {
  const session = createLearnerSession(await followAssignment(course, workspace.dir), workspace);
  const { created, missing, notice } = session.notices;
  for (const file of created) printNotice(t('New in this version of the course: {file}', { file }));
  if (session.notices.needsUpdate)
    printNotice(t('The course has new files. Run npx course update (after any git pull).'));
  if (missing) printNotice(missing);
  if (notice) printNotice(notice);
  return session;
}

/**
 * Recreates .course/ if the current workspace is a fresh git clone, and merges it with its copy in
 * the data directory. Reports what happened on stderr, and returns whether anything did.
 */
export function recoverWorkspace(flag: string | undefined): boolean {
  const search = { from: process.cwd(), flag, courseVersion };
  const readExercises = () => readCatalog(courseRoot);
  // A command that needs the workspace says itself why it's unusable. Others work without one.
  const cloned = unlessUsageError(() => completeClone(search, readExercises), printNotice);
  const workspace = cloned ?? unlessUsageError(() => tryFindWorkspace(search));
  if (!workspace) return false;
  if (cloned)
    printNotice(
      t('{dir} was missing .course/, which git ignores. It has been recreated.', {
        dir: workspace.dir,
      }),
    );
  const options = { from: search.from, isClone: cloned !== null };
  const notice = unlessUsageError(() => catchUpWithMirror(workspace, readExercises, options));
  if (notice) printNotice(notice);
  return Boolean(cloned ?? notice);
}

function unlessUsageError<T>(action: () => T, report?: (message: string) => void): T | null {
  try {
    return action();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    report?.(error.message);
    return null;
  }
}

function printNotice(text: string): void {
  printText(`${text}\n`, process.stderr);
}
