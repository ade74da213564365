import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getOwnerId, isOwnerAlive } from '../grading/owner.ts';

const prefix = 'course-work-';

/**
 * Makes a folder for the submissions that this process grades. It is named by the process, so that those of killed ones are found
 * and removed: they hold learners' work.
 */
export function makeWorkFolder(parent = tmpdir()): string {
  for (const name of readdirSync(parent))
    if (name.startsWith(prefix) && !isOwnerAlive(readOwner(name))) removeOthers(join(parent, name));
  const folder = join(parent, `${prefix}${encodeURIComponent(getOwnerId())}`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return folder;
}

function readOwner(name: string): string {
  return decodeURIComponent(name.slice(prefix.length));
}

/** Another user's cannot be removed, and its owner will do it. */
function removeOthers(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {}
}
