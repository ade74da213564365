import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import {
  type Assignment,
  beginClass,
  type ClassRun,
  type CourseClass,
  type Gradebook,
  prepareRun,
  type RunRequest,
  tryClass,
} from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot, verifyCompiler } from '../../../grader/index.ts';
import { makeVisible } from '../../../text/index.ts';
import { countNoun } from '../../../text/words.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { requireRoomForFolder } from './class-files.ts';
import { classProgress } from './class-progress.ts';
import { confirmReplace } from './confirm-replace.ts';
import { demandBox } from './demand-box.ts';
import { printPenalties } from './print-penalties.ts';
import { printWrapped } from './print-wrapped.ts';
import { listenForStop } from './stop-signal.ts';
import { tellChanges } from './tell-changes.ts';
import { tellFindings } from './tell-findings.ts';
import { tellLine } from './tell-line.ts';
import { tellPreview } from './tell-preview.ts';
import { tellStopped } from './tell-stopped.ts';

/** What `course class grade` was told. */
export interface ClassGradeOptions extends RunRequest {
  readonly jobs?: number;
  readonly sandbox: 'required' | 'auto';
}

/**
 * Grades a class: takes in what is new, grades what is not graded, writes the pages, lists what needs the teacher. Can be stopped
 * and started again. With `dryRun` it only says who would be graded with what.
 *
 * A regrade counts at once, because the same command also goes on where one was stopped: it cannot know which is meant. So each
 * run ends with the grades that changed, and `preview` tells them before anything counts.
 */
export async function classGrade(
  submissions: string | undefined,
  options: ClassGradeOptions,
): Promise<ExitCode> {
  const catalog = readCatalog(courseRoot);
  const out = resolve(options.out);
  if (!options.dryRun) requireRoomForFolder(out);
  const run = await prepareRun({ ...options, out, submissions, log: tellLine }, catalog);
  try {
    printText(`${makeVisible(run.describe())}\n`);
    if (options.dryRun) return tellPreview(await run.preview());
    // Else each learner's grading would fail for the same reason.
    await verifyCompiler();
    await demandBox(options.sandbox);
    const course = await (options.preview ? tryClass : beginClass)(out, catalog, {
      database: options.database,
      title: run.assignment.title,
      log: tellLine,
    });
    return await gradeClass(course, run, options).finally(() => course.close());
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
  if (!preview && !options.replace) await confirmReplace(course, assignment);
  const pages = preview ? null : await course.followPages();
  const enrolled = await run.enroll(course);
  printText(
    `${countNoun(enrolled.learners, 'student')}, ${countNoun(assignment.exercises.length, 'exercise')}.\n`,
  );
  const finished = await gradeSubmissions(course, assignment, options);
  const grades = await course.gradebook();
  printWrapped(`${summary(grades)}\n`);
  const page = pages && (await pages.update());
  if (page) printText(`Class report: ${page}\n`);
  if (finished) await tellChanges(course, preview);
  printPenalties(await course.listPenalties(grades), page);
  await tellStopped(course, grades);
  // Learners without work are among the penalties. Beside unmatched entries, the teacher needs all their names.
  const noSubmission = enrolled.notInRoster.length > 0 ? enrolled.noSubmission : [];
  const findings = { ...enrolled, noSubmission, questions: grades.questions };
  const unsettled = tellFindings(findings, listSettled(grades));
  return finished && !unsettled && !hasUngraded(grades) ? exitCode.success : exitCode.notPassed;
}

/** Learners who have a grade, or who need none. */
function listSettled({ rows }: Gradebook): ReadonlySet<string> {
  const settled = rows.filter(({ undecided }) => undecided === 0);
  return new Set(settled.map(({ learner }) => learner.id));
}

/** True while something that was handed in has no grade. Points by hand are one. */
function hasUngraded({ rows }: Gradebook): boolean {
  return rows.some(({ undecided }) => undecided > 0);
}

/** True when all was graded; false when Ctrl+C came first. */
async function gradeSubmissions(
  course: CourseClass,
  assignment: Assignment,
  { jobs, sandbox }: ClassGradeOptions,
): Promise<boolean> {
  await tellHowToHelp(course);
  const stop = listenForStop();
  const progress = classProgress();
  const { done, all } = await course.grade(assignment, {
    lanes: jobs ?? availableParallelism(),
    sandbox,
    progress: progress.show,
    signal: stop.signal,
  });
  progress.end();
  stop.release();
  printText(`Finished ${done} of ${all} grading jobs (identical files are graded once).\n`);
  if (done === all) return true;
  printText('Stopped. To continue, run the same command again.\n');
  return false;
}

/** Said when there is something to grade, because a worker that finds nothing ends at once. */
async function tellHowToHelp({ store: { database, data } }: CourseClass): Promise<void> {
  if (!database) return;
  const { done, all } = await data.progress();
  if (done < all)
    printText(
      `To add another computer, run this from its own course folder: npx course class work --database ${database}\n`,
    );
}

/** Counts people first, and then the exercises of those who submitted something. */
function summary({ rows }: Gradebook): string {
  const expected = rows.filter(({ excused }) => !excused);
  const submitted = expected.filter(({ cells }) =>
    cells.some(({ status }) => status !== 'not-submitted'),
  );
  const all = submitted.flatMap((row) => row.cells);
  const cells = all.filter(({ held }) => !held);
  const countCells = (status: string) => cells.filter((cell) => cell.status === status).length;
  const ifAny = (what: string, count: number) => (count > 0 ? `, ${what} ${count}` : '');
  const aside = cells.filter((cell) => cell.aside !== null).length;
  return [
    `Students: submitted ${submitted.length}, not submitted ${expected.length - submitted.length}${ifAny('excused', rows.length - expected.length)}`,
    `Exercises: passed ${countCells('passed')}, failed ${countCells('failed')}, timed out ${countCells('timed-out')}, could not be graded ${countCells('not-gradable')}${ifAny('missing', countCells('not-submitted'))}${ifAny('waiting for your answer', all.length - cells.length)}`,
    ...(aside > 0 ? [`Set aside for review: ${aside}. See the class report for details.`] : []),
  ].join('\n');
}
