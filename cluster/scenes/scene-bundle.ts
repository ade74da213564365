import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicFiles, readCatalog } from '../../exercises/index.ts';
import { loadReferenceCode, transformLearnerFile } from '../../grader/hosting.ts';
import { courseRoot } from '../../grader/index.ts';
import { buildCoreBundle, type CoreBundle, entryFile } from '../supervisor/core-bundle.ts';
import { readCoreCode } from '../supervisor/core-code.ts';
import { LearnerFileCache } from '../supervisor/learner-file-cache.ts';
import {
  fallbackModule,
  type InstrumentedFile,
  instrumentWithFallback,
} from './reference-fallback.ts';

/** How much of the learner's code the reference solution replaces. */
export type FallbackMode = 'none' | 'unwritten' | 'all';

/** The modules for a scene's sandbox, and which functions fall back to the reference solution. */
export interface SceneBundle
  extends CoreBundle,
    Pick<InstrumentedFile, 'standIns' | 'isUnwritten' | 'firstTask'> {}

const noFallback = { standIns: new Map(), isUnwritten: false, firstTask: '' };

/**
 * Bundles the exercises `ids` for a sandbox. Calls to those in `ownIds` are recorded, and they come
 * from the workspace `root` unless they're in `references`. Throws SubmissionProblem.
 */
export async function buildSceneBundle(
  root: string,
  ids: readonly string[],
  ownIds: readonly string[],
  fallback: FallbackMode,
  references: readonly string[] = [],
): Promise<SceneBundle> {
  const exercises = readCatalog(courseRoot).filter(({ id }) => ids.includes(id));
  const core = await readCoreCode();
  const files = new LearnerFileCache(root);
  const learnerIds = fallback === 'all' ? [] : ownIds.filter((id) => !references.includes(id));
  const bundle = await buildCoreBundle(core, { exercises, learnerIds, recordedIds: ownIds, files });
  if (fallback !== 'unwritten') return { ...bundle, ...noFallback };
  const exercise = exercises.find(({ id }) => id === ownIds[0])!;
  const { entry } = await files.load(exercise);
  const source = readFileSync(join(exercise.dir, publicFiles.stub), 'utf8');
  const instrumented = instrumentWithFallback({
    own: entry.code,
    reference: await loadReferenceCode(exercise),
    stub: (await transformLearnerFile(exercise.file, source)).code,
    source,
  });
  const requireRuntime = `require(${JSON.stringify(fallbackModule)})`;
  const part = `module.exports = { ...require('own'), stoodIn: ${requireRuntime}.stoodIn };`;
  return {
    ...bundle,
    standIns: instrumented.standIns,
    isUnwritten: instrumented.isUnwritten,
    firstTask: instrumented.firstTask,
    locate: (stack) =>
      bundle.locate(
        stack.replace(/([^\s(]+):(\d+):(\d+)/g, (frame, file, line, column) =>
          file === entry.file
            ? `${file}:${line}:${instrumented.getOriginalColumn(+line, +column)}`
            : frame,
        ),
      ),
    entryCode: `${bundle.entryCode}
      const { exchange } = exports;
      exports.exchange = (text) => (${requireRuntime}.rest(), exchange(text));`,
    async importModule(from, specifier) {
      if (specifier === fallbackModule) return { file: 'prompter.js', code: instrumented.runtime };
      if (from === entryFile && specifier === exercise.id) return { file: 'part.js', code: part };
      if (from === 'part.js') return { ...entry, code: instrumented.code };
      return bundle.importModule(from, specifier);
    },
  };
}
