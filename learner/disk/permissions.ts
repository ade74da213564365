import { accessSync, constants, readdirSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the first path under `dir` that isn't writable, or undefined if all are. */
export function findUnwritable(dir: string): string | undefined {
  const names = readdirSync(dir, { recursive: true, encoding: 'utf8' });
  return [dir, ...names.map((name) => join(dir, name))].find((path) => !isWritable(path));
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}
