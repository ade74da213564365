import { lstatSync, readdirSync, type Stats } from 'node:fs';
import { tryRead } from '../../inputs/common/file-errors.ts';
import { type DecodedName, encodePath, readDirectory } from './file-name.ts';

/**
 * The form of an entry. `clone` is a git working copy, `repository` is a bare repository, and
 * `packed` is an unsupported archive.
 */
export const entryKinds = [
  'folder',
  'clone',
  'repository',
  'zip',
  'tar.gz',
  'tar',
  'bundle',
  'typescript',
  'packed',
  'unknown',
] as const;
export type EntryKind = (typeof entryKinds)[number];

/** A file or folder in the submissions directory, usually one student's upload. */
export interface SubmissionEntry extends DecodedName {
  /** The name without the extension that determines its kind. */
  readonly stem: string;
  /** Pass this through `encodePath` before using it with `fs`. */
  readonly path: string;
  readonly kind: EntryKind;
  readonly modifiedMs: number;
}

const extensions: readonly (readonly [string, EntryKind])[] = [
  ['.tar.gz', 'tar.gz'],
  ['.tgz', 'tar.gz'],
  ['.tar', 'tar'],
  ['.zip', 'zip'],
  ['.bundle', 'bundle'],
  ['.ts', 'typescript'],
  ['.ts.txt', 'typescript'],
  ...['.7z', '.rar', '.tar.xz', '.txz', '.tar.bz2', '.tbz2', '.tar.zst', '.gz', '.xz', '.bz2'].map(
    (extension) => [extension, 'packed'] as const,
  ),
];

/**
 * Files left behind by operating systems, platforms (Brightspace's index.html) and the course's own
 * commands.
 */
export const systemFiles =
  /^(?:\..*|~\$.*|Thumbs\.db|desktop\.ini|__MACOSX|lost\+found|node_modules|Icon\r|index\.html|assignment\.json|submission_metadata\.yml)$/i;

/** Microsoft Teams puts these folders next to "Submitted files". */
export const draftsFolderPattern =
  /^(?:working files|arbeitsdateien|fichiers de travail|archivos de trabajo)$/i;

/** These are usually the teacher's lists. */
const tablePattern = /\.(?:csv|tsv|xls[xm]?|ods|json|ya?ml)$/i;

/**
 * iCloud's placeholder for a file that hasn't been downloaded: `.1002.zip.icloud` for `1002.zip`.
 */
const placeholderPattern = /^\.(.+)\.icloud$/;

/** The contents of a submissions directory. */
export interface EntryListing {
  readonly entries: readonly SubmissionEntry[];
  /**
   * Tables, links and placeholders, which only count as submissions if they're named after a
   * student.
   */
  readonly uncertain: readonly SubmissionEntry[];
  /** The names of items that aren't submissions. */
  readonly skipped: readonly string[];
}

/**
 * Lists a submissions directory, sorted by name. Skips system files and `excludedPaths`, such as
 * the output directory and the roster. A name that isn't UTF-8 has several possible decodings, and
 * `chooseSpelling` picks one. Throws if the directory doesn't exist.
 */
export function readSubmissionsDir(
  dir: string,
  excludedPaths: readonly string[] = [],
  chooseSpelling: (entries: readonly SubmissionEntry[]) => SubmissionEntry = ([first]) => first!,
): EntryListing {
  const listing = {
    entries: [] as SubmissionEntry[],
    uncertain: [] as SubmissionEntry[],
    skipped: [] as string[],
  };
  for (const { name, path, decodings } of readDirectory(dir).sort((a, b) =>
    a.name < b.name ? -1 : 1,
  )) {
    const stat = lstatSync(encodePath(path));
    const isPlaceholder = placeholderPattern.test(name);
    if (
      excludedPaths.includes(path) ||
      (systemFiles.test(name) && !isPlaceholder) ||
      isOutputDir(path, stat)
    ) {
      if (!name.startsWith('.')) listing.skipped.push(name);
      continue;
    }
    const kind = getEntryKind(path, name, stat);
    const entries = decodings.map((decoding): SubmissionEntry => {
      const stem = getStem(decoding.name.replace(placeholderPattern, '$1'), kind);
      return { ...decoding, stem, path, kind, modifiedMs: stat.mtimeMs };
    });
    const entry = entries.length > 1 ? chooseSpelling(entries) : entries[0]!;
    const isUncertain =
      isPlaceholder || stat.isSymbolicLink() || (stat.isFile() && tablePattern.test(name));
    listing[isUncertain ? 'uncertain' : 'entries'].push(entry);
  }
  return listing;
}

/** Returns whether a path is the output directory of any `course class` run. */
export function isOutputDir(path: string, stat: Stats): boolean {
  const names = stat.isDirectory() ? listDirNames(path) : [];
  return (
    names.includes('class.db') ||
    ['database.json', 'submissions'].every((name) => names.includes(name))
  );
}

/**
 * Lists the names in a directory, or none if there is no such directory. A forbidden one has none
 * either, so that the teacher can ignore it. Otherwise, reading it as a submission reports it.
 */
export function listDirNames(folder: string): string[] {
  return tryRead('forbidden', () => readdirSync(encodePath(folder))) ?? [];
}

/** Returns whether a path is a folder that we may both list and enter. */
export function canOpenFolder(folder: string): boolean {
  return tryRead('forbidden', () => readdirSync(encodePath(`${folder}/.`))) !== null;
}

/** A folder that we may not open doesn't count as empty. */
export function isEmptyFolder(folder: string): boolean {
  return canOpenFolder(folder) && listDirNames(folder).length === 0;
}

/** Determines an entry's kind from its name and what's on disk. */
export function getEntryKind(
  path: string,
  name: string,
  stat: Stats = lstatSync(encodePath(path)),
): EntryKind {
  if (stat.isDirectory()) {
    const names = listDirNames(path);
    if (names.includes('.git')) return 'clone';
    return isGitDirectory(names) ? 'repository' : 'folder';
  }
  return stat.isFile() ? getFileKind(name) : 'unknown';
}

/** Returns whether a folder with these names in it holds a repository's data. */
export function isGitDirectory(names: readonly string[]): boolean {
  return ['HEAD', 'objects', 'refs'].every((part) => names.includes(part));
}

/** Determines a file's kind from its extension. */
export function getFileKind(name: string): EntryKind {
  return findExtension(name)?.[1] ?? 'unknown';
}

function findExtension(name: string): readonly [string, EntryKind] | undefined {
  return extensions.find(([extension]) => name.toLowerCase().endsWith(extension));
}

function getStem(name: string, kind: EntryKind): string {
  if (kind === 'repository') return name.replace(/\.git$/, '');
  if (kind === 'folder' || kind === 'clone') return name;
  return name.slice(
    0,
    name.length - (findExtension(name)?.[0] ?? tablePattern.exec(name)?.[0] ?? '').length,
  );
}
