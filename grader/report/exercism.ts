import { escapeControlChars } from '../../text/index.ts';
import type { TestResult } from '../verdict/record.ts';
import { getAwaitedStep, isGraderFailure } from '../verdict/rules/test-state.ts';
import { formatFailure } from './format-failure.ts';
import type { GradedExercise } from './graded-exercise.ts';
import { wording } from './wording.ts';

/** Exercism's limits, in characters. */
const maxChars = { message: 65_535, output: 500 } as const;

/** Builds one exercise's results.json for version 2 of Exercism's test runner interface. */
export function toExercismResults({ record }: GradedExercise): object {
  if (isGraderFailure(record) || record.tests.length === 0) {
    const message = record.problem
      ? wording.problem(record.problem)
      : wording.status[record.status];
    return {
      version: 2,
      status: 'error',
      message: escapeControlChars(message, maxChars.message),
      tests: [],
    };
  }
  return {
    version: 2,
    status: record.status === 'passed' ? 'pass' : 'fail',
    tests: record.tests.map((test) => ({
      name: `${test.group} > ${test.name}`,
      status: test.status === 'passed' ? 'pass' : 'fail',
      ...(test.status === 'passed'
        ? {}
        : { message: escapeControlChars(formatMessage(test), maxChars.message) }),
      ...(test.output ? { output: escapeControlChars(test.output, maxChars.output) } : {}),
    })),
  };
}

function formatMessage(test: TestResult): string {
  const step = getAwaitedStep(test);
  return step === null ? formatFailure(test) : wording.notImplemented(step);
}
