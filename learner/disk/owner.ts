import { lchownSync, lstatSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/**
 * Returns the owner that a new file at `path` should be given, which is its parent directory's, or
 * undefined if no chown is needed. This only matters as root, as in `sudo course grade`: the
 * learner couldn't later change files owned by root.
 */
export function getOwnerForNewFile(path: string): Owner | undefined {
  if (process.geteuid?.() !== 0) return undefined;
  const { uid, gid } = statSync(dirname(path));
  return uid === 0 ? undefined : { uid, gid };
}

/**
 * Creates a directory and any missing parents, owned by the owner of the directory they're created
 * in.
 */
export function ensureOwnedDir(path: string): void {
  const firstCreated = mkdirSync(path, { recursive: true });
  if (firstCreated) chownRecursive(firstCreated, getOwnerForNewFile(firstCreated));
}

/** Changes ownership recursively, without following links. Does nothing if `owner` is undefined. */
export function chownRecursive(path: string, owner: Owner | undefined): void {
  if (!owner) return;
  lchownSync(path, owner.uid, owner.gid);
  if (!lstatSync(path).isDirectory()) return;
  for (const name of readdirSync(path)) chownRecursive(join(path, name), owner);
}
