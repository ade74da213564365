import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { atExit } from './at-exit.ts';
import { removeTree } from './remove-tree.ts';

const folders = new Set<string>();
let removeExitHook: (() => void) | undefined;

/** Creates a private directory that lasts until `removeTempFolder`, or until the process exits. */
export function createTempFolder(prefix: string, parent: string = tmpdir()): string {
  // Install the hook first, or a signal could arrive just after the directory is created.
  removeExitHook ??= atExit(removeAll);
  return removeAtExit(mkdtempSync(join(parent, prefix)));
}

/** Deletes a directory even if a signal ends the process, which skips `finally`. Returns its path. */
export function removeAtExit(folder: string): string {
  removeExitHook ??= atExit(removeAll);
  folders.add(folder);
  return folder;
}

export function removeTempFolder(folder: string): void {
  removeTree(folder);
  folders.delete(folder);
  // Let the event loop deliver a waiting signal first, or it would be lost with the hook.
  setImmediate(() => setImmediate(releaseSignals));
}

/** While the hook is installed, Ctrl+C has to wait for the event loop. */
function releaseSignals(): void {
  if (folders.size > 0) return;
  removeExitHook?.();
  removeExitHook = undefined;
}

function removeAll(): void {
  for (const folder of folders) {
    try {
      removeTempFolder(folder);
    } catch {
      // Windows can't delete an open file, and there's no time left to close it.
    }
  }
}
