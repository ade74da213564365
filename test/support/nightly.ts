import type { TestOptions } from 'vitest';

/** For a test that only `npm run test:all` runs, and whoever names its file. */
export const nightly: TestOptions = { tags: ['nightly'] };

/** The cases of a slow subject, each with the options of its test: the first ones run each time, and the others are nightly. */
export function splitCases<T>(cases: readonly T[], always = 1): [T, TestOptions][] {
  return cases.map((each, index) => [each, index < always ? {} : nightly]);
}
