import { join } from 'node:path';
import { type ContainerRoot, findBaseFolder, listSingleFiles } from './create-rootfs.ts';
import { getMountedFilesPath } from './pod-layout.ts';
import { resolveVolumeMounts } from './volume.ts';

/** Returns the bubblewrap arguments that mount a container's volumes. */
export function bindVolumes(container: ContainerRoot): string[] {
  const { layout, rootfs, root } = container;
  const { folders = [], readOnly = [] } = rootfs;
  const filesRoot = getMountedFilesPath(layout, rootfs.container);
  // The other single files have been written into the root itself.
  const files = listSingleFiles(rootfs)
    .map(({ path }) => path)
    .filter((path) => findBaseFolder(container, path) === filesRoot);
  const fileMounts = [...folders, ...files].map((path) => ({
    path,
    folder: join(filesRoot, path),
  }));
  const readOnlyPaths = [...folders, ...files, ...readOnly];
  return (
    [...fileMounts, ...resolveVolumeMounts(layout, rootfs)]
      .map((mount) => ({ ...mount, target: root.resolve(mount.path) }))
      // Mount outer directories first, or they would hide the mounts inside them.
      .sort((one, other) => (one.target < other.target ? -1 : 1))
      .flatMap(({ path, folder, target }) => [
        readOnlyPaths.includes(path) ? '--ro-bind' : '--bind',
        folder,
        target,
      ])
  );
}
