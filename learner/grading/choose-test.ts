import type { ResultRecord, TestResult } from '../../grader/index.ts';

/** The test whose name is this, or has it in itself: one that fails rather than one that passes. */
export function chooseTest(
  { tests }: Pick<ResultRecord, 'tests'>,
  wanted: string,
): TestResult | undefined {
  const text = wanted.toLowerCase();
  const fitting = tests.filter(({ id }) => id.toLowerCase().includes(text));
  return (
    tests.find(({ id }) => id === wanted) ??
    fitting.find(({ status }) => status !== 'passed') ??
    fitting[0]
  );
}

/** The first test that fails; where none ran, because the file does not load, the first one of all. */
export function chooseFailing({ tests }: Pick<ResultRecord, 'tests'>): TestResult | undefined {
  const failed = tests.find(({ status }) => status === 'failed' || status === 'timed-out');
  return failed ?? tests.find(({ status }) => status !== 'passed');
}
