import type { ClassRun, CourseClass } from '../../../classroom/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { printText } from '../../terminal.ts';
import { confirm } from '../confirm.ts';

/**
 * Asks for confirmation before replacing the assignment in a class's output directory. Throws
 * UsageError unless the user agrees.
 */
export async function confirmReplace(
  course: CourseClass,
  { assignment, reusesAssignmentFile }: ClassRun,
): Promise<void> {
  if (!course.hasDifferentAssignment(assignment)) return;
  const { title, exercises } = course.rules();
  const existing = describeAssignment(
    title,
    exercises.map(({ id }) => id),
  );
  const replacement = describeAssignment(
    assignment.title,
    assignment.exercises.map(({ exercise }) => exercise.id),
  );
  const problem = `${course.out} already contains grades for a different assignment.\n  Existing: ${existing}\n  New:      ${replacement}`;
  const toKeep = ' To grade the existing one again, add --answer assignment=saved.';
  const advice = `Use a separate --out folder for each assignment.${reusesAssignmentFile ? toKeep : ''}`;
  if (!process.stdin.isTTY || !process.stdout.isTTY)
    throw new UsageError(problem, `${advice} To replace those grades, add --replace.`);
  printText(`${problem}\n`);
  if (!(await confirm('Replace those grades?')))
    throw new UsageError('No grades were changed.', advice);
}

function describeAssignment(title: string, ids: readonly string[]): string {
  const exercises = ids.length > 3 ? `${ids.length} exercises` : ids.join(', ');
  return `${escapeControlChars(title)} (${exercises})`;
}
