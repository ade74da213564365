import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { HostFolder } from './host-folders.ts';

/** The host directories that Pods can access through volumes. */
export interface Disk {
  /**
   * Contains `host/`, the root for `hostPath` volumes, and `volumes/`, with one directory per
   * persistent volume.
   */
  readonly folder: string;
  /** The directory with the machine's container logs, which many DaemonSets read. */
  readonly logs: string;
}

/** Where the shim sees the disk. Containers see only their own volumes. */
export const diskMountPath = '/disk';

/** The target of `hostPath: /var/log/pods`. */
const logsOnDisk = 'host/var/log/pods';

/** Files that programs expect on a node, by path on the disk. */
const nodeFiles = { 'host/etc/hosts': '127.0.0.1\tlocalhost\n' };

/** Creates the disk's default files, and returns the directories that the shim has to see. */
export function prepareDisk({ folder, logs }: Disk): HostFolder[] {
  mkdirSync(join(folder, logsOnDisk), { recursive: true });
  createStickyDirectory(join(folder, 'host/tmp'));
  for (const [path, text] of Object.entries(nodeFiles)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    if (!existsSync(join(folder, path))) writeFileSync(join(folder, path), text);
  }
  return [
    { source: folder, target: diskMountPath },
    { source: logs, target: join(diskMountPath, logsOnDisk), isReadOnly: true },
  ];
}

/** Creates a world-writable directory with the sticky bit, like /tmp. */
function createStickyDirectory(folder: string): void {
  mkdirSync(folder, { recursive: true });
  chmodSync(folder, 0o1777);
}
