import { join } from 'node:path';
import type { Rootfs } from '../messages.ts';
import { getMountedFilesPath, type PodLayout } from './pod-layout.ts';
import { resolveVolumeMounts } from './volume.ts';

/** Returns the bubblewrap arguments that mount a container's volumes. */
export function bindVolumes(layout: PodLayout, rootfs: Rootfs): string[] {
  const { folders = [], shared, readOnly = [] } = rootfs;
  const filesRoot = getMountedFilesPath(layout, rootfs.container);
  const fileMounts = folders.map((path) => ({ path, folder: join(filesRoot, path) }));
  const readOnlyPaths = [...folders, ...readOnly];
  // Mount outer directories first, or they would hide the mounts inside them.
  const mounts = [...fileMounts, ...resolveVolumeMounts(layout, rootfs)].sort((one, other) =>
    one.path < other.path ? -1 : 1,
  );
  // Individual files mounted into a shared volume.
  const files = rootfs.files.filter(
    ({ path }) => isBelow(path, Object.keys(shared)) && !isBelow(path, folders),
  );
  return [
    ...mounts.flatMap(({ path, folder }) => [
      readOnlyPaths.includes(path) ? '--ro-bind' : '--bind',
      folder,
      path,
    ]),
    ...files.flatMap(({ path }) => ['--ro-bind', join(filesRoot, path), path]),
  ];
}

function isBelow(path: string, folders: readonly string[]): boolean {
  return folders.some((folder) => path.startsWith(`${folder}/`));
}
