import { existsSync, renameSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';

/**
 * Renames a corrupt file to the first unused `<name>.broken-<n>` and returns the new path. The
 * caller must hold the file's lock.
 */
export function setAside(path: string): string {
  const extension = extname(path);
  const name = basename(path, extension);
  for (let n = 1; ; n++) {
    const aside = join(dirname(path), `${name}.broken-${n}${extension}`);
    if (existsSync(aside)) continue;
    renameSync(path, aside);
    return aside;
  }
}
