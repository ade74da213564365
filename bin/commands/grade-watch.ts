import type { Exercise } from '../../exercises/index.ts';
import { formatResultsJson, type Grader, type ResultRecord } from '../../grader/index.ts';
import type { LearnerSession } from '../../learner/index.ts';
import { learnerFile, watchGrading } from '../../learner/index.ts';
import { createTypeCheck, withDiagnostics, withTypeErrors } from '../../presenter/index.ts';
import { t } from '../../text/messages.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { waitForAbort, withInterrupt } from '../interrupt.ts';
import { isInBackground } from '../job-control.ts';
import { getPaint, printColored, printData } from '../terminal.ts';
import { formatSummary } from './after-pass.ts';
import { applyView, formatEarlyFailure, formatRecord } from './format-record.ts';
import { gradeExercise } from './grade-exercise.ts';
import type { GradeCommandOptions } from './grade-options.ts';

const clearScreen = '\u001B[2J\u001B[3J\u001B[H';

/**
 * Regrades on every save until Ctrl+C. Returns exit code 0 if the last verdict was a pass, and 1
 * otherwise.
 */
export async function gradeOnSave(
  grader: Grader,
  session: LearnerSession,
  exercise: Exercise,
  options: GradeCommandOptions,
): Promise<ExitCode> {
  const path = learnerFile(session.workspace, exercise);
  const paint = getPaint();
  let code: ExitCode = exitCode.notPassed;
  let summary = '';
  const show = (text: string, print = printColored) => {
    const { stdout } = process;
    if (stdout.isTTY && !isInBackground(stdout.fd)) stdout.write(clearScreen);
    print(`${text}\n${paint('quiet', t('Watching {path}. Press Ctrl+C to stop.', { path }))}\n`);
  };
  const showRecord = (record: ResultRecord) =>
    options.reporter === 'json'
      ? show(formatResultsJson([applyView(record, exercise, options)]), printData)
      : show(formatRecord(record, exercise, options, session.progress.read(), summary));
  const work = {
    grade: async (signal: AbortSignal, onEarly: (early: ResultRecord) => void) => {
      const request = { signal, onEarly, seed: options.seed, trigger: 'request' } as const;
      const record = await gradeExercise(grader, session, exercise, request);
      if (options.reporter === 'text')
        summary = await formatSummary(grader, session, [{ exercise, record }], options);
      return record;
    },
    withTypeErrors: (record: ResultRecord, signal: AbortSignal) =>
      options.reporter === 'text'
        ? withDiagnostics(record, session, exercise, { grader, signal })
        : withTypeErrors(record, createTypeCheck(session, exercise)),
  };
  const watch = watchGrading(path, work, {
    started: () => {},
    early: (early) => {
      if (options.reporter === 'text') show(formatEarlyFailure(early, exercise, options));
    },
    graded: (record) => {
      code = record.status === 'passed' ? exitCode.success : exitCode.notPassed;
      showRecord(record);
    },
    typed: showRecord,
    failed: (error) => show(t('Grading failed: {reason}', { reason: error.message })),
  });
  await withInterrupt(waitForAbort);
  await watch.stop();
  return code;
}
