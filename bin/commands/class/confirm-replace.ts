import type { Assignment, CourseClass } from '../../../classroom/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { makeVisible } from '../../../text/index.ts';
import { printText } from '../../terminal.ts';
import { confirm } from '../confirm.ts';

/** Asks before an assignment replaces another one in a class's folder. Throws UsageError without a yes. */
export async function confirmReplace(course: CourseClass, assignment: Assignment): Promise<void> {
  if (!course.hasAnother(assignment)) return;
  const { title, exercises } = course.rules();
  const before = tell(
    title,
    exercises.map(({ id }) => id),
  );
  const now = tell(
    assignment.title,
    assignment.exercises.map(({ exercise }) => exercise.id),
  );
  const problem = `${course.out} already contains grades for a different assignment.\n  Existing: ${before}\n  New:      ${now}`;
  const ownFolder = 'Use a separate --out folder for each assignment.';
  if (!process.stdin.isTTY || !process.stdout.isTTY)
    throw new UsageError(problem, `${ownFolder} To replace those grades, add --replace.`);
  printText(`${problem}\n`);
  if (!(await confirm('Replace those grades?')))
    throw new UsageError('No grades were changed.', ownFolder);
}

function tell(title: string, ids: readonly string[]): string {
  const exercises = ids.length > 3 ? `${ids.length} exercises` : ids.join(', ');
  return `${makeVisible(title)} (${exercises})`;
}
