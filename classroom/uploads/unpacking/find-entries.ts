import { basename } from 'node:path';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { tolerate } from '../../inputs/common/file-errors.ts';
import { checkSubmissionCount, downloadLimits } from './download-limits.ts';
import { labelIlias } from './downloads/ilias.ts';
import { countOwners } from './downloads/label-entries.ts';
import {
  canOpenFolder,
  draftsFolderPattern,
  type EntryListing,
  isEmptyFolder,
  listDirNames,
  readSubmissionsDir,
  type SubmissionEntry,
} from './entry.ts';
import { classifyFolder, isSortingFolder } from './folder-names.ts';
import { intakeLimits } from './intake-limits.ts';
import { readArchiveEntries } from './readers/archive-entries.ts';
import { handInFileName } from './signature.ts';

/** A directory that directly contains students' entries. */
export interface EntryDirectory extends EntryListing {
  readonly dir: string;
}

/**
 * Returns the id of the student an entry is named after, or undefined if no one on the roster
 * matches. `siblings` are all the entries in its directory.
 */
export type FindLearner = (
  entry: SubmissionEntry,
  siblings?: readonly SubmissionEntry[],
) => string | undefined;

/** What the roster, the assignment and the course reveal about the names in a download. */
export interface NameClues {
  readonly hasRoster: boolean;
  readonly findLearner: FindLearner;
  /** Also finds a member of the team that an entry is named after. */
  readonly findOwner: FindLearner;
  /** Returns whether the teacher has assigned or ignored an entry. */
  readonly isAnswered?: (entry: SubmissionEntry) => boolean;
  /** Returns whether an earlier run knew an entry by this name. */
  readonly isKnown?: (entry: SubmissionEntry) => boolean;
  /** Returns whether an entry's name has a non-ASCII word from the roster or the title. */
  readonly hasKnownWord: (entry: SubmissionEntry) => boolean;
  /**
   * Returns whether a name only describes what was submitted, such as "Week 1" or "Submissions".
   */
  readonly isGeneric: (name: string) => boolean;
  /** Returns whether an entry is an exercise file or a chapter folder. */
  readonly isWorkspacePart: (entry: SubmissionEntry) => boolean;
}

interface SearchContext extends NameClues {
  readonly excludedPaths: readonly string[];
}

/** Deep enough for download, course, assignment, "Submissions", tutorial and team. */
const maxDepth = 6;

/**
 * Finds the directories that contain students' entries (one file or folder per submission): `dir`
 * itself, and its subdirectories for an assignment, a tutorial or a team. The hard part is telling
 * a folder that groups submissions from one that is a submission, which is judged from its name and
 * from how many students the names inside it match. Throws ClassInputError if the download is still
 * zipped, or if two directories have work from the same student.
 */
export async function findEntries(
  dir: string,
  excludedPaths: readonly string[],
  clues: NameClues,
): Promise<EntryDirectory[]> {
  const context = { ...clues, excludedPaths };
  const root = readEntryDirectory(dir, context);
  const [only, ...others] = root.entries;
  if (only?.kind === 'zip' && others.length === 0 && countOwners(await listZip(only.path)) > 0)
    throw new ClassInputError(
      `${only.path} contains a whole class's submissions.`,
      'Unpack it and pass the path of the new folder.',
    );
  const directories = expand(root, context, 1, true);
  rejectDuplicateLearners(directories, context);
  return directories.flatMap((directory) => openSortingFolders(directory, context));
}

/** Opens the remaining folders that are named like "Late", however few entries they contain. */
function openSortingFolders(directory: EntryDirectory, context: SearchContext): EntryDirectory[] {
  const { findOwner, isAnswered, isWorkspacePart } = context;
  const isWork = (entry: SubmissionEntry) =>
    isWorkspacePart(entry) || ['src', handInFileName].includes(entry.name);
  const isDistinctive = (stem: string) =>
    !context.isGeneric(stem) || /\d{4}/.test(stem) || classifyFolder(stem) || isSortingFolder(stem);
  const namesOwner = (entry: SubmissionEntry) =>
    findOwner(entry) || (entry.kind !== 'unknown' && isDistinctive(entry.stem));
  const folders = directory.entries
    .filter((one) => one.kind === 'folder' && isSortingFolder(one.name))
    .filter((one) => !findOwner(one) && !isAnswered?.(one))
    .map(({ path }) => readEntryDirectory(path, context))
    .filter(
      ({ entries }) => entries.length === 0 || (entries.some(namesOwner) && !entries.some(isWork)),
    );
  // The same name means a second attempt in "Late", but it may be someone else in "Tutorial B".
  const all = [directory, ...folders].flatMap(({ entries }) => entries);
  const isUnique = (entry: SubmissionEntry) =>
    isSortingFolder(entry.stem) ||
    !all.some(
      (one) => one !== entry && one.stem === entry.stem && findOwner(one) === findOwner(entry),
    );
  const opened = folders.filter(
    (one) => !classifyFolder(basename(one.dir)) || one.entries.every(isUnique),
  );
  const entries = directory.entries.filter(({ path }) => !opened.some(({ dir }) => dir === path));
  return [{ ...directory, entries }, ...opened.flatMap((one) => openSortingFolders(one, context))];
}

/** Lists the top-level names in a zip archive. Returns an empty array if it's damaged. */
async function listZip(path: string): Promise<string[]> {
  const names = new Set<string>();
  try {
    for await (const entry of readArchiveEntries(path, 'zip')) {
      names.add(entry.getDecodedName().split('/')[0]!);
      if (names.size > intakeLimits.files) break;
    }
  } catch (error) {
    // Damage or a missing permission is reported later, when the archive is read as a submission.
    if ((error as NodeJS.ErrnoException).syscall) tolerate('forbidden', error);
  }
  return [...names];
}

/**
 * Recursively opens the subfolders that group submissions. Returns `directory` without those
 * subfolders, followed by the directories found in them. A subfolder is opened if
 * `containsSubmissions` is certain about it, if it's a team's folder, or if it holds one student
 * and its siblings suggest grouping.
 */
function expand(
  directory: EntryDirectory,
  context: SearchContext,
  depth: number,
  isRoot: boolean,
): EntryDirectory[] {
  const { findLearner, isGeneric } = context;
  const isOwned = (entry: SubmissionEntry) =>
    findLearner(entry, directory.entries) !== undefined || countOwners([entry.name]) > 0;
  const hasOwners = directory.entries.some(isOwned);
  const entries = directory.entries.filter(
    ({ name }) => hasOwners || !draftsFolderPattern.test(name),
  );
  const wrapsDownload = isRoot && entries.filter(({ kind }) => kind !== 'unknown').length === 1;
  // Next to a student's entry, only open folders with a group or generic name. Any other is
  // probably an unknown student's submission, and the names inside it can't be trusted.
  const mayOpen = (entry: SubmissionEntry) =>
    entry.kind === 'folder' &&
    depth <= maxDepth &&
    (!hasOwners || ((classifyFolder(entry.name) || isGeneric(entry.name)) && !isOwned(entry))) &&
    !context.isWorkspacePart(entry) &&
    canOpenFolder(entry.path) &&
    (wrapsDownload || listDirNames(entry.path).length <= downloadLimits.submissions);
  const directLearners = new Set(listLearners([directory], context));
  const folders = entries.filter(mayOpen).flatMap((entry) => {
    const directories = expand(
      readEntryDirectory(entry.path, context),
      context,
      depth + 1,
      wrapsDownload,
    );
    const learners = listLearners(directories, context);
    if (learners.some((id) => directLearners.has(id))) return [];
    return [
      {
        entry,
        directories,
        learners,
        isCertain: containsSubmissions(entry, directories, context, wrapsDownload),
      },
    ];
  });
  const groupedLearners = new Set(
    folders.flatMap(({ isCertain, learners }) => (isCertain ? learners : [])),
  );
  const singleStudentFolders = folders.filter(
    ({ isCertain, directories, learners }) =>
      !isCertain &&
      learners.length === 1 &&
      !groupedLearners.has(learners[0]!) &&
      directories.every((folder) => folder.entries.every((entry) => findLearner(entry))),
  );
  // A folder with just one student in it may be an unknown person's submission, unless its siblings
  // show that folders are used for grouping.
  const singleLearners = new Set(singleStudentFolders.flatMap(({ learners }) => learners));
  const opensSingleStudentFolders =
    groupedLearners.size > 0 || singleLearners.size > entries.length / 2;
  const teams = context.hasRoster
    ? []
    : findTeams(
        folders.map(({ directories }) => directories[0]!),
        context,
      );
  const opened = folders.filter(
    (folder) =>
      folder.isCertain ||
      teams.includes(folder.directories[0]!) ||
      (opensSingleStudentFolders && singleStudentFolders.includes(folder)),
  );
  const openedEntries = new Set(opened.map(({ entry }) => entry));
  const rest = entries.filter((entry) => !openedEntries.has(entry));
  return [{ ...directory, entries: rest }, ...opened.flatMap(({ directories }) => directories)];
}

/**
 * Returns whether a folder contains submissions, rather than being one. `learners` counts roster
 * matches, and `owners` counts names in a learning platform's format, as does `iliasOwners` for
 * ILIAS.
 */
function containsSubmissions(
  { name }: SubmissionEntry,
  directories: readonly EntryDirectory[],
  context: SearchContext,
  wrapsDownload: boolean,
): boolean {
  const [{ entries, skipped }, ...subdirectories] = directories as [
    EntryDirectory,
    ...EntryDirectory[],
  ];
  const learners = new Set(listLearners(directories, context)).size;
  const owners = countOwners([...entries.map((entry) => entry.name), ...skipped]);
  const iliasOwners = labelIlias(entries).filter(Boolean).length;
  if (learners > 1 || owners > 1) return true;
  if (classifyFolder(name) && learners + owners + iliasOwners > 0) return true;
  if (subdirectories.length > 0 && (wrapsDownload || (entries.length === 0 && learners === 0)))
    return true;
  if (!wrapsDownload) return false;
  const clones = entries.filter(({ kind }) => kind === 'clone' || kind === 'repository');
  const groups = entries.filter((entry) => classifyFolder(entry.name));
  const named = entries.flatMap((entry) => context.findOwner(entry, entries) ?? []);
  if (new Set(named).size > 1 && !entries.some(context.isWorkspacePart)) return true;
  if (owners > 0 || Math.max(iliasOwners, clones.length, groups.length) > 1) return true;
  return context.isGeneric(name) && entries.length > 1 && !entries.some(context.isWorkspacePart);
}

/**
 * Detects team folders without a roster: no member name appears in two teams, and a partner's
 * folder is empty.
 */
function findTeams(siblings: readonly EntryDirectory[], context: SearchContext): EntryDirectory[] {
  const listMembers = ({ entries }: EntryDirectory) =>
    entries.filter(
      (entry) =>
        entry.kind === 'folder' &&
        !context.isWorkspacePart(entry) &&
        !context.isGeneric(entry.name),
    );
  const teams = siblings.filter(
    (sibling) => classifyFolder(basename(sibling.dir)) && listMembers(sibling).length > 0,
  );
  const names = teams.flatMap(listMembers).map(({ name }) => name);
  const hasPartner = teams
    .map(listMembers)
    .some((members) => members.length > 1 && members.some(({ path }) => isEmptyFolder(path)));
  return hasPartner && new Set(names).size === names.length ? teams : [];
}

function listLearners(
  directories: readonly EntryDirectory[],
  { findLearner }: NameClues,
): string[] {
  const ids = directories.flatMap(({ entries }) =>
    entries.flatMap((entry) => findLearner(entry, entries) ?? []),
  );
  return [...new Set(ids)];
}

function readEntryDirectory(dir: string, context: SearchContext): EntryDirectory {
  checkSubmissionCount(dir, listDirNames(dir));
  return {
    ...readSubmissionsDir(dir, context.excludedPaths, (entries) =>
      chooseSpelling(entries, context),
    ),
    dir,
  };
}

/** Picks one of the decodings of a name that isn't UTF-8. An id matches in all of them. */
function chooseSpelling(
  spellings: readonly SubmissionEntry[],
  { findLearner, isKnown = () => false, hasKnownWord }: NameClues,
): SubmissionEntry {
  const matched = spellings.filter((entry) => findLearner(entry) !== undefined);
  const candidates = matched.length > 0 ? matched : spellings;
  return (
    candidates.find(isKnown) ?? [...matched, ...spellings].find(hasKnownWord) ?? candidates[0]!
  );
}

/**
 * Throws ClassInputError if a student has work in two directories, because one of them may be
 * drafts or an older download.
 */
function rejectDuplicateLearners(directories: readonly EntryDirectory[], clues: NameClues): void {
  const seen = new Map<string, string>();
  for (const directory of directories) {
    for (const learner of listLearners([directory], clues)) {
      const other = seen.get(learner);
      if (other !== undefined)
        throw new ClassInputError(
          `Both ${other} and ${directory.dir} contain work from ${learner}.`,
          'Run the command on the folder that should count.',
        );
      seen.set(learner, directory.dir);
    }
  }
}
