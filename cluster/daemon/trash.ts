// Removing a large volume takes seconds, but renaming it takes no time. So files are first renamed
// out of the way, and then removed while other commands go on.
import { randomUUID } from 'node:crypto';
import { readdirSync, renameSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { removeTree } from '../../platform/index.ts';

const prefix = 'trash-';

export function isTrash(path: string): boolean {
  return basename(path).startsWith(prefix);
}

/** Renames a file or directory, if it still exists, and returns its new path. */
export function moveToTrash(path: string): string {
  const trash = join(dirname(path), prefix + randomUUID());
  try {
    renameSync(path, trash);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
  return trash;
}

/** Removes the trash in a directory. Renaming it again takes it over from any other process. */
export function emptyTrash(dir: string): void {
  for (const name of readdirSync(dir).filter(isTrash)) removeTree(moveToTrash(join(dir, name)));
}
