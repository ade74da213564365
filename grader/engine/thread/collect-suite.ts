import { type Require, runCode } from '../../bundle/run-code.ts';
import type { SuiteCode } from './protocol.ts';
import { collectTests } from './runner/collect-tests.ts';
import { runCoroutine } from './runner/coroutine.ts';
import { flattenTests, type Group } from './runner/group.ts';
import { rejectUnsupportedFeatures } from './runner/unsupported-features.ts';
import { createSuiteRequire, getSuiteVitest } from './suite-require.ts';

/**
 * Returns the ids of a suite's tests in order, without running them. Throws if the suite is
 * invalid.
 */
export async function collectTestIds({
  code,
  externals,
}: Pick<SuiteCode, 'code' | 'externals'>): Promise<string[]> {
  const require = await createSuiteRequire(placeholderModule, { externals }, 1);
  const suite = await collectSuite(() => {
    rejectUnsupportedFeatures(code, getSuiteVitest());
    runSuiteCode(code, require);
  });
  return flattenTests(suite).map(({ id }) => id);
}

/**
 * Collects the tests that `load` defines by running the suite's code. Throws if the suite is
 * invalid.
 */
export async function collectSuite(load: () => void): Promise<Group> {
  try {
    return await runCoroutine(collectTests(load));
  } catch (error) {
    throw new Error(`the suite failed to load: ${(error as Error).message}`);
  }
}

/** Evaluates a suite's compiled code. */
export function runSuiteCode(code: string, require: Require): void {
  runCode(code, 'suite.test.js', require);
}

/** Replaces the graded module during collection. A suite may destructure it, but not call it. */
const placeholderModule: object = new Proxy(function graded() {}, {
  get: (_, key) => (typeof key === 'symbol' ? undefined : placeholderModule),
  apply: throwUsedTooEarly,
  construct: throwUsedTooEarly,
});

function throwUsedTooEarly(): never {
  throw new Error('the graded file may only be used inside tests and hooks');
}
