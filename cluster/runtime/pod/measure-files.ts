import { lstatSync, readdirSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import { readOr } from './process-usage.ts';

/** The unit of `Stats.blocks`. */
const blockBytes = 512;
const ownerWriteBit = 0o200;

/** Lists everything under a path, without following symlinks. Pods may change it meanwhile. */
export function listFiles(root: string): Stats[] {
  const paths = [root];
  const files: Stats[] = [];
  for (const path of paths) {
    const stats = readOr(() => lstatSync(path), undefined);
    if (stats) files.push(stats);
    if (!stats?.isDirectory()) continue;
    for (const name of readOr(() => readdirSync(path), [])) paths.push(join(path, name));
  }
  return files;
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
