import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { sleep } from '../sleep.ts';

type Rename = typeof fs.renameSync;

/** The error codes that Windows returns while another process has the file open. */
const lockedFileCodes = new Set(['EPERM', 'EACCES', 'EBUSY']);
/** The delays between retries, about two seconds in total. */
const retryDelaysMs = [10, 20, 50, 100, 200, 400, 600, 600];

/**
 * Patches `fs.renameSync` to retry, for dependencies too, because virus scanners and OneDrive
 * briefly open every new file.
 */
export function enableRenameRetries(): void {
  fs.renameSync = withRenameRetries(fs.renameSync, sleep);
  syncBuiltinESMExports();
}

/** Wraps `rename` so that it retries while the file is locked. */
export function withRenameRetries(rename: Rename, pause: (ms: number) => void): Rename {
  return (from, to) => {
    for (const ms of retryDelaysMs) {
      try {
        return rename(from, to);
      } catch (error) {
        if (!lockedFileCodes.has((error as NodeJS.ErrnoException).code ?? '') || isFolder(to))
          throw error;
        pause(ms);
      }
    }
    return rename(from, to);
  };
}

/** Renaming onto a directory fails with the same error code, but permanently. */
function isFolder(path: fs.PathLike): boolean {
  return fs.existsSync(path) && fs.statSync(path).isDirectory();
}
