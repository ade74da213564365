import type { Exercise } from '../../../exercises/index.ts';
import { RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { getNameWords, isGenericWord } from '../../inputs/common/name-words.ts';
import { labelEntries } from '../../uploads/unpacking/downloads/label-entries.ts';
import type { SubmissionEntry } from '../../uploads/unpacking/entry.ts';
import { normalizeFileName } from '../../uploads/unpacking/exercise-files/normalize-file-name.ts';
import type { FindLearner, NameClues } from '../../uploads/unpacking/find-entries.ts';
import { createNameSearch } from '../../uploads/unpacking/rank-readings.ts';
import { ClueExtractor } from './clue-extractor.ts';
import { matchOwner } from './match-owner.ts';
import { labelSectionTeam } from './section-folders.ts';

/**
 * Creates a function that finds the student a single file or folder belongs to, before all entries
 * are known. A team's folder may contain an entry for each member, so it only counts `withTeams`,
 * as its first member's.
 */
export function createLearnerFinder(
  roster: readonly RosterLearner[] | null,
  title = '',
  { withTeams = false } = {},
): FindLearner {
  const index = new RosterIndex(roster ?? [], { withTeams });
  const defaultExtractor = new ClueExtractor(index, title);
  const extractors = new WeakMap<readonly SubmissionEntry[], ClueExtractor>();
  const extractorFor = (entries: readonly SubmissionEntry[]) => {
    const extractor =
      extractors.get(entries) ??
      new ClueExtractor(
        index,
        title,
        entries.map(({ stem }) => stem),
      );
    extractors.set(entries, extractor);
    return extractor;
  };
  const find = (entry: SubmissionEntry, extractor: ClueExtractor) => {
    const [label] = labelEntries([entry], { dir: '', timeZone: null });
    const match = matchOwner(
      index,
      labelSectionTeam(label!, index).owners[0]!,
      [entry.name],
      extractor,
    );
    return match?.isCertain && (withTeams || match.method !== 'group')
      ? match.learners[0]!.id
      : undefined;
  };
  return (entry, siblings) =>
    find(entry, defaultExtractor) ?? (siblings && find(entry, extractorFor(siblings)));
}

/** Lists the texts in a roster that can confirm the code page of a file or of its name. */
export function listRosterNames(roster: readonly RosterLearner[] | null): string[] {
  return (roster ?? []).flatMap(({ id, name, group, section, entry }) => [
    id,
    name,
    group,
    section ?? '',
    entry,
  ]);
}

/** Creates the checks that distinguish students' entries from the folders that contain them. */
export function createNameClues(
  roster: readonly RosterLearner[] | null,
  title: string,
  catalog: readonly Exercise[],
): NameClues {
  const titleWords = new Set(getNameWords(title));
  const parts = new Set(catalog.flatMap(({ file }) => file.split('/').map(normalizeFileName)));
  const findNames = createNameSearch([title, ...listRosterNames(roster)]);
  return {
    hasKnownWord: ({ name }) => findNames(name).length > 0,
    hasRoster: roster !== null,
    findLearner: createLearnerFinder(roster, title),
    findOwner: createLearnerFinder(roster, title, { withTeams: true }),
    isGeneric: (name) =>
      /\p{L}{2}/u.test(name) &&
      getNameWords(name).every((word) => titleWords.has(word) || isGenericWord(word)),
    isWorkspacePart: ({ name }) => parts.has(normalizeFileName(name)),
  };
}
