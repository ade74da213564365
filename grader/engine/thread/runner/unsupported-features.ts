import { raiseSuiteError } from '../suite-error.ts';

const useFixtures = 'set up fixtures in beforeEach or in a helper function';
const compareValue = 'write out the expected value, and compare it with toEqual';
const countCalls = 'count the calls in a variable, and check that';
const useHooks = 'use beforeEach and afterEach';

/** The features that suites may not use, by their last name, with advice on what to do instead. */
const alternatives: ReadonlyMap<string, string> = new Map(
  Object.entries({
    only: 'every test counts, so remove it',
    fails: 'use toThrow on the call that should throw',
    concurrent: 'tests run one at a time, so remove it',
    sequential: 'tests run one at a time anyway, so remove it',
    shuffle: 'tests run in source order, so remove it',
    retry: 'a test runs once, so make it pass reliably',
    repeats: 'a test runs once, so use a loop inside it',
    extend: useFixtures,
    soft: 'a test stops at its first failure, so use plain expect',
    poll: "the learner's code is synchronous, so use plain expect",
    assertions: countCalls,
    hasAssertions: countCalls,
    assert: 'use expect',
    vi: 'write a plain function or object instead of a mock',
    aroundEach: useHooks,
    onTestFinished: useHooks,
    toMatchSnapshot: compareValue,
    toMatchInlineSnapshot: compareValue,
    toMatchFileSnapshot: compareValue,
    toThrowErrorMatchingSnapshot: 'use toThrow',
    toThrowErrorMatchingInlineSnapshot: 'use toThrow',
    check: 'use await fc.assert',
    installGlobalPlugin: 'pass plugins to fc.assert',
    'the test context': `${useFixtures}, and skip a test with it.skip or it.skipIf`,
    'an export as a value':
      "the learner's exports can only be called or constructed, so check what they return",
  }),
);

/** Says that suites may not use a feature, such as `it.only`, and what to do instead. */
export function describeUnsupported(feature: string): string {
  const name = feature.split('.').at(-1)!;
  const hint = alternatives.get(name) ?? "the grader doesn't have it, so check its spelling";
  return `a suite may not use ${feature}: ${hint}`;
}

/** Ends the run, because the suite uses a feature that the runner lacks. */
export function rejectFeature(feature: string): never {
  return raiseSuiteError(describeUnsupported(feature));
}

/**
 * Creates a module that rejects any export that it lacks. The check is on the prototype, because
 * esbuild's `import * as` keeps only that and the module's own properties. `prefix` goes before an
 * export's name in the message.
 */
export function createStrictModule<Exports extends object>(
  prefix: string,
  exports: Exports,
): Exports {
  const missing = new Proxy(
    {},
    { get: (target, key) => (mayRead(target, key) ? Reflect.get(target, key) : reject(key)) },
  );
  const reject = (key: string | symbol) => rejectFeature(prefix + String(key));
  return Object.assign(Object.create(missing), exports);
}

/** Returns whether a key exists, or is one that `await` and imports look for on any object. */
export function mayRead(target: object, key: string | symbol): boolean {
  return typeof key === 'symbol' || key in target || key === 'then' || key === '__esModule';
}
