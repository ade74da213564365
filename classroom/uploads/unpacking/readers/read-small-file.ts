import { lstatSync, readFileSync } from 'node:fs';
import { decodeText } from '../../../../text/index.ts';
import { tryRead } from '../../../inputs/common/file-errors.ts';
import { encodePath } from '../file-name.ts';

const maxTextBytes = 1024 * 1024;

/**
 * Reads an untrusted file. Returns null if it's missing, too large or not a regular file. Doesn't
 * follow symlinks.
 */
export function readSmallBytes(path: string, maxBytes: number): Buffer | null {
  return tryRead('bad-path', () => {
    const stat = lstatSync(encodePath(path));
    return stat.isFile() && stat.size <= maxBytes ? readFileSync(encodePath(path)) : null;
  });
}

/** Like `readSmallBytes`, for Unicode text. */
export function readSmallFile(path: string): string | null {
  const bytes = readSmallBytes(path, maxTextBytes);
  return bytes && decodeText(bytes);
}
