import type { TestOptions } from 'vitest';

/**
 * Options for a test that only runs in `npm run test:all`, or when its file is named explicitly.
 */
export const nightly: TestOptions = { tags: ['nightly'] };

/** Options for one of many similar cases, of which only a sample always runs. */
export function nightlyUnless(isInSample: boolean): TestOptions {
  return isInSample ? {} : nightly;
}

/**
 * Pairs each case with its test options, so that the first `alwaysRunCount` cases always run and
 * the rest run nightly.
 */
export function splitCases<T>(cases: readonly T[], alwaysRunCount = 1): [T, TestOptions][] {
  return cases.map((each, index) => [each, nightlyUnless(index < alwaysRunCount)]);
}
