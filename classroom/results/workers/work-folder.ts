import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getOwnerId, isOwnerAlive } from '../grading/owner.ts';

const prefix = 'course-work-';

/**
 * Creates a temporary folder for the submissions that this process grades. It's named after the
 * process, so that folders left by killed workers, which contain students' work, can be found and
 * removed.
 */
export function createWorkFolder(parent = tmpdir()): string {
  for (const name of readdirSync(parent)) {
    if (name.startsWith(prefix) && !isOwnerAlive(parseOwner(name))) tryRemove(join(parent, name));
  }
  const folder = join(parent, `${prefix}${encodeURIComponent(getOwnerId())}`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return folder;
}

function parseOwner(name: string): string {
  return decodeURIComponent(name.slice(prefix.length));
}

/**
 * Ignores errors: another user's folder can't be removed, and that user's next worker will do it.
 */
function tryRemove(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {}
}
