import { join } from 'node:path';
import type { Rootfs } from '../messages.ts';
import { bindVolumes } from './bind-volumes.ts';
import { findOpened, hostFolder } from './opened-folders.ts';
import { hostsFile, lastWordsFile, type Place, resolverFile, roomFolder } from './place.ts';

/**
 * The command line that runs a command with a container's files around it. Whoever enters again sees the same files.
 * The Pod's network and its processes are shared, and ports below 1024 are free to all.
 */
export function enterRootfs(
  place: Place,
  room: Rootfs,
  folder: string,
  command: readonly string[],
): string[] {
  if (!place.system) return [...command];
  const { user, isReadOnly } = room;
  const ofPod = [
    [hostsFile(place), '/etc/hosts'],
    [resolverFile(place), '/etc/resolv.conf'],
  ]
    // A volume can have one of its files there.
    .filter(([, path]) => !room.files.some((file) => file.path === path))
    .flatMap((paths) => ['--ro-bind', ...paths]);
  const opened = findOpened(place, room).flatMap((each) => [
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
    roomFolder(place, room.container),
    '/',
    ...place.system.bound.flatMap((path) => ['--ro-bind', path, path]),
    '--ro-bind',
    place.system.supplied,
    place.system.supplied,
    '--bind',
    '/proc',
    '/proc',
    '--dev-bind',
    '/dev',
    '/dev',
    ...ofPod,
    '--bind',
    lastWordsFile(place, room),
    room.terminationMessagePath,
    ...opened,
    ...bindVolumes(place, room),
    // A runtime makes the working directory that an image lacks.
    '--dir',
    folder,
    ...(isReadOnly ? ['--remount-ro', '/'] : []),
    '--chdir',
    folder,
    '--',
    ...command,
  ];
}
