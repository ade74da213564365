/** What vitest has and suites may not use, and what to do instead. */
const instead: Readonly<Record<string, string>> = {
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

/** The error for something of vitest that a suite may not use. */
export function refusal(what: string): Error {
  const word = what.split('.').at(-1)!;
  const hint = instead[word] ?? 'write it with describe, it, hooks and expect';
  return new Error(`a suite may not use ${what}: ${hint}`);
}

/** Refuses a compiled suite that uses what `vitest` does not have here, be it inside a test that is not run now. */
export function refuseUnknown(code: string, vitest: object): void {
  for (const [, path] of code.matchAll(/\bimport_vitest\d*\.(\w+(?:\.\w+)*)/g)) {
    let found: unknown = vitest;
    for (const [i, word] of path!.split('.').entries()) {
      found = (found as Record<string, unknown>)[word];
      if (found === undefined) throw refusal(path!.split('.', i + 1).join('.'));
    }
  }
}
