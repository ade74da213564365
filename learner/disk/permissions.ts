import { accessSync, constants } from 'node:fs';
import { walkTree } from '../../platform/index.ts';

/** Where Pods and images keep their files, which may be read-only on purpose. */
const containerFolders = /[\\/]\.course[\\/](images|cluster[\\/](disk|nodes))$/;

/** Returns the first of the course's paths under `dir` that isn't writable, if there is one. */
export function findUnwritable(dir: string): string | undefined {
  if (!isWritable(dir)) return dir;
  for (const path of walkTree(dir, (each) => containerFolders.test(each))) {
    if (!isWritable(path)) return path;
  }
  return undefined;
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}
