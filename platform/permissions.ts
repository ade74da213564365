import { existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { quoteShellArg } from './shell-quote.ts';
import { windowsAdvice } from './windows/advice.ts';
import { isWindows } from './windows/windows.ts';

/** Says how to get access to a forbidden path, and to all of `dir`. The caller ends the sentence. */
export function suggestPermissionFix(path: string, dir?: string): string {
  if (isWindows) return windowsAdvice.lockedFile;
  return isInUserOwnedDir(resolve(path))
    ? `Fix the permissions with ${getPermissionFixCommand(resolve(path), dir)}`
    : 'Ask its owner for access, or choose a directory that you own';
}

/**
 * Returns the shell command that makes `path` usable again, applied to all of `dir`. The path may
 * belong to another user, for example after `sudo course grade`. In that case, without `dir`, the
 * command targets the topmost directory with that owner.
 */
export function getPermissionFixCommand(path: string, dir?: string): string {
  if (isWindows) return windowsAdvice.permissions(path);
  const culprit = findReachable(path);
  if (ownerOf(culprit) === process.geteuid?.())
    return `chmod -R u+rwX ${quoteShellArg(dir ?? culprit)}`;
  const target = quoteShellArg(dir ?? findTopmostWithSameOwner(culprit));
  return `sudo chown -R "$(id -un)" ${target} && chmod -R u+rwX ${target}`;
}

/**
 * Returns whether the current user owns the path or one of its ancestors. We must never advise
 * taking over other directories, such as `/usr`.
 */
function isInUserOwnedDir(path: string): boolean {
  const parent = dirname(path);
  return ownerOf(path) === process.geteuid?.() || (parent !== path && isInUserOwnedDir(parent));
}

/** If a path can't be reached or created, the last directory on the way to it is at fault. */
function findReachable(path: string): string {
  const parent = dirname(path);
  return parent === path || existsSync(path) ? path : findReachable(parent);
}

function ownerOf(path: string): number {
  return statSync(findReachable(path)).uid;
}

function findTopmostWithSameOwner(path: string): string {
  const parent = dirname(path);
  const isTopmost = parent === path || ownerOf(parent) !== ownerOf(path);
  return isTopmost ? path : findTopmostWithSameOwner(parent);
}
