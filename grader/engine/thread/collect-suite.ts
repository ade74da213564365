import { type Require, runCode } from '../../bundle/run-code.ts';
import { collectTests } from './runner/collect-tests.ts';
import { runCoroutine } from './runner/coroutine.ts';
import type { Group } from './runner/group.ts';
import { SuiteError, takeSuiteError } from './suite-error.ts';

/**
 * Collects the tests that `load` defines by running the suite's code. Throws SuiteError if the suite
 * is invalid.
 */
export async function collectSuite(load: () => void): Promise<Group> {
  try {
    return await runCoroutine(collectTests(load));
  } catch (error) {
    takeSuiteError();
    throw toLoadError(error);
  }
}

/** Wraps whatever a suite threw while it was loading. */
export function toLoadError(error: unknown): SuiteError {
  const { message, stack = '' } = error instanceof Error ? error : new Error(String(error));
  return new SuiteError(`the suite failed to load: ${message}`, stack);
}

/** Evaluates a suite's compiled code. */
export function runSuiteCode(code: string, require: Require): void {
  runCode(code, 'suite.test.js', require);
}
