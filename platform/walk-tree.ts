import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Yields the paths under a directory, parents first. It skips symlinks, and excluded paths with all
 * their contents. A recursive `readdirSync` can't skip anything, and may follow symlinks.
 */
export function* walkTree(dir: string, isExcluded: (path: string) => boolean): Generator<string> {
  for (const entry of readdirSync(dir, { withFileTypes: true })) {
    const path = join(dir, entry.name);
    if (entry.isSymbolicLink() || isExcluded(path)) continue;
    yield path;
    if (entry.isDirectory()) yield* walkTree(path, isExcluded);
  }
}
