import {
  appendFileSync,
  existsSync,
  mkdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { ContainerFiles, MountedFile } from '#kubernetes-logic';
import type { ImageFile, Rootfs } from '../messages.ts';
import { writeMountedFile, writeVolume } from './atomic-writer.ts';
import { createOverlays, findOverlays } from './overlays.ts';
import {
  getHostsPath,
  getMountedFilesPath,
  getResolvConfPath,
  getRootfsPath,
  getTerminationMessagePath,
  type PodLayout,
} from './pod-layout.ts';
import { listMounts, resolveVolumeMounts } from './volume.ts';

/**
 * Files that most programs need at startup. As in most images, processes run as root by default.
 */
const systemFiles = {
  '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/false\n',
  '/etc/group': 'root:x:0:\nnogroup:x:65534:\n',
  '/etc/nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files dns\n',
};

/**
 * Creates a container's rootfs with its files and volume mount points. As in a real cluster,
 * anything written by an earlier run is discarded. Throws if a file or volume can't be set up.
 *
 * `layout.system` is set only if the Pod is isolated with bubblewrap, which mounts the volumes
 * later. Without isolation, the rootfs is an ordinary directory and volumes are symlinks in it.
 */
export function createRootfs(layout: PodLayout, rootfs: Rootfs): void {
  const root = getRootfsPath(layout, rootfs.container);
  const filesRoot = getMountedFilesPath(layout, rootfs.container);
  for (const folder of [root, filesRoot]) rmSync(folder, { recursive: true, force: true });
  for (const folder of ['tmp', 'root', 'etc', 'proc', 'dev', 'var/log', 'run'])
    mkdirSync(join(root, folder), { recursive: true });
  if (layout.system) addSystemFiles(root, layout.system.links, rootfs.user);
  if (!existsSync(getHostsPath(layout)))
    writeFileSync(getHostsPath(layout), '127.0.0.1 localhost\n');
  if (!existsSync(getResolvConfPath(layout))) writeFileSync(getResolvConfPath(layout), '');
  const messagePath = relative(layout.home, getTerminationMessagePath(layout, rootfs));
  writeMountedFile(layout.home, { path: messagePath, text: '', mode: 0o666 });
  if (layout.system) createOverlays(layout, rootfs);
  const volumes = resolveVolumeMounts(layout, rootfs);
  if (!layout.system) {
    for (const { path, folder } of volumes) linkInside(root, path, folder);
  }
  const mounts = listMounts(rootfs);
  const isHidden = ({ path }: ImageFile) =>
    mounts.some((each) => `${path}/`.startsWith(`${each}/`));
  const { files, folders = [] } = rootfs;
  const singleFiles = files.filter((file) => !findVolume(rootfs, file));
  for (const file of [...rootfs.image.filter((each) => !isHidden(each)), ...singleFiles]) {
    if ('link' in file) linkInside(findBaseFolder(layout, rootfs, file.path), file.path, file.link);
    else writeMountedFile(findBaseFolder(layout, rootfs, file.path), file);
  }
  for (const folder of folders)
    mkdirSync(findVolumeFolder(layout, rootfs, folder), { recursive: true });
  refreshMountedFiles(layout, rootfs, { files, folders });
}

/**
 * Updates the mounted files of a running container. As in a real cluster, a file that's mounted on
 * its own isn't updated.
 */
export function refreshMountedFiles(
  layout: PodLayout,
  rootfs: Rootfs,
  { files, folders = [] }: ContainerFiles,
): void {
  const all = [...files, ...rootfs.files.filter(({ isSubPath }) => isSubPath)];
  const byPath = new Map(all.map((file) => [file.path, file]));
  for (const folder of folders) {
    const contents = [...byPath.values()]
      .filter((file) => findVolume(rootfs, file) === folder)
      .map((file) => ({ ...file, path: file.path.slice(folder.length) }));
    writeVolume(findVolumeFolder(layout, rootfs, folder), contents);
  }
}

/** Returns the mount path of the innermost volume of mounted files that contains a file. */
function findVolume({ folders = [] }: Rootfs, { path }: MountedFile): string | undefined {
  return folders.toSorted().findLast((folder) => path.startsWith(`${folder}/`));
}

function findVolumeFolder(layout: PodLayout, rootfs: Rootfs, mountPath: string): string {
  return join(findBaseFolder(layout, rootfs, `${mountPath}/`), join('/', mountPath));
}

/** Returns the directory that a path in the container is stored under. */
function findBaseFolder(layout: PodLayout, rootfs: Rootfs, path: string): string {
  const root = getRootfsPath(layout, rootfs.container);
  if (!layout.system) return root;
  if (listMounts(rootfs).some((each) => path.startsWith(`${each}/`)))
    return getMountedFilesPath(layout, rootfs.container);
  const overlay = findOverlays(layout, rootfs).find((each) => path.startsWith(`${each.path}/`));
  return overlay ? overlay.folder.slice(0, -overlay.path.length) : root;
}

function addSystemFiles(
  root: string,
  links: Readonly<Record<string, string>>,
  user: Rootfs['user'],
): void {
  for (const [path, target] of Object.entries(links)) {
    if (!existsSync(join(root, path))) symlinkSync(target, join(root, path));
  }
  for (const [path, text] of Object.entries(systemFiles)) writeMountedFile(root, { path, text });
  if (!user?.name) return;
  const { name, uid, gid } = user;
  appendFileSync(join(root, 'etc/passwd'), `${name}:x:${uid}:${gid}::/tmp:/bin/sh\n`);
  appendFileSync(join(root, 'etc/group'), `${name}:x:${gid}:\n`);
}

function linkInside(root: string, path: string, target: string): void {
  const link = join(root, join('/', path));
  mkdirSync(dirname(link), { recursive: true });
  // A volume hides whatever the rootfs has at that path, such as /tmp. Files in another volume are
  // kept.
  const isInRootfs = `${realpathSync(dirname(link))}/`.startsWith(`${realpathSync(root)}/`);
  if (isInRootfs) rmSync(link, { recursive: true, force: true });
  if (!existsSync(link)) symlinkSync(target, link);
}
