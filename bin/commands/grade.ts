import type { Exercise } from '../../exercises/index.ts';
import {
  formatTypeErrors,
  type Grader,
  getCurrentProcessor,
  isFailure,
  openGrader,
  type ResultRecord,
} from '../../grader/index.ts';
import { installIfNew, isStarted, type LearnerSession } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import {
  findExercise,
  startTypeCheck,
  withDiagnostics,
  withTypeErrors,
} from '../../presenter/index.ts';
import { activateLanguage, getCurrentLanguage } from '../choose-language.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { openSession } from '../session.ts';
import { findDefaultExercise } from '../status.ts';
import { printColored, printText } from '../terminal.ts';
import { formatSummary } from './after-pass.ts';
import { applyView, formatEarlyFailure, formatRecord, getVerdictPaint } from './format-record.ts';
import { gradeExercise } from './grade-exercise.ts';
import { watchWithLinesReporter } from './grade-lines.ts';
import type { GradeCommandOptions } from './grade-options.ts';
import { gradeOnSave } from './grade-watch.ts';
import { printReport } from './print-report.ts';

/** Grades the exercises and prints their verdicts. The exit code is 1 if any of them fails. */
export async function grade(ids: readonly string[], flags: GradeCommandOptions): Promise<ExitCode> {
  const options = flags.json ? { ...flags, reporter: 'json' as const } : flags;
  const grader = await openGrader(options.sandbox);
  try {
    // Start the grader's thread and sandbox while the workspace is being read.
    grader.warmUp();
    // Every other reporter is read by programs, so it stays English.
    const language =
      options.reporter === 'text'
        ? activateLanguage(getCurrentLanguage(options.workspace))
        : undefined;
    const session = await openSession(options.workspace, language);
    const exercises = await chooseExercises(grader, session, ids, options);
    if (!options.all) for (const each of exercises) installIfNew(session.workspace, each);
    if (options.watch && options.reporter === 'lines')
      return await watchWithLinesReporter(grader, session, exercises);
    if (options.watch) return await gradeOnSave(grader, session, exercises[0]!, options);
    return getExitCode(await gradeEach(grader, session, exercises, options));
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
      `You can't combine ${all ? '--all' : '--assigned'} with ${ids.join(' ')}.`,
      'Use one or the other.',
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
      `--watch takes one exercise, but got ${exercises.length}.`,
      "Specify the one you're working on.",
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

/** Lists the exercises that `hand-in` reports on: the assignment's, or else the started ones. */
function listAssignedIds({ outline, catalog, workspace }: LearnerSession): string[] {
  for (const note of [outline.assignmentError, outline.assignmentChoice])
    if (note) printText(`${note}\n`, process.stderr);
  const exercises =
    outline.assignment?.exercises.map(({ exercise }) => exercise) ??
    catalog.filter((exercise) => isStarted(workspace, exercise));
  return exercises.map(({ id }) => id);
}

async function gradeEach(
  grader: Grader,
  session: LearnerSession,
  exercises: readonly Exercise[],
  options: GradeCommandOptions,
): Promise<ResultRecord[]> {
  const graded: { exercise: Exercise; record: ResultRecord }[] = [];
  const asText = options.reporter === 'text';
  const getTypeCheck = startTypeCheck(session, exercises);
  const gradeOptions = {
    seed: options.seed,
    processor: exercises.length > 1 ? getCurrentProcessor() : undefined,
    trigger: exercises.length > 1 ? 'refresh' : 'request',
  } as const;
  for (const exercise of exercises) {
    const onEarly = (early: ResultRecord) => {
      if (asText) printText(`${formatEarlyFailure(early, exercise, options)}\n`, process.stderr);
    };
    const record = await gradeExercise(grader, session, exercise, { ...gradeOptions, onEarly });
    const print = (result: ResultRecord, summary = '') =>
      printColored(formatRecord(result, exercise, options, session.progress.read(), summary));
    // Printed text can't be amended, so a failure waits for the check that ran during grading.
    const fails = record.problem !== null || record.tests.some(isFailure);
    if (asText && !fails) print(record);
    const recordWithTypes = await withTypeErrors(record, getTypeCheck(exercise));
    graded.push({ exercise, record: applyView(recordWithTypes, exercise, options) });
    if (!asText) continue;
    const summarize = async () =>
      graded.length === exercises.length ? formatSummary(grader, session, graded, options) : '';
    if (fails) {
      const explained = await withDiagnostics(record, session, exercise, getTypeCheck(exercise));
      print(explained, await summarize());
    } else {
      printTypeErrors(recordWithTypes, options);
      printText(await summarize());
    }
  }
  if (!asText) await printReport(options.reporter, graded, session.workspace);
  return graded.map(({ record }) => record);
}

/** Prints the type errors, which arrive after the verdict has already been printed. */
function printTypeErrors(record: ResultRecord, { unfold }: GradeCommandOptions): void {
  const text = formatTypeErrors(record, { paint: getVerdictPaint(), unfold });
  if (text) printColored(`\n${text}\n`);
}

function getExitCode(records: readonly ResultRecord[]): ExitCode {
  if (records.some(({ status }) => status === 'error')) return exitCode.internalError;
  if (records.some(({ status }) => status === 'not-gradable')) return exitCode.usage;
  return records.every(({ status }) => status === 'passed') ? exitCode.success : exitCode.notPassed;
}
