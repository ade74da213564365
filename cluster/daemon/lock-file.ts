import {
  constants,
  copyFileSync,
  linkSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { basename, join } from 'node:path';
import type { ClusterFolder } from './cluster-folder.ts';
import { type FileIdentity, getFileIdentity, isCopyOf } from './file-identity.ts';

/**
 * The contents of a cluster's lock file, `claim`. It identifies the process that is starting,
 * running or stopping the cluster.
 */
export interface LockInfo extends FileIdentity {
  readonly pid: number;
  /** The machine and PID namespace in which `pid` is valid. */
  readonly place: string;
  /** The host name of the machine or container, for display. */
  readonly host: string;
  /** The directory for sockets and Pod files. */
  readonly runFolder: string;
}

/**
 * Creates the lock file for this process. Returns false without changing anything if another
 * process holds the lock.
 */
export function writeLockFile({ path, lockFile }: ClusterFolder, runFolder: string): boolean {
  const tempFile = `${lockFile}.${process.pid}`;
  const holder = { pid: process.pid, place: getPidNamespaceId(), host: hostname(), runFolder };
  const realLockPath = join(realpathSync(path), basename(lockFile));
  try {
    writeFileSync(tempFile, '', { mode: 0o600 });
    const info: LockInfo = { ...holder, path: realLockPath, inode: statSync(tempFile).ino };
    writeFileSync(tempFile, JSON.stringify(info));
    return linkOrCopy(tempFile, lockFile);
  } finally {
    rmSync(tempFile, { force: true });
  }
}

/**
 * Creates the file atomically, so that it's never seen half written. Falls back to copying on file
 * systems without hard links.
 */
function linkOrCopy(from: string, to: string): boolean {
  try {
    linkSync(from, to);
    return true;
  } catch (error) {
    return !isAlreadyExists(error) && copyIfAbsent(from, to);
  }
}

function copyIfAbsent(from: string, to: string): boolean {
  try {
    copyFileSync(from, to, constants.COPYFILE_EXCL);
    return true;
  } catch (error) {
    if (isAlreadyExists(error)) return false;
    throw error;
  }
}

function isAlreadyExists(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'EEXIST';
}

/**
 * Parses a lock file. Returns undefined if the file is incomplete, or if it came with a copied
 * workspace and so belongs to the original's cluster.
 */
export function parseLockFile({ lockFile }: ClusterFolder, text: string): LockInfo | undefined {
  try {
    const info = JSON.parse(text) as LockInfo;
    return isCopyOf(getFileIdentity(lockFile), info) ? undefined : info;
  } catch {
    return undefined;
  }
}

/** Returns the lock file's contents, or undefined if the cluster isn't locked. */
export function readLockFile({ lockFile }: ClusterFolder): string | undefined {
  try {
    return readFileSync(lockFile, 'utf8');
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? ''))
      return undefined;
    throw error;
  }
}

/**
 * Removes a stale lock file and its process's `running.json`, unless another process has taken the
 * lock since.
 */
export function removeStaleLock(folder: ClusterFolder, text: string): void {
  const tempFile = `${folder.lockFile}.${process.pid}`;
  try {
    renameSync(folder.lockFile, tempFile);
  } catch {
    // Another command has already removed it.
    return;
  }
  if (readFileSync(tempFile, 'utf8') !== text) return void renameSync(tempFile, folder.lockFile);
  rmSync(tempFile);
  rmSync(folder.running, { force: true });
}

/** Checks whether the lock holder's PID is valid in this process's PID namespace. */
export function isInSamePidNamespace({ place }: LockInfo): boolean {
  return place === getPidNamespaceId();
}

/** Identifies this machine. On Linux, the ID is specific to the current boot and container. */
function getPidNamespaceId(): string {
  try {
    const bootId = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
    return `${bootId} ${readlinkSync('/proc/self/ns/pid')}`;
  } catch {
    return hostname();
  }
}
