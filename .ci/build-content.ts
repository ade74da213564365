import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buildLessonIndex } from '../bin/content/build-lesson-index.ts';
import { buildClusterBundles } from '../cluster/build-bundles.ts';
import { buildKitTypes } from '../exercises/kit/declarations.ts';
import { buildBundles } from '../grader/author/build-bundles.ts';
import { builtFile, readBuilt, writeBuilt } from '../grader/bundle/built-file.ts';
import type { Bundle } from '../grader/bundle/bundle-source.ts';
import { courseRoot, kitTypes } from '../grader/index.ts';
import { speedUpSpreads } from './speed-up-spreads.ts';

export { speedUpSpreads };

/** Puts into dist/ what is made from content: compiled suites and simulations, the kit's types for workspaces, the index of lessons. */
export async function buildContent(): Promise<void> {
  buildKitTypes(kitTypes, join(courseRoot, 'exercises', 'kit'));
  buildLessonIndex(courseRoot);
  await Promise.all([buildBundles(), buildClusterBundles()]);
  speedUpBuilt();
  execFileSync(process.execPath, [builtFile('keep-suites-compiled.js')], { env: {} });
}

/** What the programs share, such as the kit, and all compiled content. A suite keeps its hash, and so its seed. */
function speedUpBuilt(): void {
  for (const name of readdirSync(builtFile(), { recursive: true, encoding: 'utf8' })) {
    if (basename(name).startsWith('chunk-'))
      writeFileSync(builtFile(name), speedUpSpreads(readFileSync(builtFile(name), 'utf8')));
    if (!name.endsWith('.json.gz')) continue;
    const built = readBuilt<Bundle>(join('dist', name))!;
    writeBuilt(join('dist', name), { ...built, code: speedUpSpreads(built.code) });
  }
}
