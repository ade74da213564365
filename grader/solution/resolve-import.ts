import { posix } from 'node:path';

/** A name in a directory. */
export interface DirectoryEntry {
  readonly name: string;
  readonly kind: 'file' | 'directory' | 'link';
}

/** Returns a directory's entries that have this name, according to `foldName`. */
export type FindEntries = (dir: string, name: string) => readonly DirectoryEntry[];

/**
 * The file that an import loads, or why it's rejected, as a clause that can follow "but". A
 * rejected import has a `file` if only its spelling is wrong.
 */
export type Resolution =
  | { readonly file: string; readonly rejected?: undefined }
  | { readonly file?: string; readonly rejected: string };

/** Vite's extensions, in its order. All but `.ts` are only tried in order to reject them. */
const extensions = ['.mjs', '.js', '.mts', '.ts', '.jsx', '.tsx', '.json'];

/** Directories that belong to tools. Their files are never part of a solution. */
export const toolFolders: ReadonlySet<string> = new Set([
  'node_modules',
  '.git',
  '.course',
  '.course-progress',
  '__MACOSX',
]);

/** Returns the same string for names that some file system can't tell apart. */
export function foldName(name: string): string {
  return name.normalize().toLowerCase();
}

/**
 * Resolves a relative import in the file `from` as vitest does, or rejects it. It compares names
 * itself, so the result is the same on every file system.
 */
export function resolveImport(from: string, specifier: string, find: FindEntries): Resolution {
  const target = posix.join(posix.dirname(from), specifier).replace(/\/$/, '');
  if (`${target}/`.startsWith('../'))
    return { rejected: "that's outside the workspace: move the file into it" };
  // Unlike TypeScript, Vite tries `lib.ts` first when `..` leads to `lib`.
  const isDirectory = specifier === '.' || specifier.endsWith('/');
  const matches = listCandidates(target, isDirectory).flatMap(
    (path) => findPath(from, path, find) ?? [],
  );
  const match = matches.find(({ isExact }) => isExact) ?? matches[0];
  if (!match) return { rejected: 'there is no such .ts file in the workspace' };
  const { path, kind, isExact } = match;
  if (kind === 'link')
    return { rejected: `${path} is a symlink: import the real file, or copy it there` };
  if (kind === 'directory')
    return { rejected: `${path} isn't handed in: copy the code into a file of your own` };
  if (path.endsWith('.json'))
    return {
      rejected: 'you can only import .ts files: put the data in one, as `export const data = ...`',
    };
  if (!path.endsWith('.ts'))
    return {
      rejected: `that means ${path}, and you can only import .ts files: rename it, or delete it if it's compiler output`,
    };
  if (isExact) return { file: path };
  return {
    file: path,
    rejected: `the file is named ${path}: use the same uppercase and lowercase letters`,
  };
}

function listCandidates(target: string, isDirectory: boolean): string[] {
  const withExtensions = (stem: string): string[] => extensions.map((each) => stem + each);
  const indexes = withExtensions(posix.join(target, 'index'));
  if (isDirectory || target === '.') return indexes;
  const source = target.replace(/\.([cm]?)js(x?)$/, '.$1ts$2');
  return [target, source, ...withExtensions(target), ...indexes];
}

interface PathMatch {
  readonly path: string;
  readonly kind: DirectoryEntry['kind'];
  readonly isExact: boolean;
}

/** Finds a file in any spelling, or else the symlink or tool's directory that is in the way. */
function findPath(from: string, wanted: string, find: FindEntries): PathMatch | null {
  const names = wanted.split('/');
  let path = '';
  let isExact = true;
  for (const [index, name] of names.entries()) {
    const isLast = index === names.length - 1;
    // The importer's own directories are known to be reachable.
    if (!isLast && from.startsWith(`${path}${name}/`)) {
      path += `${name}/`;
      continue;
    }
    const entries = find(path, name).filter(({ kind }) => kind !== (isLast ? 'directory' : 'file'));
    const exact = entries.find((each) => each.name.normalize() === name.normalize());
    const entry = exact ?? entries[0];
    if (!entry) break;
    isExact &&= exact !== undefined;
    if (entry.kind !== 'directory' || toolFolders.has(entry.name))
      return { path: path + entry.name, kind: entry.kind, isExact };
    path += `${entry.name}/`;
  }
  return null;
}
