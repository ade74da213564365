import { accessSync, constants, existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, delimiter, dirname } from 'node:path';

/**
 * A range of uids that no system assigns. Each of a process's sandboxes gets its own, so they can't
 * reach each other.
 */
const firstUid = 60600;
const uidCount = 500;
let uidCounter = process.pid;
let hasPersistentUid: boolean | undefined;

/**
 * Returns the uid and gid for the next sandbox: an unprivileged one if we are root and it can run
 * Node, or null to keep ours.
 */
export function nextSandboxUid(): number | null {
  return isRoot() && isNodeWorldExecutable() ? firstUid + (uidCounter++ % uidCount) : null;
}

/**
 * Like `nextSandboxUid`, but always returns the same uid, for processes that write persistent
 * files.
 */
export function getPersistentUid(): number | null {
  // An upgrade may remove Node while a cluster is running.
  hasPersistentUid ??= isRoot() && isNodeWorldExecutable();
  return hasPersistentUid ? firstUid - 1 : null;
}

export function isRoot(): boolean {
  return process.getuid?.() === 0;
}

/** Returns a hard limit by its name in /proc/self/limits, or Infinity if there is none. */
export function getHardLimit(name: string, limits = readLimits()): number {
  const [, hard = ''] = new RegExp(`^Max ${name} +\\S+ +(\\S+)`, 'm').exec(limits) ?? [];
  return /^\d+$/.test(hard) ? Number(hard) : Number.POSITIVE_INFINITY;
}

function readLimits(): string {
  const path = '/proc/self/limits';
  return existsSync(path) ? readFileSync(path, 'utf8') : '';
}

/** Returns the path of a program on the PATH, or null. */
export function findOnPath(program: string): string | null {
  for (const folder of (process.env.PATH ?? '').split(delimiter)) {
    const path = `${folder}/${program}`;
    if (folder && isExecutable(path)) return path;
  }
  return null;
}

/**
 * Returns whether util-linux's `setpriv` is installed. BusyBox's version lacks half of the options.
 */
export function hasSetpriv(): boolean {
  const path = findOnPath('setpriv');
  return path !== null && basename(realpathSync(path)) !== 'busybox';
}

/**
 * Returns whether an unprivileged user can run our Node binary, which needs every parent directory
 * to be world-accessible. Root's home isn't.
 */
export function isNodeWorldExecutable(): boolean {
  return isWorldReadable(realpathSync(process.execPath));
}

/** Returns whether any user can reach and read a program or a directory, given its real path. */
export function isWorldReadable(realPath: string): boolean {
  for (let path = realPath; ; path = dirname(path)) {
    if ((statSync(path).mode & 0o005) !== 0o005) return false;
    if (path === dirname(path)) return true;
  }
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
