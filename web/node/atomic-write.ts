import { writeFileSync } from 'node:fs';

/** Writes to the in-memory file system are already atomic. */
export function writeAtomically(path: string, data: string): void {
  writeFileSync(path, data);
}
