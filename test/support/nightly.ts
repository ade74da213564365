import type { TestOptions } from 'vitest';

/** Options for a test that `npm test` and `npm run test:e2e` leave out. */
export const nightly: TestOptions = { tags: ['nightly'] };

/** Options for one of many similar cases, of which only a sample always runs. */
export function nightlyUnless(isInSample: boolean): TestOptions {
  return isInSample ? {} : nightly;
}

/**
 * Returns a function that gives each case its options, so that only the named ones always run.
 * Throws if the sample names a case that doesn't exist, because a rename would silently shrink it.
 */
export function defineSample(
  names: readonly string[],
  sample: readonly string[],
): (name: string) => TestOptions {
  const unknown = sample.filter((name) => !names.includes(name));
  if (unknown.length > 0)
    throw new Error(`The sample has no case named ${unknown.join(' or ')}. Choose another one.`);
  return (name) => nightlyUnless(sample.includes(name));
}

/**
 * Pairs each size or seed with its options, so that the first `alwaysRunCount` always run. For
 * lessons, exercises and other lists that grow elsewhere, use `defineSample`.
 */
export function splitCases<T>(cases: readonly T[], alwaysRunCount = 1): [T, TestOptions][] {
  return cases.map((each, index) => [each, nightlyUnless(index < alwaysRunCount)]);
}
