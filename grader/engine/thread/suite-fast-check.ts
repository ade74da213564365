import type * as fastCheck from 'fast-check';
import { PropertyFailure } from '../../verdict/explain-error.ts';
import { getReplayParameters, type Replay, recordProperty, replayOnly } from './replay.ts';
import { requireAwait } from './require-await.ts';
import { createStrictModule } from './runner/unsupported-features.ts';
import { reportSmallestInput, type TestLog } from './smallest-input.ts';

type FastCheck = typeof fastCheck;
type Options = fastCheck.Parameters<unknown>;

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
  sharedExports ??= createSharedExports(fc);
  const assert = createAssert(fc, testLog);
  const suiteModule = Object.assign(Object.create(sharedExports), {
    __esModule: true,
    assert: (...args: Parameters<typeof assert>) =>
      requireAwait('fc.assert()', 'assertion', () => assert(...args)),
    sample: (source: fastCheck.Arbitrary<unknown>, own?: Options) =>
      requireAwait('fc.sample()', 'data', () => fc.sample(source, withSeed(fc, own))),
    statistics: (...args: Parameters<FastCheck['statistics']>) =>
      requireAwait('fc.statistics()', 'data', () => fc.statistics(...args)),
    // The originals would erase the seed, because they replace all the settings.
    configureGlobal: (own: Options) => fc.configureGlobal({ ...own, seed: own.seed ?? seed }),
    resetConfigureGlobal: () => fc.configureGlobal({ seed }),
  });
  // Without a default export, `import fc from` would throw inside a test, and the learner would get
  // the blame.
  return Object.assign(suiteModule, { default: suiteModule });
}

function createSharedExports(fc: FastCheck): object {
  // A global plugin can't be removed, so it would affect later gradings.
  const { installGlobalPlugin: _, ...supported } = fc;
  return createStrictModule('fc.', supported);
}

/** fast-check takes `seed: undefined` to mean a new seed on every run. */
function withSeed(fc: FastCheck, own: Options | undefined): Options {
  return { ...own, seed: own?.seed ?? fc.readConfigureGlobal().seed! };
}

/** The plugins aren't installed globally, because they'd then treat `fc.sample` as a property. */
function createAssert(fc: FastCheck, testLog: TestLog | undefined) {
  const plugins = [reportFailure(fc), ...(testLog ? [reportSmallestInput(testLog)] : [])];
  return async (property: fastCheck.Property<unknown>, own?: Options) =>
    fc.assert(property, {
      ...withSeed(fc, own),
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
