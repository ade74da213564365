/** The vitest features that suites may not use, each with advice on what to do instead. */
const alternatives: Readonly<Record<string, string>> = {
  only: 'every test counts, so remove it',
  fails: 'use toThrow on the call that should throw',
  concurrent: 'tests run one at a time, so remove it',
  sequential: 'tests run one at a time anyway, so remove it',
  shuffle: 'tests run in source order, so remove it',
  retry: 'a test runs once, so make it pass reliably',
  repeats: 'a test runs once, so use a loop inside it',
  extend: 'set up fixtures in beforeEach or in a helper function',
  soft: 'a test stops at its first failure, so use plain expect',
  vi: 'write a plain function or object instead of a mock',
  'the test context': 'set up fixtures in beforeEach or in a helper function',
};

/** Creates the error for a vitest feature that suites may not use. */
export function unsupportedFeatureError(feature: string): Error {
  const name = feature.split('.').at(-1)!;
  const hint = alternatives[name] ?? 'write it with describe, it, hooks and expect';
  return new Error(`a suite may not use ${feature}: ${hint}`);
}

/**
 * Throws if a compiled suite uses anything that `vitest` lacks. It scans the code, so it also
 * covers tests that don't run.
 */
export function rejectUnsupportedFeatures(code: string, vitest: object): void {
  for (const [, path] of code.matchAll(/\bimport_vitest\d*\.(\w+(?:\.\w+)*)/g)) {
    let member: unknown = vitest;
    for (const [i, name] of path!.split('.').entries()) {
      member = (member as Record<string, unknown>)[name];
      if (member === undefined) throw unsupportedFeatureError(path!.split('.', i + 1).join('.'));
    }
  }
}
