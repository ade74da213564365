import {
  appendFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
  unlinkSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { removeTree } from '../../../../platform/index.ts';
import type { ImageFile, Rootfs, User } from '../messages.ts';
import { writeMountedFile } from './atomic-writer.ts';
import { listDeletedFolders } from './deleted-folders.ts';
import type { BindMount, ImageRoot } from './image-root.ts';
import { createOverlays, findOverlays, hostFolder, type Overlay } from './overlays.ts';
import { getRootfsPath, type PodLayout } from './pod-layout.ts';
import { findInVolumes } from './resolve-executable.ts';
import { listMounts, resolveVolumeMounts } from './volume.ts';

/**
 * Files that most programs need at startup. As in most images, processes run as root by default.
 */
const systemFiles = {
  '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/false\n',
  '/etc/group': 'root:x:0:\nnogroup:x:65534:\n',
  '/etc/nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files dns\n',
};

const standardFolder = /^(\/usr(\/local)?)?\/s?bin$/;

/**
 * The root of a supplied image: a few files of its own, with the host's programs mounted on top.
 * Without isolation, it's an ordinary directory and volumes are symlinks in it.
 */
export class SuppliedRoot implements ImageRoot {
  readonly hasHostPrograms = true;
  readonly runsAsPidOne = false;
  readonly fakedCapabilities = [];
  readonly #layout: PodLayout;
  readonly #rootfs: Rootfs;
  readonly #files: readonly ImageFile[];
  readonly path: string;
  readonly #overlays: readonly Overlay[];

  constructor(layout: PodLayout, rootfs: Rootfs, files: readonly ImageFile[]) {
    this.#layout = layout;
    this.#rootfs = rootfs;
    this.#files = files;
    this.path = getRootfsPath(layout, rootfs.container);
    this.#overlays = findOverlays(layout, rootfs, files);
  }

  create(): void {
    const { system } = this.#layout;
    removeTree(this.path);
    for (const folder of ['tmp', 'root', 'etc', 'proc', 'dev', 'var/log', 'run'])
      mkdirSync(join(this.path, folder), { recursive: true });
    if (system) {
      addSystemFiles(this.path, system.links, this.#rootfs.user);
      createOverlays(this.#layout, this.#rootfs, this.#files);
    } else {
      for (const { path, folder } of resolveVolumeMounts(this.#layout, this.#rootfs))
        linkInside(this.path, path, folder);
    }
    const mounts = listMounts(this.#rootfs);
    for (const file of this.#files) {
      if (mounts.some((each) => `${file.path}/`.startsWith(`${each}/`))) continue;
      if ('link' in file) linkInside(this.findBaseFolder(file.path), file.path, file.link);
      else writeMountedFile(this.findBaseFolder(file.path), file);
    }
  }

  listMounts(): BindMount[] {
    const { bound, supplied } = this.#layout.system!;
    const deleted = listDeletedFolders(bound);
    const mounts = [
      ...[...bound, supplied].map((path) => ({ source: path, target: path, isReadOnly: true })),
      ...this.#overlays.flatMap(({ path, folder }) => [
        { source: path, target: join(hostFolder, path), isReadOnly: true },
        { source: folder, target: path, isReadOnly: this.#rootfs.isReadOnly ?? false },
      ]),
    ];
    return mounts.filter(
      ({ source }) => !deleted.some((each) => `${source}/`.startsWith(`${each}/`)),
    );
  }

  resolve(path: string): string {
    return path;
  }

  findBaseFolder(path: string): string {
    const overlay = this.#overlays.find((each) => path.startsWith(`${each.path}/`));
    return overlay ? overlay.folder.slice(0, -overlay.path.length) : this.path;
  }

  /**
   * An image can't add programs to the host's directories, so a missing `/bin/ash` or
   * `/usr/sbin/nginx` is looked up in PATH.
   */
  listProgramNames(name: string): string[] {
    return standardFolder.test(dirname(name)) ? [name, basename(name)] : [name];
  }

  /** Host programs have the same path for the shim as for its containers. */
  locate(path: string): string {
    const own = join(this.findBaseFolder(path), path);
    return findInVolumes(this.#layout, this.#rootfs, path) ?? (existsSync(own) ? own : path);
  }
}

function addSystemFiles(root: string, links: Readonly<Record<string, string>>, user: User): void {
  for (const [path, target] of Object.entries(links)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    symlinkSync(target, join(root, path));
  }
  for (const [path, text] of Object.entries(systemFiles)) writeMountedFile(root, { path, text });
  if (!user.name) return;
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
  // A volume may still hold a link from before the cluster restarted.
  else if (lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink()) unlinkSync(link);
  if (!existsSync(link)) symlinkSync(target, link);
}
