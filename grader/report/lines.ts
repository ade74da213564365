import { listAdvice } from '../verdict/advice.ts';
import type { ResultRecord, SourceLocation, TestResult } from '../verdict/record.ts';
import { evaluateSteps, findFailures, type Step } from '../verdict/rules/steps.ts';
import { listFailures } from '../verdict/rules/test-state.ts';
import { wording } from './wording.ts';

/**
 * Formats a record like compiler diagnostics, one per line, so that editors can show them in place:
 * `etcd/watch.ts:12:5: error: ...`. Without `steps`, all failures are included.
 */
export function formatLinesReport(record: ResultRecord, steps?: readonly Step[]): string {
  const { problem, tests, typeErrors, submission } = record;
  const failures = steps ? findFailures(evaluateSteps(steps, tests), tests) : listFailures(tests);
  const fileStart: SourceLocation = { file: submission.file, line: 1, column: 1 };
  const diagnostics = [
    ...(problem
      ? [formatDiagnostic(problem.at ?? fileStart, 'error', wording.problem(problem))]
      : []),
    ...failures.map((test) =>
      formatDiagnostic(
        test.at ?? fileStart,
        'error',
        `${test.group}: ${test.name}. ${test.compared ? `Compared ${test.compared}: ` : ''}${describeMismatch(test)}`,
      ),
    ),
    ...listAdvice(record).map((text) => formatDiagnostic(fileStart, 'warning', text)),
    ...(typeErrors ?? []).map(({ at, message }) => formatDiagnostic(at, 'warning', message)),
  ];
  return diagnostics.join('');
}

/** Describes only the first difference, because it has to fit on one line. */
function describeMismatch({ expected, received, differences, message }: TestResult): string {
  const [first] = differences ?? [];
  if (!first) return expected === null ? message : `expected ${expected}, received ${received}`;
  const expectedText = first.expected ?? wording.mustBeMissing;
  const values = `expected ${expectedText}, received ${first.received ?? wording.isMissing}`;
  return first.at ? `${first.at}: ${values}` : values;
}

function formatDiagnostic(
  { file, line, column }: SourceLocation,
  level: 'error' | 'warning',
  text: string,
): string {
  return `${file}:${line}:${column}: ${level}: ${text.replace(/\s+/g, ' ').trim()}\n`;
}
