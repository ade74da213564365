import { listAdvice } from '../verdict/advice.ts';
import type { Place, ResultRecord, TestResult } from '../verdict/record.ts';
import { isFailure } from '../verdict/rules/judge-tests.ts';
import { findFailures, judgeSteps, type Step } from '../verdict/rules/steps.ts';
import { words } from './wording.ts';

/**
 * A record as compilers tell theirs, a line each: `etcd/watch.ts:12:5: error: ...`. Editors put them at their lines. Without
 * steps all failures are told.
 */
export function linesReport(record: ResultRecord, steps?: readonly Step[]): string {
  const { problem, tests, typeErrors, submission } = record;
  const failures = steps
    ? findFailures(judgeSteps(steps, tests), tests)
    : tests.filter((test) => isFailure(test));
  const start: Place = { file: submission.file, line: 1, column: 1 };
  const remarks = [
    ...(problem ? [line(problem.at ?? start, 'error', words.problem(problem))] : []),
    ...failures.map((test) =>
      line(test.at ?? start, 'error', `${test.group}: ${test.name}. ${tellValues(test)}`),
    ),
    ...listAdvice(record).map((text) => line(start, 'warning', text)),
    ...(typeErrors ?? []).map(({ at, message }) => line(at, 'warning', message)),
  ];
  return remarks.join('');
}

/** The first place that differs: a line has no room for more. */
function tellValues({ expected, received, differences, message }: TestResult): string {
  const [first] = differences ?? [];
  if (!first) return expected === null ? message : `expected ${expected}, received ${received}`;
  const wanted = first.expected ?? words.mustBeMissing;
  const values = `expected ${wanted}, received ${first.received ?? words.isMissing}`;
  return first.at ? `${first.at}: ${values}` : values;
}

function line({ file, line, column }: Place, level: 'error' | 'warning', text: string): string {
  return `${file}:${line}:${column}: ${level}: ${text.replace(/\s+/g, ' ').trim()}\n`;
}
