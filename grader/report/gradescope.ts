import { escapeControlChars } from '../../text/index.ts';
import { isFailure, isGraderFailure } from '../verdict/rules/test-state.ts';
import { formatFailure } from './format-failure.ts';
import { type GradedExercise, getGroupRows } from './graded-exercise.ts';
import { describeSkippedTests, describeWaitingTests } from './pending-tests.ts';
import { wording } from './wording.ts';

const maxOutputChars = 10_000;

/**
 * Builds Gradescope's results.json, with one test case per group because points belong to groups.
 * All output is plain text. If the grader failed, there is no score and no tests, so Gradescope
 * reports a failed autograder instead of a zero.
 */
export function toGradescopeResults(graded: readonly GradedExercise[]): object {
  const graderFailures = graded.filter(({ record }) => isGraderFailure(record));
  const common = { output_format: 'text', test_output_format: 'text', visibility: 'visible' };
  if (graderFailures.length > 0) {
    const lines = graderFailures.map(
      ({ exercise, record }) => `${exercise.id}: ${wording.problem(record.problem!)}`,
    );
    return { ...common, output: escapeControlChars(lines.join('\n'), maxOutputChars) };
  }
  const prefixWithExercise = graded.length > 1;
  const totalMs = graded.reduce((sum, { record }) => sum + record.durationMs, 0);
  return {
    ...common,
    output:
      'Each test case is a group of tests. Once the first test in a group passes, each passing test earns a share of its points.',
    execution_time: Math.ceil(totalMs / 1000),
    tests: graded.flatMap((one) => toTestCases(one, prefixWithExercise)),
  };
}

function toTestCases({ exercise, record }: GradedExercise, prefixWithExercise: boolean): object[] {
  return getGroupRows({ exercise, record }).map(({ group, state, earned, worth }) => ({
    name: prefixWithExercise ? `${exercise.id}: ${group}` : group,
    score: earned,
    max_score: worth,
    status: state === 'passed' ? 'passed' : 'failed',
    output: escapeControlChars(
      state === 'passed' ? '' : formatGroupOutput(record, group),
      maxOutputChars,
    ),
    tags: [exercise.id],
  }));
}

function formatGroupOutput(record: GradedExercise['record'], group: string): string {
  if (record.tests.length === 0) return record.problem ? wording.problem(record.problem) : '';
  const tests = record.tests.filter((test) => test.group === group);
  const failed = tests.filter(isFailure).map((test) => formatFailure(test));
  return [...failed, describeWaitingTests(tests), describeSkippedTests({ ...record, tests })]
    .filter(Boolean)
    .join('\n\n');
}
