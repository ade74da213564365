import { lstatSync } from 'node:fs';
import { encodePath } from '../../uploads/unpacking/file-name.ts';

const unpackingMs = 60_000;

/**
 * Earlier releases didn't record what a download contained. If its archive is gone too, the only
 * sign that a file was copied in is that it was written well after the others.
 */
export function guessCopiedFiles(files: readonly string[]): string[] {
  const times = files.map((path) => lstatSync(encodePath(path)).ctimeMs);
  const unpackedMs = times.reduce((a, b) => Math.min(a, b), Infinity);
  return files.filter((_, index) => times[index]! > unpackedMs + unpackingMs);
}
