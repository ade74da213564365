import type { Exercise } from '../../exercises/index.ts';
import {
  type DebugPort,
  debugTest,
  openDebugPort,
  type ResultRecord,
  type TestResult,
} from '../../grader/index.ts';
import { chooseFailingTest, chooseTest, type LearnerSession } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { withInterrupt } from '../interrupt.ts';
import { ask } from '../prompt.ts';
import { openSession } from '../session.ts';
import { resolveExercise } from '../status.ts';
import { printColored, printText } from '../terminal.ts';
import { withGrader } from '../with-grader.ts';
import { formatTestDebugInstructions, rethrowPortError } from './debugger-messages.ts';
import { formatRecord } from './format-record.ts';
import { gradeExercise } from './grade-exercise.ts';

interface DebugOptions {
  readonly test?: string;
  readonly seed?: number;
  readonly port: number;
  readonly workspace?: string;
  /** Wait for Enter before exiting, because the terminal UI takes over the screen afterwards. */
  readonly stay?: boolean;
}

/**
 * Reruns a failing test against the learner's file with a debugger attached, then prints the
 * verdict. The debugging session doesn't affect the verdict.
 */
export async function debug(
  id: string | undefined | undefined,
  options: DebugOptions,
): Promise<ExitCode> {
  const session = await openSession(options.workspace);
  const exercise = await resolveExercise(session, id);
  const debugPort = await openDebugPort(options.port, `My ${exercise.file}`).catch(
    rethrowPortError(options.port),
  );
  try {
    const record = await withGrader((grader) =>
      gradeExercise(grader, session, exercise, { seed: options.seed, trigger: 'request' }),
    );
    const test = pickTest(record, options.test);
    if (test)
      await withInterrupt((signal) =>
        rerunWithDebugger({ session, exercise, record, test, debugPort }, signal),
      );
    printReport(record, exercise, session);
    if (options.stay) await ask(t('\nPress Enter to return to the course.'));
    return record.status === 'passed' ? exitCode.success : exitCode.notPassed;
  } finally {
    debugPort.close();
  }
}

function pickTest(record: ResultRecord, query: string | undefined): TestResult | undefined {
  if (record.problem?.kind === 'syntax' || record.tests.length === 0) return undefined;
  if (query === undefined) {
    const failing = chooseFailingTest(record);
    if (!failing)
      printText(
        t(
          'All tests pass, so there\'s no failing test to debug. To step through one anyway, add --test "{name}"\n\n',
          { name: record.tests[0]!.name },
        ),
      );
    return failing;
  }
  const test = chooseTest(record, query);
  if (test) return test;
  throw new UsageError(
    t('No test in {id} matches "{query}".', { id: record.exercise, query }),
    [t('Available tests:'), ...record.tests.map(({ id }) => id)].join('\n  '),
  );
}

interface DebugRun {
  readonly session: LearnerSession;
  readonly exercise: Exercise;
  readonly record: ResultRecord;
  readonly test: TestResult;
  readonly debugPort: DebugPort;
}

async function rerunWithDebugger(
  { session, exercise, record, test, debugPort }: DebugRun,
  signal: AbortSignal,
): Promise<void> {
  printText(
    `${t('Debugging this test:')}\n  ${test.id}\n\n${formatTestDebugInstructions(debugPort.port)}\n`,
  );
  debugPort.onDebugger(() => printText(t('Debugger connected.\n')));
  await debugTest({
    exercise,
    root: session.workspace.dir,
    test: test.id,
    seed: record.seed,
    sandbox: 'auto',
    debugPort,
    signal,
  });
  printText(signal.aborted ? t('\nStopped.\n\n') : t('The test has finished.\n\n'));
}

function printReport(record: ResultRecord, exercise: Exercise, session: LearnerSession): void {
  printColored(formatRecord(record, exercise, { view: 'practice' }, session.progress.read()));
}
