import { projectDir } from '../solution/project-paths.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import { findNextStep, getAwaitedStep } from '../verdict/rules/test-state.ts';
import { wording } from './wording.ts';

/**
 * Describes how many tests need unimplemented code, and where to continue. Returns '' if none do.
 */
export function describeWaitingTests(tests: readonly TestResult[]): string {
  const waiting = tests.filter(getAwaitedStep);
  const next = findNextStep(tests);
  if (next === null) return '';
  const at = waiting.find((test) => getAwaitedStep(test)?.split(':')[0] === next.split(':')[0])?.at;
  return wording.waiting(waiting.length, next, at ? ` (${at.file}:${at.line})` : '');
}

/** Describes how many tests didn't run. Returns '' if all did. */
export function describeSkippedTests({
  exercise,
  tests,
}: Pick<ResultRecord, 'exercise' | 'tests'>): string {
  const count = tests.filter(({ status }) => status === 'not-run').length;
  if (count === 0) return '';
  return exercise === projectDir ? wording.stagesNotRun() : wording.notRun(count);
}
