import { ClassInputError } from '../assignment/class-input-error.ts';
import { countOwners } from './downloads/label-entries.ts';
import { type ClassEntry, type ClassFolder, drafts, readClassFolder } from './entry.ts';
import { listZip } from './reading/read-zip.ts';

/** A folder in which learners' entries lie side by side. */
export interface EntryPlace extends ClassFolder {
  readonly dir: string;
}

/** The id of the learner whose name an entry has; undefined where the roster knows nobody of it. `beside` are all entries of its folder. */
export type FindLearner = (entry: ClassEntry, beside?: readonly ClassEntry[]) => string | undefined;

/** A download can unpack to a folder, in which there is one for the assignment. */
const deepest = 3;

/**
 * Finds the learners' entries: in the folder, or where that has no learner's, in folders of it that hold the work of several, as
 * every download has them that is unpacked with its own folder. Beside a learner's entry a folder is an entry too, and what lies in
 * it is its owner's, whatever names they gave. Throws ClassInputError when a download still lies there as one archive, and when two
 * folders hold work of the same learner.
 */
export async function findEntries(
  dir: string,
  known: readonly string[] = [],
  findLearner: FindLearner = () => undefined,
): Promise<EntryPlace[]> {
  const top = readPlace(dir, known, findLearner);
  const [only, ...more] = top.entries;
  if (only?.kind === 'zip' && more.length === 0 && countOwners(await listZip(only.path)) > 0)
    throw new ClassInputError(
      `${only.path} holds the submissions of a whole class.`,
      'Unpack it, and give the path of the new folder.',
    );
  const isLearners = (entry: ClassEntry) =>
    findLearner(entry, top.entries) !== undefined || countOwners([entry.name]) > 0;
  if (top.entries.some(isLearners)) return [top];
  const places = openFolders(top, known, findLearner);
  refuseTwice(places, findLearner);
  return places;
}

/** The places in and below a folder that has no learner's entry itself. */
function openFolders(
  top: EntryPlace,
  known: readonly string[],
  findLearner: FindLearner,
): EntryPlace[] {
  const folders = top.entries.filter(({ name }) => !drafts.test(name));
  const open = (entry: ClassEntry, fewest: number) =>
    openFolder(entry, known, findLearner, { isOnly: top.entries.length === 1, fewest });
  const learnersIn = (places: readonly (EntryPlace | null)[]) =>
    places.flatMap(
      (place) => place?.entries.flatMap((one) => findLearner(one, place.entries) ?? []) ?? [],
    );
  const several = folders.map((entry) => open(entry, 2));
  const seen = new Set(learnersIn(several));
  const single = folders.map((entry, at) => {
    const place = several[at] ? null : open(entry, 1);
    return learnersIn([place]).some((id) => seen.has(id)) ? null : place;
  });
  // A folder with one learner in it can be a stranger's, unless the others show that folders hold learners here.
  const areShelves = seen.size > 0 || new Set(learnersIn(single)).size > folders.length / 2;
  const below = folders.map((_, at) => several[at] ?? (areShelves ? single[at]! : null));
  const own = folders.filter((_, at) => !below[at]);
  return [{ ...top, entries: own }, ...below.filter((place) => place !== null)];
}

function readPlace(dir: string, known: readonly string[], findLearner: FindLearner): EntryPlace {
  return { ...readClassFolder(dir, known, (entry) => findLearner(entry) !== undefined), dir };
}

/** The place in a folder that holds the work of several learners, or of `fewest` and nothing else; null where it is an entry itself. */
function openFolder(
  entry: ClassEntry,
  known: readonly string[],
  findLearner: FindLearner,
  rules: { readonly isOnly: boolean; readonly fewest: number },
  depth = 1,
): EntryPlace | null {
  const { isOnly, fewest } = rules;
  if (entry.kind !== 'folder' || depth > deepest || findLearner(entry) !== undefined) return null;
  const dir = entry.path;
  const place = readPlace(dir, known, findLearner);
  const { entries, passedOver } = place;
  const clones = entries.filter(({ kind }) => kind === 'clone' || kind === 'repository');
  const owners = countOwners([...entries.map(({ name }) => name), ...passedOver]);
  const learners = new Set(entries.flatMap((one) => findLearner(one, entries) ?? []));
  if (learners.size > 1 || owners > 1 || (isOnly && (owners > 0 || clones.length > 1)))
    return place;
  if (learners.size >= fewest && entries.every((one) => findLearner(one))) return place;
  const [only, ...more] = entries;
  return only && more.length === 0 ? openFolder(only, known, findLearner, rules, depth + 1) : null;
}

/** Throws ClassInputError when work of the same learner lies in two places: one of them can be drafts, or an older download. */
function refuseTwice(places: readonly EntryPlace[], findLearner: FindLearner): void {
  const seen = new Map<string, string>();
  for (const { dir, entries } of places)
    for (const learner of new Set(entries.flatMap((entry) => findLearner(entry, entries) ?? []))) {
      const other = seen.get(learner);
      if (other !== undefined)
        throw new ClassInputError(
          `Both ${other} and ${dir} hold work of ${learner}.`,
          'Run the command with the folder that counts.',
        );
      seen.set(learner, dir);
    }
}
