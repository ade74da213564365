import { lchownSync, lstatSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** Whose something is. */
export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/**
 * Whose a new file or folder at `path` must be: of whoever owns the folder around it. Undefined where that comes by itself.
 * Only root has to say it, after `sudo course grade`: what root makes, the learner could not change later.
 */
export function ownerAt(path: string): Owner | undefined {
  if (process.geteuid?.() !== 0) return undefined;
  const { uid, gid } = statSync(dirname(path));
  return uid === 0 ? undefined : { uid, gid };
}

/** Makes a folder, and those above it that are missing, for the owner of the place. */
export function makeFolder(path: string): void {
  const first = mkdirSync(path, { recursive: true });
  if (first) giveToOwner(first, ownerAt(first));
}

/** Gives a folder or a file, with all that is in it, to its owner. Links are not followed. */
export function giveToOwner(path: string, owner: Owner | undefined): void {
  if (!owner) return;
  lchownSync(path, owner.uid, owner.gid);
  if (!lstatSync(path).isDirectory()) return;
  for (const name of readdirSync(path)) giveToOwner(join(path, name), owner);
}
