import { lstatSync, readdirSync, type Stats } from 'node:fs';
import { join } from 'node:path';
import { encodePath, type NameReading, readDirectory } from './file-name.ts';

/** How work lies in the class's folder. `clone` is a working copy of a repository, `packed` an archive that is not opened here. */
export type EntryKind =
  | 'folder'
  | 'clone'
  | 'repository'
  | 'zip'
  | 'tar.gz'
  | 'tar'
  | 'bundle'
  | 'typescript'
  | 'packed'
  | 'unknown';

/** One entry of the class's folder. */
export interface ClassEntry extends NameReading {
  /** The name without the ending that tells its kind. */
  readonly stem: string;
  /** For `encodePath`. */
  readonly path: string;
  readonly kind: EntryKind;
  /** When it was last modified, ms. */
  readonly modifiedMs: number;
}

const endings: readonly (readonly [string, EntryKind])[] = [
  ['.tar.gz', 'tar.gz'],
  ['.tgz', 'tar.gz'],
  ['.tar', 'tar'],
  ['.zip', 'zip'],
  ['.bundle', 'bundle'],
  ['.ts', 'typescript'],
  ['.ts.txt', 'typescript'],
  ...['.7z', '.rar', '.tar.xz', '.txz', '.tar.bz2', '.tbz2', '.tar.zst', '.gz', '.xz', '.bz2'].map(
    (ending) => [ending, 'packed'] as const,
  ),
];

/** What systems, platforms (Brightspace's list of its download) and this course's own commands leave in folders. */
export const systemFiles =
  /^(?:\..*|~\$.*|Thumbs\.db|desktop\.ini|__MACOSX|node_modules|Icon\r|index\.html|assignment\.json|submission_metadata\.yml)$/i;

/** Microsoft Teams keeps these beside "Submitted files". */
export const drafts = /^(?:working files|arbeitsdateien|fichiers de travail|archivos de trabajo)$/i;

/** Mostly lists of a teacher. */
const tables = /\.(?:csv|tsv|xls[xm]?|ods|json|ya?ml)$/i;

/** What iCloud leaves of `1002.zip` while the file is not on the computer: `.1002.zip.icloud`. */
const placeholder = /^\.(.+)\.icloud$/;

/** What lies in a class's folder. */
export interface ClassFolder {
  readonly entries: readonly ClassEntry[];
  /** Tables, links and placeholders: they are a learner's only where they have a learner's name. */
  readonly doubtful: readonly ClassEntry[];
  /** What is nobody's work. */
  readonly passedOver: readonly string[];
}

/**
 * Reads a class's folder by name. Files of the system and the paths in `known` (the output folder, the roster) are no learners'
 * work. A name that is not UTF-8 is read in the way that `isLearners` accepts, else in the likeliest. Throws when there is no such
 * folder.
 */
export function readClassFolder(
  dir: string,
  known: readonly string[] = [],
  isLearners: (entry: ClassEntry) => boolean = () => false,
): ClassFolder {
  const folder = {
    entries: [] as ClassEntry[],
    doubtful: [] as ClassEntry[],
    passedOver: [] as string[],
  };
  for (const { name, path, readings } of readDirectory(dir).sort((a, b) =>
    a.name < b.name ? -1 : 1,
  )) {
    const stat = lstatSync(encodePath(path));
    const isPlaceholder = placeholder.test(name);
    if (
      known.includes(path) ||
      (systemFiles.test(name) && !isPlaceholder) ||
      isOutput(path, stat)
    ) {
      if (!name.startsWith('.')) folder.passedOver.push(name);
      continue;
    }
    const kind = kindOf(path, name, stat);
    const entries = readings.map((reading): ClassEntry => {
      const stem = stemOf(reading.name.replace(placeholder, '$1'), kind);
      return { ...reading, stem, path, kind, modifiedMs: stat.mtimeMs };
    });
    const entry = (entries.length > 1 && entries.find(isLearners)) || entries[0]!;
    const isDoubtful =
      isPlaceholder || stat.isSymbolicLink() || (stat.isFile() && tables.test(name));
    folder[isDoubtful ? 'doubtful' : 'entries'].push(entry);
  }
  return folder;
}

/** An output folder of `course class`, also one of another run. */
export function isOutput(path: string, stat: Stats): boolean {
  const names = stat.isDirectory() ? listNames(path) : [];
  return (
    names.includes('class.db') ||
    ['database.json', 'submissions'].every((name) => names.includes(name))
  );
}

/** Nothing where the folder cannot be read: whoever takes it in says so. */
export function listNames(folder: string): string[] {
  try {
    return readdirSync(encodePath(folder));
  } catch {
    return [];
  }
}

/** What an entry is, by its name and what lies there. */
export function kindOf(
  path: string,
  name: string,
  stat: Stats = lstatSync(encodePath(path)),
): EntryKind {
  if (stat.isDirectory()) {
    const names = new Set(listNames(path));
    if (['HEAD', 'objects', 'refs'].every((part) => names.has(part))) return 'repository';
    return names.has('.git') && lstatSync(encodePath(join(path, '.git'))).isDirectory()
      ? 'clone'
      : 'folder';
  }
  return stat.isFile() ? kindOfFile(name) : 'unknown';
}

/** What a file is, by its name. */
export function kindOfFile(name: string): EntryKind {
  return endingOf(name)?.[1] ?? 'unknown';
}

function endingOf(name: string): readonly [string, EntryKind] | undefined {
  return endings.find(([ending]) => name.toLowerCase().endsWith(ending));
}

function stemOf(name: string, kind: EntryKind): string {
  if (kind === 'repository') return name.replace(/\.git$/, '');
  if (kind === 'folder' || kind === 'clone') return name;
  return name.slice(0, name.length - (endingOf(name)?.[0] ?? tables.exec(name)?.[0] ?? '').length);
}
