import { renameSync, writeFileSync } from 'node:fs';

/** Writes a file of which there is always a whole one. Only its owner can read it. */
export function replaceFile(path: string, text: string): void {
  writeFileSync(`${path}.part`, text, { mode: 0o600 });
  renameSync(`${path}.part`, path);
}
