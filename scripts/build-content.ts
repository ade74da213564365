import { buildFingerprints } from '../classroom/outputs/similarity/fingerprint.ts';
import { buildLessonIndex } from '../content/build-lesson-index.ts';
import { readCatalog } from '../exercises/index.ts';
import { buildBundles } from '../grader/author/build-bundles.ts';
import { courseRoot, kitTypes } from '../grader/index.ts';
import { buildClusterBundles } from './build-cluster-bundles.ts';
import { buildKit } from './build-kit.ts';
import { buildKitTypes } from './build-kit-types.ts';
import { buildRecapIndex } from './build-recap-index.ts';

/**
 * Builds the content artifacts in dist/: the kit and its types for workspaces, the lessons' indexes,
 * the fingerprints (hashes) of known solutions, and the compiled suites and simulations.
 */
export async function buildContent(): Promise<void> {
  buildKitTypes(kitTypes);
  buildLessonIndex(courseRoot);
  buildFingerprints(readCatalog(courseRoot));
  await Promise.all([buildKit(), buildBundles(), buildClusterBundles(), buildRecapIndex()]);
}
