import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildLessonIndex } from '../bin/content/build-lesson-index.ts';
import { buildClusterBundles } from '../cluster/build-bundles.ts';
import { buildKitTypes } from '../exercises/kit/declarations.ts';
import { buildBundles } from '../grader/author/build-bundles.ts';
import { builtFile } from '../grader/bundle/built-file.ts';
import { courseRoot, kitTypes } from '../grader/index.ts';
import { speedUpSpreads } from './speed-up-spreads.ts';

export { speedUpSpreads };

/** Puts into dist/ what is made from content: compiled suites and simulations, the kit's types for workspaces, the index of lessons. */
export async function buildContent(): Promise<void> {
  buildKitTypes(kitTypes, join(courseRoot, 'exercises', 'kit'));
  buildLessonIndex(courseRoot);
  await Promise.all([buildBundles(speedUpSpreads), buildClusterBundles(speedUpSpreads)]);
  speedUpShared();
  execFileSync(process.execPath, [builtFile('keep-suites-compiled.js')], { env: {} });
}

/** What the programs share, such as the kit. */
function speedUpShared(): void {
  for (const name of readdirSync(builtFile('chunks')).filter((name) => name.startsWith('chunk-'))) {
    const path = builtFile('chunks', name);
    writeFileSync(path, speedUpSpreads(readFileSync(path, 'utf8')));
  }
}
