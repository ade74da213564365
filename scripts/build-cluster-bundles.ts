import { join } from 'node:path';
import { getStoryOwner } from '../cluster/story/story-owner.ts';
import { compileCore, corePrograms } from '../cluster/supervisor/core-code.ts';
import { buildSimulation } from '../grader/author/build-bundles.ts';
import { writeBuilt } from '../grader/bundle/built-file.ts';
import { courseRoot } from '../grader/course-root.ts';

/**
 * Precompiles two things into dist/, for packages that ship without sources: the sandboxed programs
 * that run the live cluster's Kubernetes components (`corePrograms`), and the whole-cluster
 * simulation behind `course story`. A simulation is built from its owner's id and directory. The
 * owner is normally an exercise, so `getStoryOwner` supplies a substitute.
 */
export async function buildClusterBundles(): Promise<void> {
  await Promise.all([
    ...Object.values(corePrograms).map(async ({ source, built }) =>
      writeBuilt(built, await compileCore(join(courseRoot, source))),
    ),
    buildSimulation(getStoryOwner(courseRoot)),
  ]);
}
