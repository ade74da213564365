import type * as fastCheck from 'fast-check';
import { PropertyFailure } from '../../verdict/explain-error.ts';
import { getReplayParameters, type Replay, recordProperty, replayOnly } from './replay.ts';
import { requireAwait } from './require-await.ts';
import { reportSmallestInput, type TestLog } from './smallest-input.ts';

type FastCheck = typeof fastCheck;

let sharedExports: object | undefined;

/** Loads fast-check as a compiled suite sees it, seeded for one grading. */
export async function loadSuiteFastCheck(
  seed: number,
  testLog?: TestLog,
  replay?: Replay,
): Promise<object> {
  const fc = await import('fast-check');
  fc.configureGlobal({ seed });
  replayOnly(replay);
  // Most exports go on the prototype, because esbuild's interop copies a module's own properties
  // for every file that imports it: 150 properties, several times per grading.
  sharedExports ??= Object.assign({}, fc);
  const suiteModule = Object.assign(Object.create(sharedExports), {
    __esModule: true,
    assert: requireAwait('fc.assert', createAssert(fc, testLog)),
    sample: requireAwait('fc.sample', fc.sample),
    statistics: requireAwait('fc.statistics', fc.statistics),
  });
  // Without a default export, `import fc from` would throw inside a test, and the learner would get
  // the blame.
  return Object.assign(suiteModule, { default: suiteModule });
}

/** The plugins aren't installed globally, because they'd then treat `fc.sample` as a property. */
function createAssert(fc: FastCheck, testLog: TestLog | undefined) {
  const plugins = [reportFailure(fc), ...(testLog ? [reportSmallestInput(testLog)] : [])];
  return async (property: fastCheck.Property<unknown>, own?: fastCheck.Parameters<unknown>) =>
    fc.assert(property, {
      ...own,
      ...getReplayParameters(),
      plugins: [...plugins, ...(own?.plugins ?? [])],
      noDefaultPlugins: true,
    });
}

/** Returns a plugin that throws a PropertyFailure when a property has a counterexample. */
function reportFailure(fc: FastCheck): fastCheck.Plugin<unknown> {
  return (index, store) => ({
    onAllRunsComplete: (run) => {
      recordProperty(run.counterexamplePath);
      const inputs = run.counterexample as unknown[] | null;
      if (!inputs) return fc.defaultReporter()(index, store).onAllRunsComplete?.(run);
      throw new PropertyFailure(inputs.length === 1 ? inputs[0] : inputs, run.errorInstance);
    },
  });
}
