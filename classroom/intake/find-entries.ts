import { basename } from 'node:path';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { checkSubmissionCount, downloadLimits } from './download-limits.ts';
import { labelIlias } from './downloads/ilias.ts';
import { countOwners } from './downloads/label-entries.ts';
import {
  draftsFolderPattern,
  type EntryListing,
  listDirNames,
  readSubmissionsDir,
  type SubmissionEntry,
} from './entry.ts';
import { classifyFolder } from './folder-names.ts';
import { listZip } from './reading/read-zip.ts';

/** A folder in which learners' entries lie side by side. */
export interface EntryPlace extends EntryListing {
  readonly dir: string;
}

/** The id of the learner whose name an entry has; undefined where the roster knows nobody of it. `beside` are all entries of its folder. */
export type FindLearner = (
  entry: SubmissionEntry,
  beside?: readonly SubmissionEntry[],
) => string | undefined;

/** What the roster, the assignment and the course know about the names in a download. */
export interface NameClues {
  readonly hasRoster: boolean;
  readonly findLearner: FindLearner;
  /** Whether a name only says what was submitted, such as "Week 1" or "Submissions". */
  readonly isGeneric: (name: string) => boolean;
  /** Whether an entry is an exercise's file or a chapter's folder. */
  readonly isWorkspacePart: (entry: SubmissionEntry) => boolean;
}

interface Search extends NameClues {
  readonly known: readonly string[];
}

/** Enough for download, course, assignment, "Submissions", tutorial and team. */
const maxDepth = 6;

/**
 * Finds the folders that hold the learners' entries: `dir`, and the folders below it for an assignment, a tutorial or a team.
 * Throws ClassInputError if a download is still packed, or if two folders hold work of the same learner.
 */
export async function findEntries(
  dir: string,
  known: readonly string[],
  clues: NameClues,
): Promise<EntryPlace[]> {
  const search = { ...clues, known };
  const top = readPlace(dir, search);
  const [only, ...more] = top.entries;
  if (only?.kind === 'zip' && more.length === 0 && countOwners(await listZip(only.path)) > 0)
    throw new ClassInputError(
      `${only.path} contains a whole class's submissions.`,
      'Unpack it and pass the path of the new folder.',
    );
  const places = expand(top, search, 1, true);
  refuseTwice(places, clues.findLearner);
  return places;
}

/** Returns `place` without the folders that hold other learners' entries, followed by the places in those folders. */
function expand(place: EntryPlace, search: Search, depth: number, isRoot: boolean): EntryPlace[] {
  const { findLearner, isGeneric } = search;
  const isOwned = (entry: SubmissionEntry) =>
    findLearner(entry, place.entries) !== undefined || countOwners([entry.name]) > 0;
  const hasOwners = place.entries.some(isOwned);
  const entries = place.entries.filter(({ name }) => hasOwners || !draftsFolderPattern.test(name));
  const isOnly = isRoot && entries.filter(({ kind }) => kind !== 'unknown').length === 1;
  // Beside a learner's entry, an unknown name is probably another learner, who chose the names inside.
  const mayOpen = (entry: SubmissionEntry) =>
    entry.kind === 'folder' &&
    depth <= maxDepth &&
    (!hasOwners || ((classifyFolder(entry.name) || isGeneric(entry.name)) && !isOwned(entry))) &&
    !search.isWorkspacePart(entry) &&
    (isOnly || listDirNames(entry.path).length <= downloadLimits.submissions);
  const direct = new Set(listLearners([place], search));
  const folders = entries.filter(mayOpen).flatMap((entry) => {
    const places = expand(readPlace(entry.path, search), search, depth + 1, isOnly);
    const learners = listLearners(places, search);
    if (learners.some((id) => direct.has(id))) return [];
    return [{ entry, places, learners, isSure: holdsSubmissions(entry, places, search, isOnly) }];
  });
  const seen = new Set(folders.flatMap(({ isSure, learners }) => (isSure ? learners : [])));
  const singles = folders.filter(
    ({ isSure, places, learners }) =>
      !isSure &&
      learners.length === 1 &&
      !seen.has(learners[0]!) &&
      places.every((one) => one.entries.every((entry) => findLearner(entry))),
  );
  // A folder with one learner in it can be a stranger's, unless the others show that folders hold learners here.
  const singleLearners = new Set(singles.flatMap(({ learners }) => learners));
  const openSingles = seen.size > 0 || singleLearners.size > entries.length / 2;
  const teams = search.hasRoster
    ? []
    : findTeams(
        folders.map(({ places }) => places[0]!),
        search,
      );
  const opened = folders.filter(
    (one) => one.isSure || teams.includes(one.places[0]!) || (openSingles && singles.includes(one)),
  );
  const openedEntries = new Set(opened.map(({ entry }) => entry));
  const rest = entries.filter((entry) => !openedEntries.has(entry));
  return [{ ...place, entries: rest }, ...opened.flatMap(({ places }) => places)];
}

/** Whether a folder holds submissions, rather than being one. `isOnly` means that it wraps the whole download. */
function holdsSubmissions(
  { name }: SubmissionEntry,
  places: readonly EntryPlace[],
  search: Search,
  isOnly: boolean,
): boolean {
  const [{ entries, passedOver }, ...below] = places as [EntryPlace, ...EntryPlace[]];
  const learners = new Set(listLearners(places, search)).size;
  const owners = countOwners([...entries.map((entry) => entry.name), ...passedOver]);
  const iliasOwners = labelIlias(entries).filter(Boolean).length;
  if (learners > 1 || owners > 1) return true;
  if (classifyFolder(name) && learners + owners + iliasOwners > 0) return true;
  if (below.length > 0 && (isOnly || (entries.length === 0 && learners === 0))) return true;
  if (!isOnly) return false;
  const clones = entries.filter(({ kind }) => kind === 'clone' || kind === 'repository');
  const groups = entries.filter((entry) => classifyFolder(entry.name));
  if (owners > 0 || Math.max(iliasOwners, clones.length, groups.length) > 1) return true;
  return search.isGeneric(name) && entries.length > 1 && !entries.some(search.isWorkspacePart);
}

/** Without a roster, members' folders stand out because no name occurs in two teams, and a partner's folder is empty. */
function findTeams(siblings: readonly EntryPlace[], search: Search): EntryPlace[] {
  const listMembers = ({ entries }: EntryPlace) =>
    entries.filter(
      (one) => one.kind === 'folder' && !search.isWorkspacePart(one) && !search.isGeneric(one.name),
    );
  const teams = siblings.filter(
    (one) => classifyFolder(basename(one.dir)) && listMembers(one).length > 0,
  );
  const names = teams.flatMap(listMembers).map(({ name }) => name);
  const hasPartner = teams
    .map(listMembers)
    .some(
      (members) =>
        members.length > 1 && members.some(({ path }) => listDirNames(path).length === 0),
    );
  return hasPartner && new Set(names).size === names.length ? teams : [];
}

function listLearners(places: readonly EntryPlace[], { findLearner }: Search): string[] {
  const ids = places.flatMap(({ entries }) =>
    entries.flatMap((entry) => findLearner(entry, entries) ?? []),
  );
  return [...new Set(ids)];
}

function readPlace(dir: string, { known, findLearner }: Search): EntryPlace {
  checkSubmissionCount(dir, listDirNames(dir));
  return { ...readSubmissionsDir(dir, known, (entry) => findLearner(entry) !== undefined), dir };
}

/** Throws ClassInputError when work of the same learner lies in two places: one of them can be drafts, or an older download. */
function refuseTwice(places: readonly EntryPlace[], findLearner: FindLearner): void {
  const seen = new Map<string, string>();
  for (const { dir, entries } of places)
    for (const learner of new Set(entries.flatMap((entry) => findLearner(entry, entries) ?? []))) {
      const other = seen.get(learner);
      if (other !== undefined)
        throw new ClassInputError(
          `Both ${other} and ${dir} contain work from ${learner}.`,
          'Run the command on the folder that should count.',
        );
      seen.set(learner, dir);
    }
}
