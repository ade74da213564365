import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import { checkSubmissionCount } from '../intake/download-limits.ts';
import { countOwners } from '../intake/downloads/label-entries.ts';
import { type ClassEntry, listNames, readClassFolder } from '../intake/entry.ts';
import { decodeName } from '../intake/file-name.ts';
import { createLearnerFinder } from '../matching/find-learner.ts';
import { isArchive, readEntries } from './archive-entries.ts';

/** So many downloads can lie side by side. More archives are those of learners, and are not opened here. */
const mostDownloads = 5;

/** The archive of a whole class, where a folder holds nothing else. Throws ClassInputError where it holds several. */
export async function findDownload(
  dir: string,
  known: readonly string[],
  roster: readonly RosterLearner[] | null,
): Promise<string | undefined> {
  checkSubmissionCount(dir, listNames(dir));
  const { entries } = readClassFolder(dir, known);
  if (entries.length > mostDownloads || !entries.every(({ name }) => isArchive(name))) return;
  const findLearner = createLearnerFinder(roster);
  const found: ClassEntry[] = [];
  for (const entry of entries) {
    if (findLearner(entry) || countOwners([entry.name]) > 0) return;
    if (roster?.some(({ group }) => group === entry.stem)) return;
    const names = await listUpperNames(entry.path);
    const learners = names.flatMap((name) => {
      const stem = name.replace(/(?:\.tar)?\.\w+$/, '');
      return findLearner({ ...entry, name, stem, kind: 'unknown' }) ?? [];
    });
    if (countOwners(names) < (entries.length === 1 ? 1 : 2) && new Set(learners).size < 2) return;
    found.push(entry);
  }
  if (found.length < 2) return found[0]?.path;
  throw new ClassInputError(
    `${dir} contains several downloads: ${found.map(({ name }) => name).join(', ')}.`,
    'Pass the path of the one to grade. To grade them all, unpack them into one folder, newest last.',
  );
}

/** Where the entries are in an unpacked download: somebody who packs a folder packs its name too. */
export function findTop(unpacked: string, archive: string): string {
  const { entries, doubtful } = readClassFolder(unpacked);
  const [only, ...more] = [...entries, ...doubtful];
  if (only?.kind !== 'folder' || more.length > 0) return unpacked;
  const isTop =
    basename(archive).startsWith(`${only.name}.`) || existsSync(join(only.path, 'assignment.json'));
  return isTop ? only.path : unpacked;
}

/** The names in the two upper levels of an archive. */
async function listUpperNames(path: string): Promise<string[]> {
  const names = new Set<string>();
  let bytes = 0;
  try {
    for await (const { name, size } of readEntries(path)) {
      const parts = decodeName(name)[0]!.name.replace(/^\.\//, '').split('/');
      for (const part of parts.slice(0, 2)) if (part) names.add(part);
      bytes += size;
      if (names.size > 100 || bytes > 2 ** 28) break;
    }
  } catch {
    // The intake tells why it cannot be read.
  }
  return [...names];
}
