import type { ResultRecord, TestResult } from '../../grader/index.ts';

/** Finds a test by its exact id, or else by a substring, preferring one that hasn't passed. */
export function chooseTest(
  { tests }: Pick<ResultRecord, 'tests'>,
  query: string,
): TestResult | undefined {
  const text = query.toLowerCase();
  const matches = tests.filter(({ id }) => id.toLowerCase().includes(text));
  return (
    tests.find(({ id }) => id === query) ??
    matches.find(({ status }) => status !== 'passed') ??
    matches[0]
  );
}

/**
 * Returns the first failing test. If none ran because the file didn't load, returns the first test.
 */
export function chooseFailingTest({ tests }: Pick<ResultRecord, 'tests'>): TestResult | undefined {
  const failed = tests.find(({ status }) => status === 'failed' || status === 'timed-out');
  return failed ?? tests.find(({ status }) => status !== 'passed');
}
