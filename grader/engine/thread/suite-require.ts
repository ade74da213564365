import * as kit from 'course/kit';
import type fastCheck from 'fast-check';
import type { Require } from '../../bundle/run-code.ts';
import { PropertyFailure } from '../../verdict/explain-error.ts';
import * as suiteTools from '../tools/suite-tools.ts';
import { createSuiteExpect } from './expect/suite-expect.ts';
import type { SuiteCode } from './protocol.ts';
import { type Replay, recordProperty, replayOnly } from './replay.ts';
import { afterAll, afterEach, beforeAll, beforeEach, describe, it } from './runner/define-tests.ts';
import { reportSmallestInput, type TestLog } from './smallest-input.ts';

let vitest: Record<string, unknown> | undefined;

/**
 * Returns the subset of vitest that suites may use. It's created on first use, because its `expect`
 * replaces the global one, which would break any test that merely imports this module.
 */
export function getSuiteVitest(): Record<string, unknown> {
  const hooks = { beforeAll, beforeEach, afterEach, afterAll };
  vitest ??= { describe, it, test: it, expect: createSuiteExpect(), ...hooks };
  return vitest;
}

// Copied because a module exposes its exports through getters, and a plain object is faster.
const plainKit = Object.freeze({ ...kit });
const plainTools = Object.freeze({ ...suiteTools });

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
    ? (await import('fast-check')).default
    : undefined;
  if (fc) configureFastCheck(fc, seed);
  if (fc) replayOnly(fc, replay);
  if (fc && testLog) reportSmallestInput(fc, testLog);
  suiteTools.setSeed(seed);
  return (name) => {
    if (name === 'vitest') return getSuiteVitest();
    if (name === 'fast-check' && fc) return toEsModule(fc);
    if (name === 'course/kit') return plainKit;
    if (name === '#suite') return plainTools;
    if (name.startsWith('#exercise/')) return exercise;
    throw new Error(
      `a suite may not import ${name}: only vitest, fast-check, course/kit, #suite, #exercise/..., #reference/... and its own files are allowed`,
    );
  };
}

let fastCheckModule: object | undefined;

/**
 * Wraps fast-check for a compiled suite. The exports go on the prototype, because esbuild's interop
 * copies a module's own properties for every file that imports it: 150 properties, several times
 * per grading.
 */
function toEsModule(fc: typeof fastCheck): object {
  fastCheckModule ??= Object.create(
    { ...fc },
    { __esModule: { value: true }, default: { value: fc } },
  ) as object;
  return fastCheckModule;
}

/** Seeds fast-check and makes it throw a PropertyFailure when a property fails. */
function configureFastCheck(fc: typeof fastCheck, seed: number): void {
  fc.configureGlobal({
    seed,
    reporter: (run) => {
      recordProperty(fc, run.counterexamplePath);
      if (!run.failed) return;
      const inputs = run.counterexample as unknown[] | null | undefined;
      if (!inputs)
        throw new Error(fc.defaultReportMessage(run) ?? 'a property could not be checked');
      const input = inputs.length === 1 ? inputs[0] : inputs;
      throw new PropertyFailure(input, run.errorInstance);
    },
  });
}
