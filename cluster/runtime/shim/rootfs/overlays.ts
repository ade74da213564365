import { existsSync, lstatSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { removeTree } from '../../../../platform/index.ts';
import type { ImageFile, Rootfs } from '../messages.ts';
import type { PodLayout } from './pod-layout.ts';
import { listMounts } from './volume.ts';

/** Where a container sees the original contents of an overlaid host directory. */
export const hostFolder = '/.host';

/**
 * A read-only host directory that a container needs to add files to, such as `/usr/share` for
 * `/usr/share/nginx/html`.
 */
export interface Overlay {
  /** The path in the container. */
  readonly path: string;
  /**
   * The directory mounted there. It holds the container's own files, plus symlinks to the host's.
   */
  readonly folder: string;
}

/**
 * Finds the system directories that a container needs to add to. They're read-only, so each is
 * replaced with an overlay: a new directory with a symlink for every original entry.
 */
export function findOverlays(
  layout: PodLayout,
  rootfs: Rootfs,
  image: readonly ImageFile[],
): Overlay[] {
  const paths = new Set<string>();
  for (const needed of listNeededFolders(rootfs, image)) {
    const system = layout.system?.bound.find((each) => needed.startsWith(`${each}/`));
    if (system) paths.add(findExistingAncestor(dirname(needed)));
  }
  const outermost = [...paths].filter(
    (path) => ![...paths].some((each) => path.startsWith(`${each}/`)),
  );
  return outermost
    .sort()
    .map((path) => ({ path, folder: join(layout.home, 'open', rootfs.container, path) }));
}

/** Creates a container's overlays, discarding anything that an earlier run wrote there. */
export function createOverlays(
  layout: PodLayout,
  rootfs: Rootfs,
  image: readonly ImageFile[],
): void {
  removeTree(join(layout.home, 'open', rootfs.container));
  for (const { path, folder } of findOverlays(layout, rootfs, image)) {
    linkEntries(path, folder);
    for (const needed of listNeededFolders(rootfs, image)) {
      if (needed.startsWith(`${path}/`))
        materializePath(path, folder, needed.slice(path.length + 1));
    }
  }
}

/**
 * Lists the directories that the container needs: mount points missing on the host, and the parents
 * of its files.
 */
function listNeededFolders(rootfs: Rootfs, image: readonly ImageFile[]): string[] {
  const mounts = listMounts(rootfs);
  const filePaths = [...image, ...rootfs.files]
    .map(({ path }) => path)
    .filter((path) => !mounts.some((each) => path.startsWith(`${each}/`)));
  const missing = mounts.filter((path) => !existsSync(path));
  return [...new Set([...missing, ...filePaths.map((path) => dirname(path))])];
}

function findExistingAncestor(path: string): string {
  return existsSync(path) ? path : findExistingAncestor(dirname(path));
}

function linkEntries(path: string, folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(path))
    symlinkSync(join(hostFolder, path, name), join(folder, name));
}

/**
 * Turns the symlinks along a path into real directories, so that the container can have its own
 * files there.
 */
function materializePath(path: string, folder: string, rest: string): void {
  let from = path;
  let to = folder;
  for (const name of rest.split('/')) {
    [from, to] = [join(from, name), join(to, name)];
    const isLink = lstatSync(to, { throwIfNoEntry: false })?.isSymbolicLink();
    if (isLink) rmSync(to);
    if (isLink && existsSync(from)) linkEntries(from, to);
    else mkdirSync(to, { recursive: true });
  }
}
