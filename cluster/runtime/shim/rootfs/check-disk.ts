import { existsSync, mkdirSync, realpathSync, type Stats, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type HostPathRequirement, mountFailurePrefix } from '#small-cluster';

/** What a `hostPath` can ask for: how messages call it, and whether it is there. */
const kinds: Readonly<Record<string, readonly [called: string, is: (stats: Stats) => boolean]>> = {
  Directory: ['directory', (stats) => stats.isDirectory()],
  File: ['file', (stats) => stats.isFile()],
  Socket: ['socket file', (stats) => stats.isSocket()],
  CharDevice: ['character device', (stats) => stats.isCharacterDevice()],
  BlockDevice: ['block device', (stats) => stats.isBlockDevice()],
};

/** What is made if it is missing. A file needs a folder that is there. */
const makers: Readonly<Record<string, (place: string) => void>> = {
  DirectoryOrCreate: (place) => mkdirSync(place, { recursive: true }),
  FileOrCreate: (place) => writeFileSync(place, ''),
};

/**
 * Throws, with the words of a kubelet, unless the disk has at this place what the volume asks for.
 * Upstream: kubernetes pkg/volume/hostpath/host_path.go, checkTypeInternal.
 */
export function checkDisk(disk: string, { volume, path, type }: HostPathRequirement): void {
  const place = join(disk, 'host', path);
  const kind = kinds[type.replace('OrCreate', '')];
  if (!kind) return;
  if (makers[type] && !existsSync(place) && isInside(disk, dirname(place))) makers[type](place);
  const [called, is] = kind;
  if (existsSync(place) && is(statSync(place))) return;
  const why = `hostPath type check failed: ${path} is not a ${called}`;
  throw new Error(`${mountFailurePrefix} for volume "${volume}" : ${why}`);
}

/** A container can have put a link there that leads elsewhere. */
function isInside(disk: string, folder: string): boolean {
  if (!existsSync(folder)) return isInside(disk, dirname(folder));
  return `${realpathSync(folder)}/`.startsWith(`${realpathSync(disk)}/`);
}
