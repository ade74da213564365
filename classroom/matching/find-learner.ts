import type { Exercise } from '../../exercises/index.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import { labelEntries } from '../intake/downloads/label-entries.ts';
import type { ClassEntry } from '../intake/entry.ts';
import type { FindLearner, NameClues } from '../intake/find-entries.ts';
import { bareName } from '../intake/find-work/bare-name.ts';
import { matchOwner } from './match-owner.ts';
import { RosterIndex } from './roster-index.ts';
import { isThing, namesIn } from './shared-name.ts';
import { TextReader } from './text-reader.ts';

/**
 * Creates a function that finds the student a single file or folder belongs to, before all entries
 * are known. Group matches don't count, because a group's folder may contain an entry for each
 * member.
 */
export function createLearnerFinder(
  roster: readonly RosterLearner[] | null,
  title = '',
): FindLearner {
  const index = new RosterIndex(roster ?? []);
  const defaultReader = new TextReader(index, title);
  const readers = new WeakMap<readonly ClassEntry[], TextReader>();
  const readerOf = (entries: readonly ClassEntry[]) => {
    const reader =
      readers.get(entries) ??
      new TextReader(
        index,
        title,
        entries.map(({ stem }) => stem),
      );
    readers.set(entries, reader);
    return reader;
  };
  const find = (entry: ClassEntry, reader: TextReader) => {
    const [label] = labelEntries([entry], { dir: '', timeZone: null });
    const match = matchOwner(index, label!.owners[0]!, [entry.name], reader);
    return match?.isCertain && match.method !== 'group' ? match.learners[0]!.id : undefined;
  };
  return (entry, siblings) =>
    find(entry, defaultReader) ?? (siblings && find(entry, readerOf(siblings)));
}

/** Creates the checks that distinguish students' entries from the folders that contain them. */
export function createNameClues(
  roster: readonly RosterLearner[] | null,
  title: string,
  catalog: readonly Exercise[],
): NameClues {
  const titleWords = new Set(namesIn(title));
  const parts = new Set(catalog.flatMap(({ file }) => file.split('/').map(bareName)));
  return {
    hasRoster: roster !== null,
    findLearner: createLearnerFinder(roster, title),
    isGeneric: (name) =>
      /\p{L}{2}/u.test(name) &&
      namesIn(name).every((word) => titleWords.has(word) || isThing(word)),
    isWorkspacePart: ({ name }) => parts.has(bareName(name)),
  };
}
