import { lstatSync, readFileSync } from 'node:fs';
import { encodePath } from '../file-name.ts';
import { assertBadPath } from '../intake-problem.ts';

const maxTextBytes = 1024 * 1024;

/**
 * Reads an untrusted file. Returns null if it's missing, too large or not a regular file. Doesn't
 * follow symlinks.
 */
export function readSmallBytes(path: string, maxBytes: number): Buffer | null {
  try {
    const stat = lstatSync(encodePath(path));
    return stat.isFile() && stat.size <= maxBytes ? readFileSync(encodePath(path)) : null;
  } catch (error) {
    assertBadPath(error);
    return null;
  }
}

/** Like `readSmallBytes`, for UTF-8 text. */
export function readSmallFile(path: string): string | null {
  return readSmallBytes(path, maxTextBytes)?.toString() ?? null;
}
