import { join } from 'node:path';
import { storyOf } from '../cluster/story/story-home.ts';
import { compileCore, corePrograms } from '../cluster/supervisor/core-code.ts';
import { buildBundle, buildSimulation } from '../grader/author/build-bundles.ts';
import { courseRoot } from '../grader/course-root.ts';

/** Compiles the story and the programs of the living cluster's core into dist/, for packages that ship without their sources. */
export async function buildClusterBundles(): Promise<void> {
  await Promise.all([
    ...Object.values(corePrograms).map(({ source, built }) =>
      buildBundle(join(courseRoot, source), built, compileCore),
    ),
    buildSimulation(storyOf(courseRoot)),
  ]);
}
