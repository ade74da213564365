import { statSync } from 'node:fs';

/** Returns null if an error says that a file doesn't exist, and rethrows any other. */
export function ignoreMissing(error: unknown): null {
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'ENOENT' || code === 'ENOTDIR') return null;
  throw error;
}

/** Like `existsSync`, but throws if it can't tell, as in a folder that we may not read. */
export function fileExists(path: string): boolean {
  try {
    return Boolean(statSync(path));
  } catch (error) {
    return ignoreMissing(error) ?? false;
  }
}
