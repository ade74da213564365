import { existsSync, lstatSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Rootfs } from '../messages.ts';
import type { Place } from './place.ts';
import { listMounts } from './volume.ts';

/** Behind this folder, a container sees the rest of a system folder in which it has something of its own. */
export const hostFolder = '/.host';

/** A folder of this computer in which a container has something of its own: `/usr/share`, for `/usr/share/nginx/html`. */
export interface OpenedFolder {
  /** Where the container sees it. */
  readonly path: string;
  /** What it sees there: links to what this computer has, and its own. */
  readonly folder: string;
}

/**
 * System folders are read-only, so nothing can be added to them. Those in which a container needs a folder are made anew for it,
 * with a link for each entry.
 */
export function findOpened(place: Place, room: Rootfs): OpenedFolder[] {
  const paths = new Set<string>();
  for (const wanted of listOwnFolders(room)) {
    const system = place.system?.bound.find((each) => wanted.startsWith(`${each}/`));
    if (system) paths.add(findNearest(dirname(wanted)));
  }
  const outer = [...paths].filter(
    (path) => ![...paths].some((each) => path.startsWith(`${each}/`)),
  );
  return outer
    .sort()
    .map((path) => ({ path, folder: join(place.home, 'open', room.container, path) }));
}

/** Makes them. What an earlier run of the container wrote there is gone. */
export function openFolders(place: Place, room: Rootfs): void {
  rmSync(join(place.home, 'open', room.container), { recursive: true, force: true });
  for (const { path, folder } of findOpened(place, room)) {
    linkEntries(path, folder);
    for (const wanted of listOwnFolders(room))
      if (wanted.startsWith(`${path}/`)) makeWay(path, folder, wanted.slice(path.length + 1));
  }
}

/** Where volumes are mounted that this computer has no folder for, and where files come that the container can change. */
function listOwnFolders(room: Rootfs): string[] {
  const mounts = listMounts(room);
  const ofFiles = [...room.image, ...room.files]
    .map(({ path }) => path)
    .filter((path) => !mounts.some((each) => path.startsWith(`${each}/`)));
  const missing = mounts.filter((path) => !existsSync(path));
  return [...new Set([...missing, ...ofFiles.map((path) => dirname(path))])];
}

function findNearest(path: string): string {
  return existsSync(path) ? path : findNearest(dirname(path));
}

function linkEntries(path: string, folder: string): void {
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(path))
    symlinkSync(join(hostFolder, path, name), join(folder, name));
}

/** Folders on the way to something of the container's own cannot be links. */
function makeWay(path: string, folder: string, rest: string): void {
  let [from, to] = [path, folder];
  for (const name of rest.split('/')) {
    [from, to] = [join(from, name), join(to, name)];
    const isLink = lstatSync(to, { throwIfNoEntry: false })?.isSymbolicLink();
    if (isLink) rmSync(to);
    if (isLink && existsSync(from)) linkEntries(from, to);
    else mkdirSync(to, { recursive: true });
  }
}
