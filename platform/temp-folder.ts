import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onExit } from 'signal-exit';

const folders = new Set<string>();
let hasExitHook = false;

/** Creates a private directory that lasts until `removeTempFolder`, or until the process exits. */
export function createTempFolder(prefix: string, parent: string = tmpdir()): string {
  return removeAtExit(mkdtempSync(join(parent, prefix)));
}

/** Deletes a directory even if a signal ends the process, which skips `finally`. Returns its path. */
export function removeAtExit(folder: string): string {
  // The hook stays for good, because removing it drops a signal that Node hasn't delivered yet.
  if (!hasExitHook) onExit(removeAll);
  hasExitHook = true;
  folders.add(folder);
  return folder;
}

export function removeTempFolder(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  folders.delete(folder);
}

function removeAll(): void {
  for (const folder of folders)
    try {
      removeTempFolder(folder);
    } catch {
      // Windows can't delete an open file, and there's no time left to close it.
    }
}
