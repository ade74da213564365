import { accessSync, constants, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isWindows, quoteShellArg, windowsAdvice } from '../../platform/index.ts';

/**
 * Returns the shell command that makes `path` writable again, applied to all of `dir`. The path may
 * belong to another user, for example after `sudo course grade`. In that case, without `dir`, the
 * command targets the topmost directory with that owner.
 */
export function getPermissionFixCommand(path: string, dir?: string): string {
  if (isWindows) return windowsAdvice.permissions(path);
  const owner = ownerOf(path);
  if (owner === process.geteuid?.()) return `chmod -R u+rwX ${quoteShellArg(dir ?? path)}`;
  return `sudo chown -R "$(id -un)" ${quoteShellArg(dir ?? findTopmostOwnedBy(path, owner))}`;
}

/**
 * Returns whether the current user owns the path or one of its ancestors. We must never advise
 * taking over other directories, such as `/usr`.
 */
export function isInUserOwnedDir(path: string): boolean {
  const parent = dirname(path);
  return ownerOf(path) === process.geteuid?.() || (parent !== path && isInUserOwnedDir(parent));
}

/** Returns the first path under `dir` that isn't writable, or undefined if all are. */
export function findUnwritable(dir: string): string | undefined {
  const names = readdirSync(dir, { recursive: true, encoding: 'utf8' });
  return [dir, ...names.map((name) => join(dir, name))].find((path) => !isWritable(path));
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}

/** Returns the uid that owns the path or, if it doesn't exist, its nearest existing ancestor. */
function ownerOf(path: string): number | undefined {
  const parent = dirname(path);
  try {
    return statSync(path).uid;
  } catch {
    return parent === path ? undefined : ownerOf(parent);
  }
}

function findTopmostOwnedBy(path: string, owner: number | undefined): string {
  const parent = dirname(path);
  return parent === path || ownerOf(parent) !== owner ? path : findTopmostOwnedBy(parent, owner);
}
