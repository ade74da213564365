import type { Exercise } from '../../exercises/index.ts';
import {
  formatTypeErrors,
  type Grader,
  getCurrentProcessor,
  isFailure,
  openGrader,
  type ResultRecord,
} from '../../grader/index.ts';
import { installIfNew, isBonus, isStarted, type LearnerSession } from '../../learner/index.ts';
import { lazy, UsageError } from '../../platform/index.ts';
import {
  findExercise,
  startTypeCheck,
  type TypeCheck,
  withDiagnostics,
  withTypeErrors,
} from '../../presenter/index.ts';
import { t } from '../../text/messages.ts';
import { getActiveLanguage } from '../choose-language.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { openSession } from '../session.ts';
import { findDefaultExercise } from '../status.ts';
import { getPaint, printColored, printText } from '../terminal.ts';
import { formatSummary } from './after-pass.ts';
import { applyView, formatEarlyFailure, formatRecord } from './format-record.ts';
import { gradeExercise } from './grade-exercise.ts';
import type { GradeCommandOptions } from './grade-options.ts';

const watchWithLinesReporter = lazy(
  async () => (await import('./grade-lines.ts')).watchWithLinesReporter,
);
const gradeOnSave = lazy(async () => (await import('./grade-watch.ts')).gradeOnSave);
const printReport = lazy(async () => (await import('./print-report.ts')).printReport);

/** Grades the exercises and prints their verdicts. The exit code is 1 if any of them fails. */
export async function grade(ids: readonly string[], flags: GradeCommandOptions): Promise<ExitCode> {
  const options = flags.json ? { ...flags, reporter: 'json' as const } : flags;
  const grader = await openGrader(options.sandbox);
  try {
    // Start the grader's thread and sandbox while the workspace is being read.
    grader.warmUp();
    const session = await openSession(options.workspace, getActiveLanguage());
    const exercises = await chooseExercises(grader, session, ids, options);
    if (!options.all) {
      for (const each of exercises) installIfNew(session.workspace, each);
    }
    if (options.watch && options.reporter === 'lines')
      return await watchWithLinesReporter(grader, session, exercises);
    if (options.watch) return await gradeOnSave(grader, session, exercises[0]!, options);
    const verdicts = gradeEach(grader, session, exercises, options);
    const graded =
      options.reporter === 'text'
        ? await printVerdicts(verdicts, grader, session, options)
        : await printAsReport(verdicts, session, options);
    return getExitCode(
      graded.filter(({ exercise }) => !(options.assigned && isBonus(session.outline, exercise.id))),
    );
  } finally {
    await grader.close();
  }
}

async function chooseExercises(
  grader: Grader,
  session: LearnerSession,
  ids: readonly string[],
  { all, assigned, watch, reporter }: GradeCommandOptions,
): Promise<Exercise[]> {
  if ((all || assigned) && ids.length > 0)
    throw new UsageError(
      t("You can't combine {flag} with {ids}.", {
        flag: all ? '--all' : '--assigned',
        ids: ids.join(' '),
      }),
      t('Use one or the other.'),
    );
  const exercises = all
    ? [...session.catalog]
    : (assigned ? listAssignedIds(session) : ids).map((id) =>
        findExercise(session.catalog, id, session.workspace),
      );
  if (exercises.length === 0) exercises.push(await findDefaultExercise(session, grader));
  if (watch && reporter === 'lines') return exercises;
  if (watch && exercises.length > 1)
    throw new UsageError(
      t('--watch takes one exercise, but got {count}.', { count: exercises.length }),
      t("Specify the one you're working on."),
    );
  if (watch && reporter !== 'text' && reporter !== 'json')
    throw new UsageError(
      `--watch doesn't support --reporter ${reporter}.`,
      'Use text, json or lines.',
    );
  if (reporter === 'exercism' && exercises.length > 1)
    throw new UsageError(
      `--reporter exercism takes one exercise, but got ${exercises.length}.`,
      'Specify just one.',
    );
  return exercises;
}

/** Lists the assignment's exercises except an unstarted bonus, or else the started ones. */
function listAssignedIds({ outline, catalog, workspace }: LearnerSession): string[] {
  for (const note of [outline.assignmentError, outline.assignmentChoice]) {
    if (note) printText(`${note}\n`, process.stderr);
  }
  const assigned = outline.assignment?.exercises.map(({ exercise }) => exercise);
  return (assigned ?? catalog)
    .filter((each) => (assigned && !isBonus(outline, each.id)) || isStarted(workspace, each))
    .map(({ id }) => id);
}

interface Graded {
  readonly exercise: Exercise;
  readonly record: ResultRecord;
}

interface Verdict extends Graded {
  /** It runs during the grading, and may finish later. */
  readonly typeCheck: TypeCheck;
  readonly isLast: boolean;
}

/** Yields each verdict as soon as it's known. */
async function* gradeEach(
  grader: Grader,
  session: LearnerSession,
  exercises: readonly Exercise[],
  options: GradeCommandOptions,
): AsyncGenerator<Verdict> {
  const getTypeCheck = startTypeCheck(session, exercises);
  const processor = exercises.length > 1 ? getCurrentProcessor() : undefined;
  for (const [index, exercise] of exercises.entries()) {
    const record = await gradeExercise(grader, session, exercise, {
      seed: options.seed,
      processor,
      trigger: exercises.length > 1 ? 'refresh' : 'request',
      onEarly: (early) => printEarlyFailure(early, exercise, options),
    });
    const isLast = index === exercises.length - 1;
    yield { exercise, record, typeCheck: getTypeCheck(exercise), isLast };
  }
}

/** Prints the verdicts as text, as they arrive. The last one comes with a summary. */
async function printVerdicts(
  verdicts: AsyncIterable<Verdict>,
  grader: Grader,
  session: LearnerSession,
  options: GradeCommandOptions,
): Promise<Graded[]> {
  const graded: Graded[] = [];
  for await (const { exercise, record, typeCheck, isLast } of verdicts) {
    graded.push({ exercise, record });
    const summarize = async () => (isLast ? formatSummary(grader, session, graded, options) : '');
    const print = (result: ResultRecord, summary = '') =>
      printColored(formatRecord(result, exercise, options, session.progress.read(), summary));
    // Printed text can't be amended, so a failure waits for the type check.
    if (record.problem !== null || record.tests.some(isFailure)) {
      const diagnostics = { grader, check: typeCheck };
      print(await withDiagnostics(record, session, exercise, diagnostics), await summarize());
    } else {
      print(record);
      printTypeErrors(await withTypeErrors(record, typeCheck), options);
      printText(await summarize());
    }
  }
  return graded;
}

/** Waits for all verdicts, and prints them in a format for programs. */
async function printAsReport(
  verdicts: AsyncIterable<Verdict>,
  { workspace }: LearnerSession,
  options: GradeCommandOptions,
): Promise<Graded[]> {
  const graded: Graded[] = [];
  for await (const { exercise, record, typeCheck } of verdicts) {
    const recordWithTypes = await withTypeErrors(record, typeCheck);
    graded.push({ exercise, record: applyView(recordWithTypes, exercise, options) });
  }
  await printReport(options.reporter, graded, workspace);
  return graded;
}

function printEarlyFailure(
  early: ResultRecord,
  exercise: Exercise,
  options: GradeCommandOptions,
): void {
  if (options.reporter === 'text')
    printText(`${formatEarlyFailure(early, exercise, options)}\n`, process.stderr);
}

/** Prints the type errors, which arrive after the verdict has already been printed. */
function printTypeErrors(record: ResultRecord, { unfold }: GradeCommandOptions): void {
  const text = formatTypeErrors(record, { paint: getPaint(), unfold });
  if (text) printColored(`\n${text}\n`);
}

function getExitCode(graded: readonly Graded[]): ExitCode {
  const statuses = graded.map(({ record }) => record.status);
  if (statuses.includes('error')) return exitCode.internalError;
  if (statuses.includes('not-gradable')) return exitCode.usage;
  return statuses.every((status) => status === 'passed') ? exitCode.success : exitCode.notPassed;
}
