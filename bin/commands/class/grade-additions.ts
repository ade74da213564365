import type { CourseClass } from '../../../classroom/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { type GradingOptions, gradeSubmissions, hasUngraded } from './grade-submissions.ts';
import { printNotes, printQuestions } from './print-findings.ts';
import { printGradeChanges } from './print-grade-changes.ts';
import { printPenalties } from './print-penalties.ts';
import { printUnrunnableSubmissions } from './print-unrunnable-submissions.ts';
import { requireGrader } from './require-grader.ts';

/**
 * Calls `add` once it's clear that grading is possible, then grades the work that it added, and
 * reports on those students only.
 */
export async function gradeAdditions(
  course: CourseClass,
  options: GradingOptions,
  add: () => Promise<void>,
  mergedCopy?: CourseClass,
): Promise<ExitCode> {
  await requireGrader(options.sandbox);
  const { assignment, ids, notes } = await course.enrollAdditions(add, mergedCopy);
  if (!(await gradeSubmissions(course, assignment, { ...options, retry: false })))
    return exitCode.cancelled;
  await printGradeChanges(course, false);
  const all = await course.gradebook();
  const own = {
    ...all,
    rows: all.rows.filter(({ learner }) => ids.has(learner.id)),
    questions: all.questions.filter(
      // The question about authors may only hold the sender's teammates.
      ({ about, learners }) => about === 'authors' || learners.some((id) => ids.has(id)),
    ),
  };
  if (ids.size > 0) printPenalties(await course.listPenalties(own), course.out, null);
  await printUnrunnableSubmissions(course, own);
  printNotes(
    [...notes, ...(await course.listShortfalls(own)), ...course.listTimeWarnings(own)],
    course.out,
  );
  printQuestions(own.questions, course.out);
  if (all.questions.length === 0 && !hasUngraded(all)) return exitCode.success;
  printText("\nSome of this week's grades still need your attention. See the class report.\n");
  return exitCode.notPassed;
}
