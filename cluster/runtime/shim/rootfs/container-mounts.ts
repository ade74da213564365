import { join } from 'node:path';
import { type ContainerRoot, findBaseFolder, listSingleFiles } from './create-rootfs.ts';
import type { BindMount } from './image-root.ts';
import {
  getHostsPath,
  getMountedFilesPath,
  getResolvConfPath,
  getTerminationMessagePath,
} from './pod-layout.ts';
import { resolveVolumeMounts } from './volume.ts';

/** Lists an isolated container's mounts in order, from its root on, except for `/proc`. */
export function listContainerMounts(container: ContainerRoot): BindMount[] {
  const { layout, rootfs, root } = container;
  const messageFile = getTerminationMessagePath(layout, rootfs);
  return [
    { source: root.path, target: '/' },
    ...root.listMounts(),
    { source: '/dev', target: root.resolve('/dev') },
    ...listDnsMounts(container),
    { source: messageFile, target: root.resolve(rootfs.terminationMessagePath) },
    ...listVolumeMounts(container),
  ];
}

/** On a real node, these files belong to root. Here owners aren't enforced, but mounts are. */
function listDnsMounts({ layout, rootfs, root }: ContainerRoot): BindMount[] {
  const isRoot = rootfs.user.uid === 0;
  const mounts = [
    { source: getHostsPath(layout), target: '/etc/hosts', isReadOnly: !isRoot },
    {
      source: getResolvConfPath(layout),
      target: '/etc/resolv.conf',
      isReadOnly: !isRoot || rootfs.isReadOnly === true,
    },
  ];
  // Skip a path where a volume mounts its own file.
  return mounts
    .filter(({ target }) => !rootfs.files.some(({ path }) => path === target))
    .map((mount) => ({ ...mount, target: root.resolve(mount.target) }));
}

function listVolumeMounts(container: ContainerRoot): BindMount[] {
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
      .map(({ path, folder }) => ({
        source: folder,
        target: root.resolve(path),
        isReadOnly: readOnlyPaths.includes(path),
      }))
      // Mount outer directories first, or they would hide the mounts inside them.
      .sort((one, other) => (one.target < other.target ? -1 : 1))
  );
}
