import { copyFileSync, writeFileSync } from 'node:fs';

/** Writes to the in-memory file system are already atomic. */
export function writeAtomically(
  path: string,
  data: string | Uint8Array | { readonly path: string },
): void {
  if (typeof data === 'object' && 'path' in data) copyFileSync(data.path, path);
  else writeFileSync(path, data);
}
