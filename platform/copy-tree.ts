import {
  chmodSync,
  copyFileSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  type Stats,
  symlinkSync,
  utimesSync,
} from 'node:fs';
import { join } from 'node:path';

/**
 * Copies a path and everything under it, if it exists, with its modes and times. Unlike `cpSync`,
 * it also copies what Pods have made unreadable. Never follows symlinks, and skips sockets and pipes.
 */
export function copyTree(from: string, to: string): void {
  const stats = lstatSync(from, { throwIfNoEntry: false });
  if (stats?.isSymbolicLink()) symlinkSync(readlinkSync(from), to);
  if (!stats?.isDirectory() && !stats?.isFile()) return;
  withReadAccess(from, stats, () => {
    if (stats.isFile()) return copyFileSync(from, to);
    mkdirSync(to, { mode: 0o700 });
    for (const name of readdirSync(from)) copyTree(join(from, name), join(to, name));
  });
  utimesSync(to, stats.atime, stats.mtime);
  chmodSync(to, stats.mode);
}

function withReadAccess(path: string, stats: Stats, read: () => void): void {
  const needed = stats.isDirectory() ? 0o500 : 0o400;
  const isProtected = (stats.mode & needed) !== needed;
  if (isProtected) chmodSync(path, stats.mode | needed);
  try {
    read();
  } finally {
    if (isProtected) chmodSync(path, stats.mode);
  }
}
