import { chmodSync, lstatSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Deletes a path and everything under it, if it exists. Unlike `rmSync`, it also deletes read-only
 * and unreadable directories, which Pods and images may contain. Never follows symlinks.
 */
export function removeTree(path: string): void {
  try {
    rmSync(path, { recursive: true, force: true });
  } catch {
    // The error code for a protected directory depends on the version of Node.
    unlockDirectories(path);
    rmSync(path, { recursive: true, force: true });
  }
}

function unlockDirectories(path: string): void {
  if (!lstatSync(path, { throwIfNoEntry: false })?.isDirectory()) return;
  chmodSync(path, 0o700);
  for (const name of readdirSync(path)) unlockDirectories(join(path, name));
}
