import { accessSync, constants, lstatSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { AttemptPart } from '../attempt.ts';
import { classifyPath } from '../classify-path.ts';
import { type EntryKind, getEntryKind } from '../entry.ts';
import type { FileSink } from '../file-collector.ts';
import { encodePath } from '../file-name.ts';
import { intakeLimits } from '../intake-limits.ts';
import { describeSystemError, IntakeProblem } from '../intake-problem.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { ArchivedRepositories } from './archived-repositories.ts';
import { detectArchiveFormat } from './detect-archive-format.ts';
import { readClone } from './read-clone.ts';
import { listFolder, readFolder, readSingleFile } from './read-folder.ts';
import { readGit } from './read-git.ts';
import { readTar } from './read-tar.ts';
import { readTimestamp } from './read-timestamp.ts';
import { readZip } from './read-zip.ts';
import { WorkingCopies } from './working-copies.ts';

/**
 * Reads one file or folder of a student's submission into `files`, choosing the reader by its kind:
 * a folder, a git clone or bare repository, a single TypeScript file, or an archive. Returns the
 * submission time, if the source has one. Throws IntakeProblem if it can't be read.
 */
export function readPart(
  { entry, file }: AttemptPart,
  files: FileSink,
  timeZone: string | null,
): Promise<SourcedTime | null> | SourcedTime | null {
  const { path, kind, name } = entry;
  if (kind === 'folder') return readLearnerFolder(path, files);
  if (kind === 'clone') return readClone(path, files);
  if (kind === 'repository') return readGit(path, kind, files);
  if (kind === 'typescript') return readSingleFile(path, file || name, files);
  return readArchive(path, kind, files, timeZone);
}

/**
 * Collects the files in an archive, whatever its extension says. Returns the time of its newest
 * file. Zip times often have no zone, and are then read in `timeZone`, or else in UTC.
 * Throws IntakeProblem.
 */
export async function readArchive(
  path: string,
  kindByName: EntryKind,
  files: FileSink,
  timeZone: string | null,
): Promise<SourcedTime | null> {
  if (kindByName === 'unknown') throw new IntakeProblem(describeUnsupportedEntry(path));
  const { size, mtimeMs } = statSync(encodePath(path));
  requireReadable(path);
  if (size === 0) throw new IntakeProblem("it's empty, possibly from an interrupted upload");
  if (size > intakeLimits.archiveBytes)
    throw new IntakeProblem(`it's ${size} bytes, over the limit of ${intakeLimits.archiveBytes}`);
  const kind = detectArchiveFormat(path, kindByName);
  if (kind === 'bundle') return readGit(path, kind, files);
  const repositories = new ArchivedRepositories(files);
  try {
    const newestMs = await readPacked(path, kind, repositories.sink, timeZone);
    const committed = await repositories.read();
    // A packed file can't be newer than its archive, even if a wrong clock says so.
    return newestMs === null ? committed : { ms: Math.min(newestMs, mtimeMs), source: 'archive' };
  } finally {
    repositories.close();
  }
}

function readPacked(
  path: string,
  kind: EntryKind,
  files: FileSink,
  timeZone: string | null,
): Promise<number | null> {
  if (kind === 'zip') return readZip(path, files, timeZone);
  return readTar(path, kind === 'tar.gz', files);
}

function requireReadable(path: string): void {
  try {
    accessSync(encodePath(path), constants.R_OK);
  } catch (error) {
    throw new IntakeProblem(describeSystemError(error));
  }
}

function describeUnsupportedEntry(path: string): string {
  const classification = classifyPath(basename(path));
  if (lstatSync(encodePath(path)).isSymbolicLink()) return "it's only a link to another location";
  if ('reject' in classification) return classification.reject;
  return "it isn't a folder, a TypeScript file, a zip or tar.gz archive, a git bundle or a repository. Ask for the .ts files";
}

/**
 * Reads a student's folder. If it contains nothing but a git repository, that is read instead.
 * Otherwise, this also records commit times from any nested clones.
 */
async function readLearnerFolder(path: string, files: FileSink): Promise<SourcedTime | null> {
  const [only, ...others] = listFolder(path).filter(({ name }) => !name.startsWith('.'));
  const kind = only && others.length === 0 ? getEntryKind(only.path, only.name) : 'folder';
  if (kind === 'clone') return readClone(only!.path, files);
  if (kind === 'repository') return readGit(only!.path, kind, files);
  const copies = new WorkingCopies(files);
  const newest = readFolder(path, copies.sink);
  await copies.date((name) => join(path, name));
  return readTimestamp(path) ?? newest;
}
