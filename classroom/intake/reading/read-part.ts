import { accessSync, constants, lstatSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { AttemptPart } from '../attempt.ts';
import { classifyPath } from '../classify-path.ts';
import { type EntryKind, getEntryKind } from '../entry.ts';
import type { FileSink } from '../file-collector.ts';
import { encodePath } from '../file-name.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeProblem } from '../intake-problem.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { ArchivedRepositories } from './archived-repositories.ts';
import { findPacking } from './find-packing.ts';
import { readClone } from './read-clone.ts';
import { listFolder, readFolder, readOne } from './read-folder.ts';
import { readGit } from './read-git.ts';
import { readTar } from './read-tar.ts';
import { readTimestamp } from './read-timestamp.ts';
import { readZip } from './read-zip.ts';
import { noteNestedCommits, recordFiles } from './working-copy.ts';

/** Collects the files of one entry. Gives the time of submission where the source tells one. Throws IntakeProblem. */
export function readPart(
  { entry, file }: AttemptPart,
  files: FileSink,
  timeZone: string | null,
): Promise<SourcedTime | null> | SourcedTime | null {
  const { path, kind, name } = entry;
  if (kind === 'folder') return readLearnersFolder(path, files);
  if (kind === 'clone') return readClone(path, files);
  if (kind === 'repository') return readGit(path, kind, files);
  if (kind === 'typescript') return readOne(path, file || name, files);
  return readArchive(path, kind, files, timeZone);
}

/**
 * Collects the files of an archive, whichever kind its name says. Gives the time of its newest file, which zip archives often tell without a zone: it is read
 * in `timeZone`, or in this computer's own. Throws IntakeProblem.
 */
export async function readArchive(
  path: string,
  named: EntryKind,
  files: FileSink,
  timeZone: string | null,
): Promise<SourcedTime | null> {
  if (named === 'unknown') throw new IntakeProblem(whyUnknown(path));
  const { size, mtimeMs } = statSync(encodePath(path));
  requireReadable(path);
  if (size === 0) throw new IntakeProblem("it's empty, possibly from an interrupted upload");
  if (size > intakeLimits.archiveBytes)
    throw new IntakeProblem(`it's ${size} bytes, over the limit of ${intakeLimits.archiveBytes}`);
  const kind = findPacking(path, named);
  if (kind === 'bundle') return readGit(path, kind, files);
  const repositories = new ArchivedRepositories(files);
  try {
    const newestMs = await readPacked(path, kind, repositories.sink, timeZone);
    const committed = await repositories.read();
    // What was packed is never newer than its archive, whatever a clock said.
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
    throw new IntakeProblem(
      `the operating system returned an error (${(error as NodeJS.ErrnoException).code})`,
    );
  }
}

function whyUnknown(path: string): string {
  const verdict = classifyPath(basename(path));
  if (lstatSync(encodePath(path)).isSymbolicLink()) return "it's only a link to another location";
  if ('refuse' in verdict) return verdict.refuse;
  return "it isn't a folder, a TypeScript file, a zip or tar.gz archive, a git bundle or a repository. Ask for the .ts files";
}

/** A repository can lie alone in the learner's folder. */
async function readLearnersFolder(path: string, files: FileSink): Promise<SourcedTime | null> {
  const [only, ...more] = listFolder(path).filter(({ name }) => !name.startsWith('.'));
  const kind = only && more.length === 0 ? getEntryKind(only.path, only.name) : 'folder';
  if (kind === 'clone') return readClone(only!.path, files);
  if (kind === 'repository') return readGit(only!.path, kind, files);
  const [sink, kept] = recordFiles(files);
  const clones: string[] = [];
  const newest = readFolder(path, {
    ...sink,
    offer(name, bytes) {
      if (name.endsWith('/.git/.')) clones.push(name.slice(0, -'.git/.'.length));
      return sink.offer(name, bytes);
    },
  });
  for (const prefix of clones.slice(0, intakeLimits.archives))
    await noteNestedCommits(join(path, prefix, '.git'), prefix, kept, files);
  return readTimestamp(path) ?? newest;
}
