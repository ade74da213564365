import {
  appendFileSync,
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { ContainerFiles, MountedFile } from '#small-cluster';
import type { Rootfs } from '../messages.ts';
import { findOpened, openFolders } from './opened-folders.ts';
import {
  hostsFile,
  lastWordsFile,
  ownFolder,
  type Place,
  resolverFile,
  roomFolder,
} from './place.ts';
import { listMounts, openVolumes } from './volume.ts';

/** What programs ask for before they do anything. A process in a container is its root, as in most images. */
const ownFiles = {
  '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/false\n',
  '/etc/group': 'root:x:0:\nnogroup:x:65534:\n',
  '/etc/nsswitch.conf': 'passwd: files\ngroup: files\nhosts: files dns\n',
};

/**
 * Makes a container's root folder, with its files and the way to its volumes. What an earlier run wrote there is gone, as in a real
 * cluster. Throws if it cannot be as it should.
 */
export function furnish(place: Place, room: Rootfs): void {
  const [root, own] = [roomFolder(place, room.container), ownFolder(place, room.container)];
  for (const folder of [root, own]) rmSync(folder, { recursive: true, force: true });
  for (const folder of ['tmp', 'root', 'etc', 'proc', 'dev', 'var/log', 'run'])
    mkdirSync(join(root, folder), { recursive: true });
  if (place.system) addSystem(root, place.system.links, room.user);
  if (!existsSync(hostsFile(place))) writeFileSync(hostsFile(place), '127.0.0.1 localhost\n');
  if (!existsSync(resolverFile(place))) writeFileSync(resolverFile(place), '');
  const lastWords = relative(place.home, lastWordsFile(place, room));
  writeInside(place.home, { path: lastWords, text: '', mode: 0o666 });
  if (place.system) openFolders(place, room);
  const volumes = openVolumes(place, room);
  if (!place.system) for (const { path, folder } of volumes) linkInside(root, path, folder);
  const mounts = listMounts(room);
  const isHidden = ({ path }: MountedFile) => mounts.some((each) => path.startsWith(`${each}/`));
  for (const folder of room.folders ?? []) mkdirSync(join(own, folder), { recursive: true });
  for (const file of [...room.image.filter((each) => !isHidden(each)), ...room.files])
    writeInside(findFolder(place, room, file.path), file);
}

/** Gives a container that runs other files. One that is mounted alone stays as it is, as in a real cluster. */
export function refurnish(
  place: Place,
  room: Rootfs,
  { files, folders = [] }: ContainerFiles,
): void {
  const all = [...files, ...room.files.filter(({ isAlone }) => isAlone)];
  for (const folder of folders) {
    const base = findFolder(place, room, `${folder}/`);
    const present = all.filter(({ path }) => path.startsWith(`${folder}/`));
    for (const name of readdirSync(join(base, folder), { recursive: true }) as string[])
      if (!present.some(({ path }) => `${path}/`.startsWith(`${join(folder, name)}/`)))
        rmSync(join(base, folder, name), { recursive: true, force: true });
    for (const file of present) if (!isThere(base, file)) writeInside(base, file);
  }
}

/** Below which folder a file of the container has its path. */
function findFolder(place: Place, room: Rootfs, path: string): string {
  const root = roomFolder(place, room.container);
  if (!place.system) return root;
  if (listMounts(room).some((each) => path.startsWith(`${each}/`)))
    return ownFolder(place, room.container);
  const opened = findOpened(place, room).find((each) => path.startsWith(`${each.path}/`));
  return opened ? opened.folder.slice(0, -opened.path.length) : root;
}

function addSystem(
  root: string,
  links: Readonly<Record<string, string>>,
  user: Rootfs['user'],
): void {
  for (const [path, to] of Object.entries(links))
    if (!existsSync(join(root, path))) symlinkSync(to, join(root, path));
  for (const [path, text] of Object.entries(ownFiles)) writeInside(root, { path, text });
  if (!user?.name) return;
  const { name, uid, gid } = user;
  appendFileSync(join(root, 'etc/passwd'), `${name}:x:${uid}:${gid}::/tmp:/bin/sh\n`);
  appendFileSync(join(root, 'etc/group'), `${name}:x:${gid}:\n`);
}

function writeInside(root: string, file: MountedFile): void {
  const path = placeInside(root, file);
  mkdirSync(dirname(path), { recursive: true });
  // It comes to its place when it is whole, because programs read it at any time. One that nobody can write is replaced as well.
  const fresh = join(root, '.fresh');
  writeFileSync(fresh, readBytes(file));
  chmodSync(fresh, modeOf(file));
  renameSync(fresh, path);
}

/** Programs that follow a file should not hear of it when nothing has changed. */
function isThere(root: string, file: MountedFile): boolean {
  const path = placeInside(root, file);
  const found = statSync(path, { throwIfNoEntry: false });
  return (
    found !== undefined &&
    (found.mode & 0o7777) === modeOf(file) &&
    (found.mode & 0o400) !== 0 &&
    readFileSync(path).equals(readBytes(file))
  );
}

/** However many `..` it has, a path from the root stays below it. */
function placeInside(root: string, { path }: MountedFile): string {
  return join(root, join('/', path));
}

function readBytes({ text, encoding }: MountedFile): Buffer {
  return Buffer.from(text, encoding);
}

function modeOf({ mode = 0o644 }: MountedFile): number {
  return mode;
}

function linkInside(root: string, path: string, to: string): void {
  const link = join(root, join('/', path));
  mkdirSync(dirname(link), { recursive: true });
  // A volume hides what the room has there, such as /tmp. What lies in another volume stays.
  const isOfRoom = `${realpathSync(dirname(link))}/`.startsWith(`${realpathSync(root)}/`);
  if (isOfRoom) rmSync(link, { recursive: true, force: true });
  if (!existsSync(link)) symlinkSync(to, link);
}
