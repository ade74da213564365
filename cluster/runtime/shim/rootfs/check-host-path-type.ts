import { existsSync, mkdirSync, realpathSync, type Stats, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type HostPathRequirement, mountFailurePrefix } from '#kubernetes-logic';

/** The `hostPath` types, each with its label in messages and a test for it. */
const kinds: Readonly<
  Record<string, readonly [label: string, matches: (stats: Stats) => boolean]>
> = {
  Directory: ['directory', (stats) => stats.isDirectory()],
  File: ['file', (stats) => stats.isFile()],
  Socket: ['socket file', (stats) => stats.isSocket()],
  CharDevice: ['character device', (stats) => stats.isCharacterDevice()],
  BlockDevice: ['block device', (stats) => stats.isBlockDevice()],
};

/** Creates a missing path for the OrCreate types. A file's directory must already exist. */
const creators: Readonly<Record<string, (diskPath: string) => void>> = {
  DirectoryOrCreate: (diskPath) => mkdirSync(diskPath, { recursive: true }),
  FileOrCreate: (diskPath) => writeFileSync(diskPath, ''),
};

/**
 * Throws the kubelet's error unless the path on the disk has the volume's `hostPath` type.
 * Upstream: kubernetes pkg/volume/hostpath/host_path.go, checkTypeInternal.
 */
export function checkHostPathType(disk: string, { volume, path, type }: HostPathRequirement): void {
  const diskPath = join(disk, 'host', path);
  const kind = kinds[type.replace('OrCreate', '')];
  if (!kind) return;
  // Without bubblewrap, nothing has created the disk before its first volume.
  mkdirSync(disk, { recursive: true });
  if (creators[type] && !existsSync(diskPath) && isInside(disk, dirname(diskPath)))
    creators[type](diskPath);
  const [label, matches] = kind;
  if (existsSync(diskPath) && matches(statSync(diskPath))) return;
  const reason = `hostPath type check failed: ${path} is not a ${label}`;
  throw new Error(`${mountFailurePrefix} for volume "${volume}" : ${reason}`);
}

/** Resolves symlinks, because a container may have created one that points outside the disk. */
function isInside(disk: string, folder: string): boolean {
  if (!existsSync(folder)) return isInside(disk, dirname(folder));
  return `${realpathSync(folder)}/`.startsWith(`${realpathSync(disk)}/`);
}
