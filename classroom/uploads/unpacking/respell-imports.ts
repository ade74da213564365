import { loadCodePages } from '../../inputs/tables/load-code-pages.ts';
import { classifyPath } from './classify-path.ts';
import type { FileCollector } from './file-collector.ts';
import { decodeName } from './file-name.ts';
import { intakeLimits } from './intake-limits.ts';

const relativePathPattern = /['"](\.\.?\/[^'"\n]{1,200})['"]/g;

/**
 * Renames the helpers whose names were read in the wrong code page. Their imports show the right
 * spelling, because sources are UTF-8.
 */
export function respellImportedFiles({ contents, inventory }: FileCollector): void {
  const stored = new Set(contents.keys().flatMap(listNonAsciiStems));
  if (stored.size === 0) return;
  const imported = contents
    .values()
    .flatMap((source) => source.toString().matchAll(relativePathPattern))
    .flatMap(([, path]) => listNonAsciiStems(path!));
  const missing = [...new Set(imported).difference(stored)].slice(0, intakeLimits.files);
  const corrections = new Map(
    missing.map((stem) => [listMisreadings(stem).find((one) => stored.has(one)), stem]),
  );
  for (const path of [...contents.keys()]) {
    const corrected = path.replace(/[^/.]+/g, (stem) => corrections.get(stem) ?? stem);
    if (corrected === path || !('keep' in classifyPath(corrected))) continue;
    for (const byPath of [contents, inventory.times] as Map<string, unknown>[]) {
      if (byPath.has(path)) byPath.set(corrected, byPath.get(path));
      byPath.delete(path);
    }
  }
}

/** An import may have another extension than its file, so dots separate the parts too. */
function listNonAsciiStems(path: string): string[] {
  return path.split(/[/.]/).filter((stem) => /\P{ASCII}/u.test(stem));
}

/** Lists what a name could have become, whichever code page it was stored in. */
function listMisreadings(stem: string): string[] {
  return loadCodePages().flatMap(({ encode }) => {
    const bytes = encode(stem);
    return bytes ? decodeName(Buffer.from(bytes)).map(({ name }) => name) : [];
  });
}
