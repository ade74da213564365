import { renameSync, writeFileSync } from 'node:fs';

/** Replaces a file atomically. Only its owner can read it. */
export function replaceFile(path: string, text: string): void {
  writeFileSync(`${path}.part`, text, { mode: 0o600 });
  renameSync(`${path}.part`, path);
}
