import { join } from 'node:path';
import { getStoryOwner } from '../cluster/story/story-owner.ts';
import { compileCore, corePrograms } from '../cluster/supervisor/core-code.ts';
import { buildSimulation } from '../grader/author/build-bundles.ts';
import { writeBuilt } from '../grader/bundle/built-file.ts';
import { courseRoot } from '../grader/course-root.ts';

/**
 * Compiles the story and the live cluster's core programs into dist/, for packages that ship
 * without sources.
 */
export async function buildClusterBundles(): Promise<void> {
  await Promise.all([
    ...Object.values(corePrograms).map(async ({ source, built }) =>
      writeBuilt(built, await compileCore(join(courseRoot, source))),
    ),
    buildSimulation(getStoryOwner(courseRoot)),
  ]);
}
