import { existsSync, lstatSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { courseRoot } from '../course-root.ts';
import { readLoaderPath } from './loader.ts';
import { listPathLinks } from './path-links.ts';

/**
 * How a directory appears in the sandbox: bind-mounted, recreated as a symlink, or masked by an
 * empty directory.
 */
export type LibraryMount =
  | { readonly bind: string }
  | { readonly link: string; readonly to: string }
  | { readonly empty: string };

/** Paths that the dynamic loader uses on every Linux. They are small, or symlinks. */
const loaderFolders = ['/lib64', '/usr/lib64', '/etc/ld.so.cache'];
/** Debian's Node build loads some of its built-in modules from here at startup. */
const debianNodeModules = '/usr/share/nodejs';
let cachedMounts: LibraryMount[] | undefined;

/**
 * Returns the mounts for the shared libraries that our Node binary uses, and nothing else. Mounting
 * all of /usr/lib would expose globally installed packages, possibly including this course and its
 * answer keys.
 */
export function getLibraryMounts(): LibraryMount[] {
  cachedMounts ??= findMounts();
  return cachedMounts;
}

function findMounts(): LibraryMount[] {
  const libraries = listLoadedLibraries();
  const node = realpathSync(process.execPath);
  const isDebianNode = libraries.some((path) => /\/libnode\.so/.test(path));
  const extraPaths = [...loaderFolders, ...(isDebianNode ? [debianNodeModules] : [])];
  const bound = new Set([
    ...libraries.map(dirname),
    ...extraPaths.filter((path) => existsSync(path) && !isLink(path)),
  ]);
  const lookupPaths = [
    '/lib',
    ...loaderFolders,
    readLoaderPath(node) ?? [],
    ...listLoaderPaths(libraries),
  ].flat();
  const links = new Map(lookupPaths.flatMap(listPathLinks).map((each) => [each.link, each]));
  const isBound = (path: string) => Array.from(bound).some((folder) => isInside(path, folder));
  return [
    ...Array.from(bound, (bind) => ({ bind })),
    // Links inside a bind-mounted directory are already visible.
    ...Array.from(links.values()).filter(({ link }) => !isBound(link)),
    ...listMaskedFolders([...bound]).map((empty) => ({ empty })),
  ];
}

/** Lists the shared libraries mapped into this process, except those from npm packages. */
function listLoadedLibraries(): string[] {
  const maps = readFileSync('/proc/self/maps', 'utf8');
  const paths = Array.from(maps.matchAll(/\s(\/\S+\.so[.\d]*)$/gm), ([, path]) => path!);
  return [...new Set(paths)].filter((path) => !path.includes('/node_modules/'));
}

/**
 * Returns the paths under which the loader found the libraries, which may go through symlinks, as
 * with Homebrew. Node takes 40 ms to report them, so this is skipped if they are all in system
 * directories.
 */
function listLoaderPaths(libraries: readonly string[]): string[] {
  if (libraries.every((path) => /^(?:\/usr)?\/lib/.test(path))) return [];
  const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
  return sharedObjects.filter((path) => path.startsWith('/') && !path.includes('/node_modules/'));
}

/**
 * Returns the directories to mask below the bound ones, because they may contain packages,
 * including this course.
 */
function listMaskedFolders(bound: readonly string[]): string[] {
  // On Debian this is a symlink, which points either into a bound directory or nowhere inside the
  // sandbox.
  const packages = bound
    .map((folder) => join(folder, 'node_modules'))
    .filter((path) => existsSync(path) && !isLink(path));
  return [
    ...packages,
    ...bound.filter((folder) => isInside(courseRoot, folder)).map(() => courseRoot),
  ];
}

function isInside(path: string, folder: string): boolean {
  return path.startsWith(`${folder}/`);
}

function isLink(path: string): boolean {
  return lstatSync(path).isSymbolicLink();
}
