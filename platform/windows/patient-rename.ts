import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { sleep } from '../sleep.ts';

type Rename = typeof fs.renameSync;

/** What Windows says while another program has the file open. */
const held = new Set(['EPERM', 'EACCES', 'EBUSY']);
/** Milliseconds between the tries: about two seconds in all. */
const pausesMs = [10, 20, 50, 100, 200, 400, 600, 600];

/** A virus scanner or OneDrive opens each new file for a moment. From now on each rename waits for that, also in packages. */
export function makeRenamesPatient(): void {
  fs.renameSync = withPatience(fs.renameSync, sleep);
  syncBuiltinESMExports();
}

/** A rename that tries again while the file is held. */
export function withPatience(rename: Rename, pause: (ms: number) => void): Rename {
  return (from, to) => {
    for (const ms of pausesMs)
      try {
        return rename(from, to);
      } catch (error) {
        if (!held.has((error as NodeJS.ErrnoException).code ?? '') || isFolder(to)) throw error;
        pause(ms);
      }
    return rename(from, to);
  };
}

/** A rename onto a folder fails with the same code, and for good. */
function isFolder(path: fs.PathLike): boolean {
  return fs.existsSync(path) && fs.statSync(path).isDirectory();
}
