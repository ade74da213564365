import { formatTextReport, type ResultRecord, translateCall } from '../../grader/index.ts';
import { type Trace, traceTest } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { indentLines, type Line, line, numberLines, renderLines } from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { openSession } from '../session.ts';
import { resolveExercise } from '../status.ts';
import { getPageStyle, getTerminalInfo, printColored, printData, printText } from '../terminal.ts';
import { withGrader } from '../with-grader.ts';

interface TraceOptions {
  readonly test?: string;
  readonly seed?: number;
  readonly json?: boolean;
  readonly workspace?: string;
}

/**
 * Replays a failing test and prints its steps as numbered sentences. The exit code is then 1,
 * because a test failed.
 */
export async function trace(id: string | undefined, options: TraceOptions): Promise<ExitCode> {
  const session = await openSession(options.workspace);
  const { workspace } = session;
  const exercise = await resolveExercise(session, id);
  const { test, seed } = options;
  const outcome = await withGrader((grader) =>
    traceTest(grader, {
      exercise,
      root: workspace.dir,
      ...(test !== undefined && { test }),
      ...(seed !== undefined && { seed }),
    }),
  );
  if (!('steps' in outcome))
    return explainNoTrace(outcome, options, formatTextReport(outcome, exercise));
  if (options.json) printData(formatTraceJson(outcome));
  else printColored(formatTraceText(outcome));
  return exitCode.notPassed;
}

/**
 * Explains why there's nothing to replay: no tests ran, no failing test matches `--test`, or all
 * tests pass.
 */
function explainNoTrace(record: ResultRecord, { test }: TraceOptions, report: string): ExitCode {
  if (record.problem) {
    printText(`${t("No tests ran, so there's nothing to replay.")}\n\n${report}`, process.stderr);
    return exitCode.notPassed;
  }
  const failing = record.tests.filter(({ status }) => status !== 'passed').map(({ id }) => id);
  if (test !== undefined && failing.length > 0)
    throw new UsageError(
      t('No failing test in {id} matches "{test}".', { id: record.exercise, test }),
      [t('Failing tests:'), ...failing].join('\n  '),
    );
  const message = t("All tests in {exercise} pass, so there's no failure to replay.", {
    exercise: record.exercise,
  });
  printText(`${message}\n`);
  return exitCode.success;
}

function formatTraceJson({ exercise, seed, test, steps }: Trace): string {
  const { trace: _, ...result } = test;
  const content = { format: 'course/trace/v1', exercise, seed, test: result, steps };
  return `${JSON.stringify(content, null, 2)}\n`;
}

function formatTraceText({ exercise, seed, test, steps }: Trace): string {
  const style = { width: Math.min(getTerminalInfo().columns, 100), color: getPageStyle().color };
  const digits = String(steps.length).length + 1;
  const lines = [
    line(t('{exercise}: your run of “{test}”, seed {seed}', { exercise, test: test.id, seed })),
    [],
    ...numberLines(steps, style.width, { digits }),
    [],
    line(t('Result')),
    ...formatValue(t('failure::compared'), test.compared ? translateCall(test.compared) : null),
    ...formatValue(t('failure::expected'), test.expected),
    ...formatValue(t('failure::received'), test.received),
    ...test.message.split('\n').map((row) => line(`  ${row}`)),
  ];
  return renderLines(lines, style);
}

function formatValue(label: string, value: string | null): Line[] {
  if (value === null) return [];
  return indentLines(
    value.split('\n').map((row) => line(row)),
    `  ${label}  `,
  );
}
