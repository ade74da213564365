import { availableParallelism } from 'node:os';
import type { Assignment, CourseClass, Gradebook } from '../../../classroom/index.ts';
import { withInterrupt } from '../../interrupt.ts';
import { printText } from '../../terminal.ts';
import { createProgressReporter } from './progress-reporter.ts';

export interface GradingOptions {
  readonly jobs?: number;
  readonly sandbox: 'required' | 'auto';
  /** See `GradeClassOptions`. */
  readonly retry?: boolean;
}

/** Grades the submissions. Returns false if Ctrl+C interrupted it. */
export async function gradeSubmissions(
  course: CourseClass,
  assignment: Assignment,
  { jobs, sandbox, retry }: GradingOptions,
): Promise<boolean> {
  await printWorkerHint(course);
  const progress = createProgressReporter();
  const { done, all } = await withInterrupt((signal) =>
    course.grade(assignment, {
      concurrency: jobs ?? availableParallelism(),
      sandbox,
      retry,
      progress: progress.show,
      onProjectProgress: progress.showProject,
      signal,
    }),
  );
  progress.end();
  printText(`Finished ${done} of ${all} grading jobs (identical files are graded once).\n`);
  if (done === all) return true;
  printText('Stopped. To continue, run the same command again.\n');
  return false;
}

/** Returns whether any submitted work still has no grade. Manually set points count as a grade. */
export function hasUngraded({ rows }: Gradebook): boolean {
  return rows.some(({ undecided }) => undecided > 0);
}

/**
 * Explains how to add worker machines, but only if jobs are pending, because a worker with nothing
 * to do exits immediately.
 */
async function printWorkerHint({ store: { database, data } }: CourseClass): Promise<void> {
  if (!database) return;
  const { done, all } = await data.progress();
  if (done < all)
    printText(
      `To add another computer, run this from its own course folder: npx course class work --database ${database}\n`,
    );
}
