import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { getPersistentUid } from '../../../grader/hosting.ts';

/** What Pods can see of this computer's disk, if they have a volume there. */
export interface Disk {
  /** `host/` is what `hostPath` names, and `volumes/` has a folder for each persistent volume. */
  readonly folder: string;
  /** The logs of the machine's containers, which many DaemonSets read. */
  readonly logs: string;
}

/** Where a Pod's keeper finds it. Containers see only their volumes. */
export const diskInside = '/disk';

/** Where `hostPath: /var/log/pods` leads. */
const logsOnDisk = 'host/var/log/pods';

/** What programs look for on a node, by its place on the disk. */
const nodeFiles = { 'host/etc/hosts': '127.0.0.1\tlocalhost\n' };

/** Where root shows the disk to Pods. They are another user then, who cannot enter root's folders. */
const shownAt = '/tmp';
/** What root has put on the disk, Pods can change, as on a real node. Other Pods may delete files meanwhile. */
const give = 'chown -hR "$3:$3" "$1" 2>/dev/null';
const mount = `mount --bind "$2" "$1/${logsOnDisk}" && mount --rbind "$1" ${shownAt}`;
const show = `${give}; ${mount} && shift 3 && exec "$@"`;

/** The arguments with which bubblewrap lets a Pod's keeper see the disk. */
export function bindDisk({ folder, logs }: Disk): string[] {
  if (getPersistentUid() !== null) return ['--bind', shownAt, diskInside];
  return ['--bind', folder, diskInside, '--ro-bind', logs, join(diskInside, logsOnDisk)];
}

/** Prepares the disk for the command that binds it. */
export function showDisk({ folder, logs }: Disk, command: readonly string[]): string[] {
  mkdirSync(join(folder, logsOnDisk), { recursive: true });
  openToAll(join(folder, 'host/tmp'));
  for (const [path, text] of Object.entries(nodeFiles)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    if (!existsSync(join(folder, path))) writeFileSync(join(folder, path), text);
  }
  const user = getPersistentUid();
  if (user === null) return [...command];
  return ['unshare', '--mount', 'sh', '-c', show, 'sh', folder, logs, `${user}`, ...command];
}

/** Everybody can write there, and delete only what is theirs. */
function openToAll(folder: string): void {
  mkdirSync(folder, { recursive: true });
  chmodSync(folder, 0o1777);
}
