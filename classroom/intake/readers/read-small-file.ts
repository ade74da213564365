import { lstatSync, readFileSync } from 'node:fs';
import { encodePath } from '../file-name.ts';

const maxBytes = 1024 * 1024;

/**
 * Reads an untrusted file as text. Returns null if it's missing, too large or not a regular file.
 * Doesn't follow symlinks.
 */
export function readSmallFile(path: string): string | null {
  try {
    const stat = lstatSync(encodePath(path));
    return stat.isFile() && stat.size < maxBytes ? readFileSync(encodePath(path), 'utf8') : null;
  } catch {
    return null;
  }
}
