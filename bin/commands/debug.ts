import { once } from 'node:events';
import type { Exercise } from '../../exercises/index.ts';
import {
  type DebugPort,
  debugTest,
  openDebugPort,
  openGrader,
  type ResultRecord,
  type TestResult,
} from '../../grader/index.ts';
import {
  chooseFailing,
  chooseTest,
  findCurrentExercise,
  type LearnerSession,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { chooseLanguage } from '../choose-language.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { findExercise } from '../find-exercise.ts';
import { openSession } from '../session.ts';
import { printColored, printText } from '../terminal.ts';
import { orPortTaken, tellHowToConnect } from './debugger-words.ts';
import { gradeExercise } from './grade-exercise.ts';
import { recordText } from './record-text.ts';

interface DebugOptions {
  readonly test?: string;
  readonly seed?: number;
  readonly port: number;
  readonly workspace?: string;
  /** Wait for Enter at the end: the screens come back then. */
  readonly stay?: boolean;
}

/**
 * Runs a failing test again, with the learner's own file, for a debugger; then prints the verdict, which does not depend on what was
 * done there.
 */
export async function debug(id: string | undefined, options: DebugOptions): Promise<ExitCode> {
  // An unknown language is told before the session, not with the verdict at its end.
  chooseLanguage(undefined);
  const session = await openSession(options.workspace);
  const exercise = id ? findExercise(session.catalog, id) : findCurrentExercise(session);
  const door = await openDebugPort(options.port, `My ${exercise.file}`).catch(
    orPortTaken(options.port),
  );
  try {
    const record = await grade(session, exercise, options.seed);
    const test = pickTest(record, options.test);
    if (test) await runAgain({ session, exercise, record, test, door });
    printReport(record, exercise, session);
    if (options.stay) await waitForEnter();
    return record.status === 'passed' ? exitCode.success : exitCode.notPassed;
  } finally {
    door.close();
  }
}

async function grade(
  session: LearnerSession,
  exercise: Exercise,
  seed: number | undefined,
): Promise<ResultRecord> {
  const grader = await openGrader();
  return gradeExercise(grader, session, exercise, { seed }).finally(() => grader.close());
}

function pickTest(record: ResultRecord, wanted: string | undefined): TestResult | undefined {
  if (record.problem?.kind === 'syntax' || record.tests.length === 0) return undefined;
  if (wanted === undefined) {
    const failing = chooseFailing(record);
    if (!failing)
      printText(
        `All tests pass, so there's no failing test to debug. To step through one anyway, add --test "${record.tests[0]!.name}"\n\n`,
      );
    return failing;
  }
  const test = chooseTest(record, wanted);
  if (test) return test;
  throw new UsageError(
    `No test in ${record.exercise} matches "${wanted}".`,
    `Available tests:\n${record.tests.map(({ id }) => `  ${id}`).join('\n')}`,
  );
}

interface SecondRun {
  readonly session: LearnerSession;
  readonly exercise: Exercise;
  readonly record: ResultRecord;
  readonly test: TestResult;
  readonly door: DebugPort;
}

async function runAgain({
  session,
  exercise,
  record,
  test,
  door: debugPort,
}: SecondRun): Promise<void> {
  const stop = new AbortController();
  const end = () => stop.abort();
  process.once('SIGINT', end).once('SIGTERM', end);
  printText(`Debugging this test:\n  ${test.id}\n\n${tellHowToConnect(debugPort.port)}\n`);
  debugPort.onDebugger(() => printText('Debugger connected.\n'));
  try {
    await debugTest({
      exercise,
      root: session.workspace.dir,
      test: test.id,
      seed: record.seed,
      sandbox: 'auto',
      debugPort,
      signal: stop.signal,
    });
    printText(stop.signal.aborted ? '\nStopped.\n\n' : 'The test has finished.\n\n');
  } finally {
    process.off('SIGINT', end).off('SIGTERM', end);
  }
}

async function waitForEnter(): Promise<void> {
  printText('\nPress Enter to return to the course.');
  await once(process.stdin, 'data');
  process.stdin.destroy();
}

function printReport(record: ResultRecord, exercise: Exercise, session: LearnerSession): void {
  printColored(recordText(record, exercise, { view: 'practice' }, session.progress.read()));
}
