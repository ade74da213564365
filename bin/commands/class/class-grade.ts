import { resolve } from 'node:path';
import {
  type ClassRun,
  type CourseClass,
  type Gradebook,
  openOrCreateClass,
  prepareRun,
  previewClass,
  type RunRequest,
} from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { pluralize } from '../../../text/words.ts';
import { describeSystemError } from '../../describe-system-error.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { confirmReplace } from './confirm-replace.ts';
import { type GradingOptions, gradeSubmissions, hasUngraded } from './grade-submissions.ts';
import { logStatus } from './log-status.ts';
import { printDryRun } from './print-dry-run.ts';
import { printFindings, printSection } from './print-findings.ts';
import { printGradeChanges } from './print-grade-changes.ts';
import { printHeldProjects } from './print-held-projects.ts';
import { printPenalties } from './print-penalties.ts';
import { printUnknownGoals } from './print-unknown-goals.ts';
import { printUnrunnableSubmissions } from './print-unrunnable-submissions.ts';
import { printWrapped } from './print-wrapped.ts';
import { requireDirectoryPath } from './require-directory-path.ts';
import { requireGrader } from './require-grader.ts';

const maxCopies = 10;
const maxShortfalls = 20;

/** The options of `course class grade`. */
export type ClassGradeOptions = Omit<
  RunRequest & GradingOptions,
  'submissions' | 'title' | 'log' | 'retry'
>;

/**
 * Grades a class: imports new submissions, grades whatever is ungraded, writes the pages and lists
 * what needs the teacher's attention. It can be interrupted and resumed. With `dryRun`, it only
 * lists which files would be graded for whom.
 *
 * A regrade takes effect immediately, because the command can't distinguish it from resuming an
 * interrupted run. Every run therefore ends by listing the changed grades, and `preview` lists them
 * without applying them.
 */
export async function classGrade(
  submissions: string | undefined,
  options: ClassGradeOptions,
): Promise<ExitCode> {
  const catalog = readCatalog(courseRoot);
  const out = resolve(options.out);
  if (!options.dryRun) requireDirectoryPath(out);
  const run = await prepareRun({ ...options, out, submissions, log: logStatus }, catalog);
  try {
    printText(`${escapeControlChars(run.describe())}\n`);
    await printUnknownGoals(run.assignment.goals ?? []);
    if (options.dryRun) return printDryRun(await run.preview(), options.out);
    await requireGrader(options.sandbox);
    const course = await (options.preview ? previewClass : openOrCreateClass)(out, catalog, {
      database: options.database,
      title: run.assignment.title,
      log: logStatus,
    });
    try {
      return await gradeClass(course, run, options);
    } catch (error) {
      if (describeSystemError(error) && !options.preview)
        logStatus("The run didn't finish. Any results so far are saved, but the pages may be old.");
      throw error;
    } finally {
      await course.close();
    }
  } finally {
    run.close();
  }
}

async function gradeClass(
  course: CourseClass,
  run: ClassRun,
  options: ClassGradeOptions,
): Promise<ExitCode> {
  const { assignment } = run;
  const { preview = false } = options;
  if (!preview && !options.replace) await confirmReplace(course, run);
  const pages = preview ? null : await course.snapshotPages();
  const enrolled = await run.enroll(course);
  printText(
    `${pluralize(enrolled.learners, 'student')}, ${pluralize(assignment.exercises.length, 'exercise')}.\n`,
  );
  const finished = await gradeSubmissions(course, assignment, options);
  const grades = await course.gradebook();
  printWrapped(`${formatSummary(grades)}\n`);
  const page = pages && (await pages.update());
  if (page) printText(`Class report: ${page}\n`);
  if (finished) await printGradeChanges(course, preview);
  printPenalties(await course.listPenalties(grades), options.out, page);
  await printUnrunnableSubmissions(course, grades);
  await printHeldProjects(course, grades);
  printShortfalls(await course.listShortfalls(grades));
  printScoringStubs(grades);
  printCopies(await course.listCopies(grades));
  // Learners with no submission are already listed under the penalties. If some entries are
  // unmatched, the teacher needs the full list of names to match them.
  const noSubmission = enrolled.notInRoster.length > 0 ? enrolled.noSubmission : [];
  const notes = [...enrolled.notes, ...course.listTimeWarnings(grades)];
  const findings = { ...enrolled, notes, noSubmission, questions: grades.questions };
  const needsAttention = printFindings(findings, options.out, listSettled(grades));
  if (!finished) return exitCode.cancelled;
  return needsAttention || hasUngraded(grades) ? exitCode.notPassed : exitCode.success;
}

function printShortfalls(shortfalls: readonly string[]): void {
  const { length } = shortfalls;
  printSection(
    'Fewer points than `hand-in` recorded (before any late penalty)',
    shortfalls.slice(0, maxShortfalls),
    `${length > maxShortfalls ? `The class report lists all ${length}. ` : ''}A recorded score earns nothing. To award points, use \`class override\`.`,
  );
}

/** Only a custom suite can give a stub points. */
function printScoringStubs({ rows }: Gradebook): void {
  const stubs = rows
    .flatMap(({ excused, cells }) => (excused ? [] : cells))
    .filter(({ isStub, earned, override, groups }) => isStub && earned && !override && !groups[0]);
  const results = Map.groupBy(
    stubs,
    ({ exercise, earned, of }) => `${exercise}: ${earned} of ${of}`,
  );
  printSection(
    'Unchanged stubs that earn points with your tests',
    [...results].map(([text, { length }]) => `${text} points, for ${pluralize(length, 'student')}`),
    'These points count. To give none, start each group with a test that the stub fails, and grade again.',
  );
}

function printCopies(copies: readonly string[]): void {
  printSection(
    'Identical files (no grade is affected)',
    copies.slice(0, maxCopies),
    copies.length > maxCopies ? `The class report lists all ${copies.length} sets.` : '',
  );
}

/** Returns the ids of learners who have a grade or don't need one. */
function listSettled({ rows }: Gradebook): ReadonlySet<string> {
  const settled = rows.filter(({ undecided }) => undecided === 0);
  return new Set(settled.map(({ learner }) => learner.id));
}

/**
 * Formats the counts of students, and of the exercises of those who submitted something. A cell is
 * one student's result for one exercise. A `held` cell waits for the teacher's answer, so it's
 * counted separately from the statuses.
 */
function formatSummary({ rows }: Gradebook): string {
  const expected = rows.filter(({ excused }) => !excused);
  const submitted = expected.filter(({ cells, learner }) =>
    cells.length > 0
      ? cells.some(({ status }) => status !== 'not-submitted')
      : learner.entry !== null,
  );
  const allCells = submitted.flatMap((row) => row.cells);
  const cells = allCells.filter(({ held }) => !held);
  const countCells = (status: string) => cells.filter((cell) => cell.status === status).length;
  const ifAny = (label: string, count: number) => (count > 0 ? `, ${label} ${count}` : '');
  const setAsideCount = cells.filter((cell) => cell.aside !== null).length;
  return [
    `Students: submitted ${submitted.length}, not submitted ${expected.length - submitted.length}${ifAny('excused', rows.length - expected.length)}`,
    `Exercises: passed ${countCells('passed')}, failed ${countCells('failed')}, timed out ${countCells('timed-out')}, could not be graded ${countCells('not-gradable')}${ifAny('missing', countCells('not-submitted'))}${ifAny('waiting for your answer', allCells.length - cells.length)}`,
    ...(setAsideCount > 0
      ? [`Set aside for review: ${setAsideCount}. See the class report for details.`]
      : []),
  ].join('\n');
}
