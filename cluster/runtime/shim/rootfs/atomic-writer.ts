// Writes a ConfigMap, Secret or projected volume so that all of its files change at once:
//
//   ..2026_05_30_09_15_02.1804289383/color   the real file, in a new directory for each version
//   ..data -> ..2026_05_30_09_15_02.1804289383
//   color -> ..data/color
//
// Upstream: kubernetes pkg/volume/util/atomic_writer.go.
import { randomInt } from 'node:crypto';
import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  type Stats,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { MountedFile } from '#kubernetes-logic';

const dataLink = '..data';

/**
 * Replaces a volume's contents with these files, whose paths are relative to `folder`. Does nothing
 * if they're unchanged, so that file watchers don't fire.
 */
export function writeVolume(folder: string, files: readonly MountedFile[]): void {
  const data = join(folder, dataLink);
  const previous = findCurrentVersion(folder);
  const previousPaths = previous ? listFiles(previous) : [];
  const isUnchanged =
    previous &&
    previousPaths.length === files.length &&
    files.every((file) => isUpToDate(previous, file));
  if (isUnchanged) return;
  const version = createVersionName();
  mkdirSync(join(folder, version), { recursive: true });
  for (const file of files) writeMountedFile(join(folder, version), file);
  symlinkSync(version, `${data}_tmp`);
  renameSync(`${data}_tmp`, data);
  updateLinks(folder, previousPaths, listFiles(join(folder, version)));
  if (previous) rmSync(previous, { recursive: true });
}

/** Writes a file under `root`, replacing any existing one, even if that's read-only. */
export function writeMountedFile(root: string, file: MountedFile): void {
  const path = resolveInside(root, file);
  mkdirSync(dirname(path), { recursive: true });
  rmSync(path, { force: true });
  writeFileSync(path, readBytes(file));
  chmodSync(path, getMode(file));
}

function updateLinks(folder: string, before: readonly string[], after: readonly string[]): void {
  const links = new Set(after.map((path) => findLinkPath(folder, path)));
  for (const path of before.map((each) => findLinkPath(folder, each))) {
    if (path && !links.has(path)) rmSync(join(folder, path), { force: true });
  }
  for (const path of links) {
    if (!path || lstat(join(folder, path))?.isSymbolicLink()) continue;
    const link = join(folder, path);
    rmSync(link, { force: true });
    symlinkSync(relative(dirname(link), join(folder, dataLink, path)), link);
  }
}

/**
 * Returns the part of a file's path that is a link. That's the first segment, unless another volume
 * is mounted below it and needs a real directory. Returns undefined if a mount hides the file.
 */
function findLinkPath(folder: string, path: string): string | undefined {
  return path
    .split('/')
    .map((_, index, names) => names.slice(0, index + 1).join('/'))
    .find((prefix) => !lstat(join(folder, prefix))?.isDirectory());
}

/** Without isolation, a container can change the link, so it's trusted only if it names a version. */
function findCurrentVersion(folder: string): string | undefined {
  const data = join(folder, dataLink);
  const name = lstat(data)?.isSymbolicLink() ? readlinkSync(data) : '';
  const path = join(folder, name);
  return /^\.\.[\d_]+\.\d+$/.test(name) && lstat(path) ? path : undefined;
}

function createVersionName(): string {
  const time = new Date().toISOString().slice(0, 19).replaceAll(/\D/g, '_');
  return `..${time}.${randomInt(2 ** 32)}`;
}

function listFiles(folder: string): string[] {
  const paths = readdirSync(folder, { recursive: true }) as string[];
  return paths.filter((path) => lstat(join(folder, path))?.isFile());
}

function isUpToDate(root: string, file: MountedFile): boolean {
  const path = resolveInside(root, file);
  const stats = lstat(path);
  return (
    stats?.isFile() === true &&
    (stats.mode & 0o7777) === getMode(file) &&
    (stats.mode & 0o400) !== 0 &&
    readFileSync(path).equals(readBytes(file))
  );
}

/** Returns undefined if the path doesn't exist, or if one of its parents is a file. */
function lstat(path: string): Stats | undefined {
  try {
    return lstatSync(path);
  } catch {
    return undefined;
  }
}

/** Joins a file's path to the root. No number of `..` segments can escape it. */
function resolveInside(root: string, { path }: MountedFile): string {
  return join(root, join('/', path));
}

function readBytes({ text, encoding }: MountedFile): Buffer {
  return Buffer.from(text, encoding);
}

function getMode({ mode = 0o644 }: MountedFile): number {
  return mode;
}
