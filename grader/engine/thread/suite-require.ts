import * as kit from 'course/kit';
import type { Require } from '../../bundle/run-code.ts';
import * as suiteTools from '../tools/suite-tools.ts';
import { createSuiteExpect } from './expect/suite-expect.ts';
import type { SuiteCode } from './protocol.ts';
import type { Replay } from './replay.ts';
import { afterAll, afterEach, beforeAll, beforeEach, describe, it } from './runner/define-tests.ts';
import { createStrictModule } from './runner/unsupported-features.ts';
import type { TestLog } from './smallest-input.ts';
import { raiseSuiteError } from './suite-error.ts';
import { loadSuiteFastCheck } from './suite-fast-check.ts';

let vitest: Record<string, unknown> | undefined;

/**
 * Returns the subset of vitest that suites may use. It's created on first use, because its `expect`
 * replaces the global one, which would break any test that merely imports this module.
 */
function getSuiteVitest(): Record<string, unknown> {
  const hooks = { beforeAll, beforeEach, afterEach, afterAll };
  vitest ??= createStrictModule('', {
    describe,
    it,
    test: it,
    expect: createSuiteExpect(),
    ...hooks,
  });
  return vitest;
}

// Copied because a module exposes its exports through getters, and a plain object is faster.
const plainKit = Object.freeze(createStrictModule('', kit));
const plainTools = Object.freeze(createStrictModule('', suiteTools));

/**
 * Creates a suite's `require`, which provides vitest's functions, the kit, fast-check seeded for
 * this grading, and the graded module `exercise`. Omit `testLog` when only collecting tests.
 */
export async function createSuiteRequire(
  exercise: object,
  suite: Pick<SuiteCode, 'externals'>,
  seed: number,
  testLog?: TestLog,
  replay?: Replay,
): Promise<Require> {
  const fc = suite.externals.includes('fast-check')
    ? await loadSuiteFastCheck(seed, testLog, replay)
    : undefined;
  suiteTools.setSeed(seed);
  return (name) => {
    if (name === 'vitest') return getSuiteVitest();
    if (name === 'fast-check' && fc) return fc;
    if (name === 'course/kit') return plainKit;
    if (name === '#suite') return plainTools;
    if (name.startsWith('#exercise/')) return exercise;
    return raiseSuiteError(
      `a suite may not import ${name}: only vitest, fast-check, course/kit, #suite, #exercise/..., #reference/... and its own files are allowed`,
    );
  };
}
