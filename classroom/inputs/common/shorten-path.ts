import { isAbsolute, relative, resolve } from 'node:path';

/** Returns a relative path if it's inside the working directory, and otherwise an absolute one. */
export function shortenPath(path: string): string {
  const relativePath = relative('.', path) || '.';
  return relativePath.startsWith('..') || isAbsolute(relativePath) ? resolve(path) : relativePath;
}
