import { type Require, runCode } from '../../bundle/run-code.ts';
import type { SuiteCode } from './protocol.ts';
import { collectTests } from './runner/collect-tests.ts';
import { type Group, testsOf } from './runner/group.ts';
import { refuseUnknown } from './runner/refusal.ts';
import { takeSteps } from './runner/steps.ts';
import { suiteModules, vitest } from './suite-modules.ts';

/** Gives the ids of a suite's tests, in order; none is run. Throws an Error that says what is wrong with the suite. */
export async function nameTests({
  code,
  externals,
}: Pick<SuiteCode, 'code' | 'externals'>): Promise<string[]> {
  const require = await suiteModules(untouchable, { externals }, 1);
  const suite = await collectSuite(() => {
    refuseUnknown(code, vitest);
    runSuiteCode(code, require);
  });
  return testsOf(suite).map(({ id }) => id);
}

/** Collects the tests of a suite, whose text `load` runs. Throws an Error that says what is wrong with the suite. */
export async function collectSuite(load: () => void): Promise<Group> {
  try {
    return await takeSteps(collectTests(load));
  } catch (error) {
    throw new Error(`the suite failed to load: ${(error as Error).message}`);
  }
}

/** Runs the compiled text of a suite. */
export function runSuiteCode(code: string, require: Require): void {
  runCode(code, 'suite.test.js', require);
}

/** Stands for the graded file: a suite may take it apart while it is collected, but not use it. */
const untouchable: object = new Proxy(function graded() {}, {
  get: (_, key) => (typeof key === 'symbol' ? undefined : untouchable),
  apply: refuse,
  construct: refuse,
});

function refuse(): never {
  throw new Error('the graded file may only be used inside tests and hooks');
}
