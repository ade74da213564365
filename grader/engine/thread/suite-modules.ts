import * as kit from 'course/kit';
import type fastCheck from 'fast-check';
import type { Require } from '../../bundle/run-code.ts';
import { PropertyFailure } from '../../verdict/remark.ts';
import * as suiteTools from '../tools/suite-tools.ts';
import { suiteExpect } from './expect/suite-expect.ts';
import type { SuiteCode } from './protocol.ts';
import { noteProperty, type Replay, replayOnly } from './replay.ts';
import { afterAll, afterEach, beforeAll, beforeEach, describe, it } from './runner/define-tests.ts';
import { type Telling, tellBySmallestInput } from './smallest-input.ts';

/** The part of vitest that suites may use. */
export const vitest = {
  describe,
  it,
  test: it,
  expect: suiteExpect(),
  beforeAll,
  beforeEach,
  afterEach,
  afterAll,
};

// A module gives each of its parts by a getter; an object is quicker.
const plainKit = Object.freeze({ ...kit });
const plainTools = Object.freeze({ ...suiteTools });

/** What `require` gives a suite: vitest's functions, the kit, fast-check with the grading's seed, and the graded file as `exercise`. Who only collects the tests gives no `telling`. */
export async function suiteModules(
  exercise: object,
  suite: Pick<SuiteCode, 'externals'>,
  seed: number,
  telling?: Telling,
  replay?: Replay,
): Promise<Require> {
  const fc = suite.externals.includes('fast-check')
    ? (await import('fast-check')).default
    : undefined;
  if (fc) configureFastCheck(fc, seed);
  if (fc) replayOnly(fc, replay);
  if (fc && telling) tellBySmallestInput(fc, telling);
  suiteTools.setSeed(seed);
  return (name) => {
    if (name === 'vitest') return vitest;
    if (name === 'fast-check' && fc) return asModule(fc);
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
 * fast-check as a compiled suite imports it. Its parts are inherited, because such a text copies what a module has of its
 * own, for each file that imports it: a hundred and fifty parts, a few times a grading.
 */
function asModule(fc: typeof fastCheck): object {
  fastCheckModule ??= Object.create(
    { ...fc },
    { __esModule: { value: true }, default: { value: fc } },
  ) as object;
  return fastCheckModule;
}

/** Seeds fast-check and makes it report a broken property as a PropertyFailure. */
function configureFastCheck(fc: typeof fastCheck, seed: number): void {
  fc.configureGlobal({
    seed,
    reporter: (run) => {
      noteProperty(fc, run.counterexamplePath);
      if (!run.failed) return;
      const inputs = run.counterexample as unknown[] | null | undefined;
      if (!inputs)
        throw new Error(fc.defaultReportMessage(run) ?? 'a property could not be checked');
      const input = inputs.length === 1 ? inputs[0] : inputs;
      throw new PropertyFailure(input, run.errorInstance, run.numRuns);
    },
  });
}
