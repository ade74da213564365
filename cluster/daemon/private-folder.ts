import { chmodSync, lstatSync, mkdirSync } from 'node:fs';
import { walkTree } from '../../platform/index.ts';
import { isTrash } from './trash.ts';

const groupAndOtherBits = 0o077;

/**
 * Creates a directory that only its owner can access. Existing contents may come from a copy or an
 * older version, so they're restricted too, except under `excluded`, where containers keep their
 * own files. Returns a warning if the file system can't enforce this.
 */
export function createPrivateFolder(
  path: string,
  excluded: readonly string[] = [],
): string | undefined {
  mkdirSync(path, { recursive: true, mode: 0o700 });
  restrictToOwner(path);
  for (const entry of walkTree(path, (each) => isTrash(each) || excluded.includes(each)))
    restrictToOwner(entry);
  if (!isOpenToOthers(path)) return undefined;
  return `Other users on this computer can read the keys in ${path}, because this file system doesn't track file ownership. Use a workspace in your home directory.`;
}

function restrictToOwner(path: string): void {
  if (!isOpenToOthers(path)) return;
  try {
    chmodSync(path, lstatSync(path).mode & 0o700);
  } catch {
    // The caller checks the result and returns a warning.
  }
}

function isOpenToOthers(path: string): boolean {
  return (lstatSync(path).mode & groupAndOtherBits) !== 0;
}
