import { join } from 'node:path';
import type { Rootfs } from '../messages.ts';
import { ownFolder, type Place } from './place.ts';
import { openVolumes } from './volume.ts';

/** The arguments with which bubblewrap shows a container its volumes. */
export function bindVolumes(place: Place, room: Rootfs): string[] {
  const { folders = [], shared, readOnly = [] } = room;
  const own = ownFolder(place, room.container);
  const given = folders.map((path) => ({ path, folder: join(own, path) }));
  const fixed = [...folders, ...readOnly];
  // Outer ones first, or they would hide what is mounted into them.
  const mounts = [...given, ...openVolumes(place, room)].sort((one, other) =>
    one.path < other.path ? -1 : 1,
  );
  // A single file in a folder that the container fills.
  const files = room.files.filter(
    ({ path }) => isBelow(path, Object.keys(shared)) && !isBelow(path, folders),
  );
  return [
    ...mounts.flatMap(({ path, folder }) => [
      fixed.includes(path) ? '--ro-bind' : '--bind',
      folder,
      path,
    ]),
    ...files.flatMap(({ path }) => ['--ro-bind', join(own, path), path]),
  ];
}

function isBelow(path: string, folders: readonly string[]): boolean {
  return folders.some((folder) => path.startsWith(`${folder}/`));
}
