import { randomUUID } from 'node:crypto';
import {
  closeSync,
  fchownSync,
  fsyncSync,
  linkSync,
  openSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { ensureOwnedDir, getOwnerForNewFile } from './owner.ts';

/**
 * Creates a file atomically, so it's never seen partly written, even after a crash. Returns false
 * and changes nothing if the path exists. `tempDir` must be on the same file system.
 */
export function createFile(path: string, data: string | Uint8Array, tempDir: string): boolean {
  ensureOwnedDir(dirname(path));
  ensureOwnedDir(tempDir);
  const tempPath = join(tempDir, randomUUID());
  try {
    writeFlushed(tempPath, data);
    linkOrCopy(tempPath, path, data);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  } finally {
    rmSync(tempPath, { force: true });
  }
}

/**
 * Writes the file directly on file systems without hard links (exFAT, some network shares). There,
 * a crash can leave a partial file.
 */
function linkOrCopy(tempPath: string, path: string, data: string | Uint8Array): void {
  try {
    linkSync(tempPath, path);
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (!['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EMLINK'].includes(code)) throw error;
    writeFlushed(path, data);
  }
}

function writeFlushed(path: string, data: string | Uint8Array): void {
  const file = openSync(path, 'wx', 0o644);
  try {
    const owner = getOwnerForNewFile(path);
    if (owner) fchownSync(file, owner.uid, owner.gid);
    writeFileSync(file, data);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
