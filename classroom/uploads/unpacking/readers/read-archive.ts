import { lstatSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { wallClockToEpochMs } from '../../../inputs/assignment/time-zone.ts';
import { classifyPath, isInIgnoredFolder } from '../classify-path.ts';
import type { EntryKind } from '../entry.ts';
import type { FileSink } from '../file-collector.ts';
import { encodePath } from '../file-name.ts';
import { intakeLimits } from '../intake-limits.ts';
import { IntakeProblem } from '../intake-problem.ts';
import { chooseTime, type SourcedTime, toArchiveTime } from '../sourced-time.ts';
import { type ArchiveEntry, readLatestEntries } from './archive-entries.ts';
import { ArchivedRepositories, isGitFile } from './archived-repositories.ts';
import { detectArchiveFormat, toDamagedArchiveError } from './detect-archive-format.ts';
import { readGit } from './read-git.ts';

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
  if (size === 0) throw new IntakeProblem("it's empty, possibly from an interrupted upload");
  if (size > intakeLimits.archiveBytes)
    throw new IntakeProblem(`it's ${size} bytes, over the limit of ${intakeLimits.archiveBytes}`);
  const kind = detectArchiveFormat(path, kindByName);
  if (kind === 'bundle') return readGit(path, kind, files);
  const repositories = new ArchivedRepositories(files);
  try {
    const newest = await collectEntries(path, kind, repositories, timeZone);
    const committed = await repositories.read();
    // A packed file can't be newer than its archive, even if a wrong clock says so.
    return newest ? { ...newest, ms: Math.min(newest.ms, mtimeMs) } : committed;
  } finally {
    repositories.close();
  }
}

/**
 * Collects the regular files in a zip or tar archive, and returns the time of the newest. Throws
 * IntakeProblem if the archive is invalid, truncated or a decompression bomb.
 */
async function collectEntries(
  path: string,
  kind: EntryKind,
  repositories: ArchivedRepositories,
  timeZone: string | null,
): Promise<SourcedTime | null> {
  const { unpackedBytes } = intakeLimits;
  const times: (SourcedTime | null)[] = [];
  let bytes = 0;
  try {
    for await (const entry of readLatestEntries(path, kind, unpackedBytes)) {
      const storedPath = offerEntry(entry, repositories.sink);
      if (storedPath === null) continue;
      bytes += entry.size;
      if (bytes > unpackedBytes)
        throw new IntakeProblem(`it's more than ${unpackedBytes} bytes unpacked`);
      const time = toArchiveTime(getModifiedMs(entry, timeZone));
      if (isGitFile(storedPath)) await repositories.unpack(storedPath, await entry.read());
      else if (repositories.sink.add(storedPath, await buffer(await entry.read()), time))
        times.push(time);
    }
    return chooseTime(times);
  } catch (error) {
    throw toDamagedArchiveError(error);
  }
}

function offerEntry(entry: ArchiveEntry, files: FileSink): string | null {
  const name = entry.getDecodedName();
  if (!isInIgnoredFolder(name)) rejectZipBomb(entry);
  if (entry.kind === 'folder') return null;
  if (!entry.problem) return files.offer(name, entry.size);
  files.skip(name, entry.problem);
  return null;
}

function rejectZipBomb({ size, packedSize = size }: ArchiveEntry): void {
  if (size > intakeLimits.fileBytes && size > packedSize * intakeLimits.ratio)
    throw new IntakeProblem(
      `a file of ${size} bytes is compressed to ${packedSize}, which exceeds the compression limit`,
    );
}

function getModifiedMs({ modifiedAt, isZoneless }: ArchiveEntry, timeZone: string | null): number {
  const ms = modifiedAt.getTime();
  return isZoneless && timeZone !== null ? wallClockToEpochMs(ms, timeZone) : ms;
}

function describeUnsupportedEntry(path: string): string {
  const classification = classifyPath(basename(path));
  if (lstatSync(encodePath(path)).isSymbolicLink()) return "it's only a link to another location";
  if ('reject' in classification) return classification.reject;
  return "it isn't a folder, a TypeScript file, a zip or tar.gz archive, a git bundle or a repository. Ask for the .ts files";
}
