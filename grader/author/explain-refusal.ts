import { AuthorError } from '../../exercises/index.ts';
import type { ResultRecord } from '../verdict/record.ts';

/** What to tell an author whose reference or accepted solution the suite refuses: the first test that fails. */
export function explainRefusal(
  path: string,
  { tests, problem, status }: ResultRecord,
): AuthorError {
  const first = tests.find((test) => test.status !== 'passed');
  const saw =
    first &&
    `"${first.id}": ${first.message || `expected ${first.expected}, received ${first.received}`}`;
  return new AuthorError(
    path,
    '',
    `doesn't pass: ${problem?.message ?? saw ?? status}`,
    'correct either the solution or the suite',
  );
}
