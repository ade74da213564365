import { join } from 'node:path';
import type { Rootfs } from '../messages.ts';
import { bindVolumes } from './bind-volumes.ts';
import { findOverlays, hostFolder } from './overlays.ts';
import {
  getHostsPath,
  getResolvConfPath,
  getRootfsPath,
  getTerminationMessagePath,
  type PodLayout,
} from './pod-layout.ts';

/**
 * Builds the command line that runs a command inside a container's rootfs. Later commands see the
 * same files. All containers share the Pod's network and PID namespace, and may bind ports below
 * 1024.
 */
export function enterRootfs(
  layout: PodLayout,
  rootfs: Rootfs,
  folder: string,
  command: readonly string[],
): string[] {
  if (!layout.system) return [...command];
  const { user, isReadOnly } = rootfs;
  const dnsMounts = [
    [getHostsPath(layout), '/etc/hosts'],
    [getResolvConfPath(layout), '/etc/resolv.conf'],
  ]
    // Skip a path where a volume mounts its own file.
    .filter(([, path]) => !rootfs.files.some((file) => file.path === path))
    .flatMap((paths) => ['--ro-bind', ...paths]);
  const overlays = findOverlays(layout, rootfs).flatMap((each) => [
    '--ro-bind',
    each.path,
    join(hostFolder, each.path),
    isReadOnly ? '--ro-bind' : '--bind',
    each.folder,
    each.path,
  ]);
  return [
    'bwrap',
    '--die-with-parent',
    ...(user
      ? ['--unshare-user', '--uid', String(user.uid), '--gid', String(user.gid)]
      : ['--cap-drop', 'ALL', '--cap-add', 'CAP_NET_BIND_SERVICE']),
    '--bind',
    getRootfsPath(layout, rootfs.container),
    '/',
    ...layout.system.bound.flatMap((path) => ['--ro-bind', path, path]),
    '--ro-bind',
    layout.system.supplied,
    layout.system.supplied,
    '--bind',
    '/proc',
    '/proc',
    '--dev-bind',
    '/dev',
    '/dev',
    ...dnsMounts,
    '--bind',
    getTerminationMessagePath(layout, rootfs),
    rootfs.terminationMessagePath,
    ...overlays,
    ...bindVolumes(layout, rootfs),
    // Container runtimes create the working directory if the image lacks it.
    '--dir',
    folder,
    ...(isReadOnly ? ['--remount-ro', '/'] : []),
    '--chdir',
    folder,
    '--',
    ...command,
  ];
}
