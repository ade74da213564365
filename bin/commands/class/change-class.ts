import { resolve } from 'node:path';
import { type CourseClass, openClass, openClassToRead } from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { describeSystemError } from '../../describe-system-error.ts';
import { logStatus } from './log-status.ts';

type ClassPages = Awaited<ReturnType<CourseClass['snapshotPages']>>;

/** Calls `use` with the graded class in the directory `out`, and leaves the stored class as it is. */
export async function readClass<T>(
  out: string,
  use: (course: CourseClass) => Promise<T>,
): Promise<T> {
  const course = await openClassToRead(resolve(out), readCatalog(courseRoot), { log: logStatus });
  try {
    // In a shared database, a colleague's marks arrive without anyone updating this folder's pages.
    if (course.store.database) await (await course.snapshotPages()).catchUp(logStatus);
    return await use(course);
  } finally {
    await course.close();
  }
}

/**
 * Opens the graded class in the directory `out`, brings its pages up to date, calls `use` and closes
 * the class again.
 */
export async function withClass<T>(
  out: string,
  use: (course: CourseClass, pages: ClassPages) => Promise<T>,
): Promise<T> {
  const course = await openClass(resolve(out), readCatalog(courseRoot), { log: logStatus });
  try {
    const pages = await course.snapshotPages();
    await pages.catchUp(logStatus);
    return await use(course, pages);
  } finally {
    await course.close();
  }
}

/**
 * Applies a manual change to a graded class, updates the affected pages and returns the result of
 * `change`.
 */
export async function changeClass<T>(
  out: string,
  change: (course: CourseClass) => Promise<T>,
): Promise<T> {
  return withClass(out, async (course, pages) => {
    const { adjustments } = course.store.data;
    const countBefore = await adjustments.count();
    try {
      const result = await change(course);
      await pages.update();
      return result;
    } catch (error) {
      if (describeSystemError(error) && (await adjustments.count()) > countBefore)
        logStatus("Your change was saved, but the command couldn't finish or update the pages.");
      throw error;
    }
  });
}

/** Describes a learner's current total, such as "8 of 10 points". */
export async function describeTotal(course: CourseClass, learner: string): Promise<string> {
  const { rows, of } = await course.gradebook();
  const { total, excused, undecided } = rows.find((row) => row.learner.id === learner)!;
  if (excused) return 'no grade';
  const points = `${total} of ${of} points`;
  return undecided > 0 ? `${points} so far, with ${undecided} still pending` : points;
}
