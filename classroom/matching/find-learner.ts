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

/** Tells of a single entry whose it is, before all entries are known. A group's entry can also hold one for each member. */
export function learnerFinder(roster: readonly RosterLearner[] | null, title = ''): FindLearner {
  const index = new RosterIndex(roster ?? []);
  const alone = new TextReader(index, title);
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
    return match?.clear && match.way !== 'group' ? match.learners[0]!.id : undefined;
  };
  return (entry, beside) => find(entry, alone) ?? (beside && find(entry, readerOf(beside)));
}

/** Everything that helps to tell learners' entries from the folders around them. */
export function createNameClues(
  roster: readonly RosterLearner[] | null,
  title: string,
  catalog: readonly Exercise[],
): NameClues {
  const titleWords = new Set(namesIn(title));
  const parts = new Set(catalog.flatMap(({ file }) => file.split('/').map(bareName)));
  return {
    hasRoster: roster !== null,
    findLearner: learnerFinder(roster, title),
    isGeneric: (name) =>
      /\p{L}{2}/u.test(name) &&
      namesIn(name).every((word) => titleWords.has(word) || isThing(word)),
    isWorkspacePart: ({ name }) => parts.has(bareName(name)),
  };
}
