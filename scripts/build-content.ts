import { join } from 'node:path';
import { buildFingerprints } from '../classroom/similarity/fingerprint.ts';
import { buildLessonIndex } from '../content/build-lesson-index.ts';
import { readCatalog } from '../exercises/index.ts';
import { buildKitTypes } from '../exercises/kit/declarations.ts';
import { buildBundles } from '../grader/author/build-bundles.ts';
import { courseRoot, kitTypes } from '../grader/index.ts';
import { buildClusterBundles } from './build-cluster-bundles.ts';

/**
 * Builds the content artifacts in dist/: compiled suites and simulations, the kit's types for
 * workspaces, and the lesson index.
 */
export async function buildContent(): Promise<void> {
  buildKitTypes(kitTypes, join(courseRoot, 'exercises', 'kit'));
  buildLessonIndex(courseRoot);
  buildFingerprints(readCatalog(courseRoot));
  await Promise.all([buildBundles(), buildClusterBundles()]);
}
