import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { ContainerFiles, MountedFile } from '#kubernetes-logic';
import type { Rootfs } from '../messages.ts';
import { writeMountedFile, writeVolume } from './atomic-writer.ts';
import type { ImageRoot } from './image-root.ts';
import { LoadedRoot } from './loaded-root.ts';
import {
  getHostsPath,
  getMountedFilesPath,
  getResolvConfPath,
  getTerminationMessagePath,
  type PodLayout,
} from './pod-layout.ts';
import { SuppliedRoot } from './supplied-root.ts';
import { listMounts, resolveVolumeMounts } from './volume.ts';

/** A container's file system, once it has been created. */
export interface ContainerRoot {
  readonly layout: PodLayout;
  readonly rootfs: Rootfs;
  readonly root: ImageRoot;
}

/**
 * Creates a container's rootfs with its files and volume mount points. As in a real cluster,
 * anything written by an earlier run is discarded. Throws if a file or volume can't be set up.
 *
 * `layout.system` is set only if the Pod is isolated with bubblewrap, which mounts the volumes
 * later.
 */
export function createRootfs(layout: PodLayout, rootfs: Rootfs): ContainerRoot {
  const { image, files, folders = [] } = rootfs;
  const root =
    'root' in image
      ? new LoadedRoot(layout, rootfs, image)
      : new SuppliedRoot(layout, rootfs, image.files);
  const container = { layout, rootfs, root };
  rmSync(getMountedFilesPath(layout, rootfs.container), { recursive: true, force: true });
  resolveVolumeMounts(layout, rootfs);
  root.create();
  // Root may listen on port 80. As with Docker and containerd 2, so may any user of a real image.
  if (layout.system && ('root' in image || rootfs.user.uid === 0))
    writeFileSync('/proc/sys/net/ipv4/ip_unprivileged_port_start', '0');
  if (!existsSync(getHostsPath(layout)))
    writeFileSync(getHostsPath(layout), '127.0.0.1 localhost\n');
  if (!existsSync(getResolvConfPath(layout))) writeFileSync(getResolvConfPath(layout), '');
  const messagePath = relative(layout.home, getTerminationMessagePath(layout, rootfs));
  writeMountedFile(layout.home, { path: messagePath, text: '', mode: 0o666 });
  for (const file of listSingleFiles(rootfs))
    writeMountedFile(findBaseFolder(container, file.path), file);
  for (const folder of folders) mkdirSync(findVolumeFolder(container, folder), { recursive: true });
  refreshMountedFiles(container, { files, folders });
  return container;
}

/**
 * Updates the mounted files of a running container. As in a real cluster, a file that's mounted on
 * its own isn't updated.
 */
export function refreshMountedFiles(
  container: ContainerRoot,
  { files, folders = [] }: ContainerFiles,
): void {
  const { rootfs } = container;
  const all = [...files, ...rootfs.files.filter(({ isSubPath }) => isSubPath)];
  const byPath = new Map(all.map((file) => [file.path, file]));
  for (const folder of folders) {
    const contents = [...byPath.values()]
      .filter((file) => findVolume(rootfs, file) === folder)
      .map((file) => ({ ...file, path: file.path.slice(folder.length) }));
    writeVolume(findVolumeFolder(container, folder), contents);
  }
}

/** Lists the files that are mounted on their own, rather than with a volume of mounted files. */
export function listSingleFiles(rootfs: Rootfs): MountedFile[] {
  return rootfs.files.filter((file) => !findVolume(rootfs, file));
}

/** Returns the directory that a mounted path in the container is stored under. */
export function findBaseFolder({ layout, rootfs, root }: ContainerRoot, path: string): string {
  const isInMount = layout.system && listMounts(rootfs).some((each) => path.startsWith(`${each}/`));
  const inRoot = isInMount ? undefined : root.findBaseFolder(path);
  return inRoot ?? getMountedFilesPath(layout, rootfs.container);
}

/** Returns the mount path of the innermost volume of mounted files that contains a file. */
function findVolume({ folders = [] }: Rootfs, { path }: MountedFile): string | undefined {
  return folders.toSorted().findLast((folder) => path.startsWith(`${folder}/`));
}

function findVolumeFolder(container: ContainerRoot, mountPath: string): string {
  return join(findBaseFolder(container, `${mountPath}/`), join('/', mountPath));
}
