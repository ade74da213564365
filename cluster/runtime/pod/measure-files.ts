import { spawnSync } from 'node:child_process';
import { lstatSync, readdirSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import { readOr } from './process-usage.ts';

/** The unit of `Stats.blocks`. */
const blockBytes = 512;
const ownerWriteBit = 0o200;

/** Lists everything under a path, without following symlinks. Pods may change it meanwhile. */
export function listFiles(root: string): Stats[] {
  return scanFiles(root).files;
}

/** Returns the space that a volume takes up, and how many files it has. */
export function measureVolume(root: string): { bytes: number; fileCount: number } {
  const { files, isComplete } = scanFiles(root);
  const bytes = Math.max(sumFileBytes(files), isComplete ? 0 : measureAsRoot(root));
  return { bytes, fileCount: files.length };
}

function scanFiles(root: string): { files: Stats[]; isComplete: boolean } {
  const paths = [root];
  const files: Stats[] = [];
  let isComplete = true;
  for (const path of paths) {
    try {
      const stats = lstatSync(path);
      files.push(stats);
      if (!stats.isDirectory()) continue;
      for (const name of readdirSync(path)) paths.push(join(path, name));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') isComplete = false;
    }
  }
  return { files, isComplete };
}

/**
 * A container can make a directory unreadable, but not for the root of a user namespace. Returns 0
 * if the host has no bubblewrap.
 */
function measureAsRoot(root: string): number {
  const asRoot = ['--unshare-user', '--uid', '0', '--cap-add', 'CAP_DAC_READ_SEARCH'];
  const { stdout } = spawnSync('bwrap', [...asRoot, '--ro-bind', '/', '/', 'du', '-sk', root], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  return (Number.parseInt(stdout, 10) || 0) * 1024;
}

/**
 * Lists the files that a process has open for writing, on Linux. They may have been deleted or,
 * without isolation, be anywhere on the host.
 */
export function listOpenFiles(pid: number): Stats[] {
  const folder = `/proc/${pid}/fd`;
  return readOr(() => readdirSync(folder), []).flatMap((name) => {
    const link = join(folder, name);
    return readOr(() => (lstatSync(link).mode & ownerWriteBit ? [statSync(link)] : []), []);
  });
}

/** Returns the space that files take up. A file that's listed twice counts once. */
export function sumFileBytes(files: readonly Stats[]): number {
  const blocks = new Map(files.map(({ dev, ino, blocks }) => [`${dev} ${ino}`, blocks]));
  return [...blocks.values()].reduce((sum, each) => sum + each * blockBytes, 0);
}
