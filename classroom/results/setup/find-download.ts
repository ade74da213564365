import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { createLearnerFinder } from '../../authors/matching/find-learner.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { tolerate } from '../../inputs/common/file-errors.ts';
import { checkSubmissionCount } from '../../uploads/unpacking/download-limits.ts';
import { countOwners } from '../../uploads/unpacking/downloads/label-entries.ts';
import {
  listDirNames,
  readSubmissionsDir,
  type SubmissionEntry,
} from '../../uploads/unpacking/entry.ts';
import { decodeName } from '../../uploads/unpacking/file-name.ts';
import { isArchive, readArchiveEntries } from '../../uploads/unpacking/readers/archive-entries.ts';

/**
 * The most class downloads we expect in one folder. Any more archives must be students'
 * submissions, so they aren't opened here.
 */
const maxDownloads = 5;

/**
 * Returns the path of a whole-class download if that's all the folder contains. Throws
 * ClassInputError if it contains several.
 */
export async function findDownload(
  dir: string,
  excludedPaths: readonly string[],
  roster: readonly RosterLearner[] | null,
): Promise<string | undefined> {
  checkSubmissionCount(dir, listDirNames(dir));
  const { entries } = readSubmissionsDir(dir, excludedPaths);
  if (entries.length > maxDownloads || !entries.every(({ name }) => isArchive(name))) return;
  const findLearner = createLearnerFinder(roster);
  const downloads: SubmissionEntry[] = [];
  for (const entry of entries) {
    if (findLearner(entry) || countOwners([entry.name]) > 0) return;
    if (roster?.some(({ group }) => group === entry.stem)) return;
    const spellings = await listShallowNames(entry.path);
    const names = spellings.map(([name]) => name!);
    const learners = spellings.flat().flatMap((name) => {
      const stem = name.replace(/(?:\.tar)?\.\w+$/, '');
      return findLearner({ ...entry, name, stem, kind: 'unknown' }) ?? [];
    });
    if (countOwners(names) < (entries.length === 1 ? 1 : 2) && new Set(learners).size < 2) return;
    downloads.push(entry);
  }
  if (downloads.length < 2) return downloads[0]?.path;
  throw new ClassInputError(
    `${dir} contains several downloads: ${downloads.map(({ name }) => name).join(', ')}.`,
    'Pass the path of the one to grade. To grade them all, unpack them into one folder, newest last.',
  );
}

/**
 * Returns the folder that holds the submissions in an unpacked download. Zipping a folder adds an
 * extra level with its name.
 */
export function findSubmissionsRoot(unpacked: string, archive: string): string {
  const isNamedAlike = ({ name }: SubmissionEntry) => basename(archive).startsWith(`${name}.`);
  const { entries, uncertain } = readSubmissionsDir(
    unpacked,
    [],
    (spellings) => spellings.find(isNamedAlike) ?? spellings[0]!,
  );
  const [only, ...others] = [...entries, ...uncertain];
  if (only?.kind !== 'folder' || others.length > 0) return unpacked;
  const isWrapper = isNamedAlike(only) || existsSync(join(only.path, 'assignment.json'));
  return isWrapper ? only.path : unpacked;
}

/** Lists the names in the top two levels of an archive, each with its possible spellings. */
async function listShallowNames(path: string): Promise<string[][]> {
  const names = new Set<string>();
  let bytes = 0;
  try {
    for await (const { name, size } of readArchiveEntries(path)) {
      const parts = name.toString('latin1').replace(/^\.\//, '').split('/');
      for (const part of parts.slice(0, 2)) {
        if (part) names.add(part);
      }
      bytes += size;
      if (names.size > 100 || bytes > 2 ** 28) break;
    }
  } catch (error) {
    // The intake step reports damaged and forbidden archives.
    if ((error as NodeJS.ErrnoException).syscall) tolerate('forbidden', error);
  }
  return [...names].map((part) => decodeName(Buffer.from(part, 'latin1')).map(({ name }) => name));
}
