import { AuthorError } from '../../exercises/index.ts';
import type { ResultRecord } from '../verdict/record.ts';

/**
 * Creates the error for a reference or accepted solution that doesn't pass the suite, quoting the
 * first failed test.
 */
export function createFailingSolutionError(
  path: string,
  { tests, problem, status }: ResultRecord,
): AuthorError {
  const firstFailed = tests.find((test) => test.status !== 'passed');
  const testFailure =
    firstFailed &&
    `"${firstFailed.id}": ${firstFailed.message || `expected ${firstFailed.expected}, received ${firstFailed.received}`}`;
  return new AuthorError(
    path,
    '',
    `doesn't pass: ${problem?.message ?? testFailure ?? status}`,
    'correct either the solution or the suite',
  );
}
