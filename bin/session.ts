import { readCatalog } from '../exercises/index.ts';
import { courseRoot, courseVersion } from '../grader/index.ts';
import {
  completeClone,
  courseOutline,
  findWorkspace,
  followAssignment,
  type LearnerSession,
  sessionWith,
} from '../learner/index.ts';
import { UsageError } from '../platform/index.ts';
import { printText } from './terminal.ts';

/** Finds the workspace, brings new exercises into it, opens its progress. Throws UsageError. Says on standard error what the learner should know. */
export async function openSession(flag: string | undefined): Promise<LearnerSession> {
  const course = await courseOutline(courseRoot);
  const search = { from: process.cwd(), flag, courseVersion };
  const workspace = findWorkspace(search);
  const session = sessionWith(await followAssignment(course, workspace.dir), workspace);
  const { created, notice } = session.news;
  for (const file of created) say(`New in this version of the course: ${file}`);
  if (notice) say(notice);
  return session;
}

/** The same before a command that works on a workspace. Says on standard error what was done. */
export function completeCloneHere(flag: string | undefined): void {
  const search = { from: process.cwd(), flag, courseVersion };
  try {
    const completed = completeClone(search, () => readCatalog(courseRoot));
    if (!completed) return;
    const { workspace, progressNews } = completed;
    say(`${workspace.dir} was missing .course/, which git ignores. It has been recreated.`);
    say(progressNews);
  } catch (error) {
    // Some commands do not need it, for example where the workspace can only be read.
    if (!(error instanceof UsageError)) throw error;
    say(error.message);
  }
}

function say(text: string): void {
  printText(`${text}\n`, process.stderr);
}
