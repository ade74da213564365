import { join } from 'node:path';
import type { AttemptPart } from '../attempt.ts';
import { getEntryKind } from '../entry.ts';
import type { FileSink } from '../file-collector.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { readArchive } from './read-archive.ts';
import { readClone } from './read-clone.ts';
import { listFolder, readFolder, readSingleFile } from './read-folder.ts';
import { readGit } from './read-git.ts';
import { readTimestamp } from './read-timestamp.ts';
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
