// Merges two append-only logs in which the last entry about a subject counts. A log only takes in
// entries that its last one replaces or agrees with, so having an entry means having dealt with it.
// That tells which side is ahead without comparing clocks or authors.

export interface LogEntry {
  /** The same in every log that has this entry. */
  readonly id: string;
  /** What the entry sets, such as one student's points for one test group. */
  readonly subject: string;
  /** A subject that hides this one while it has a value, such as the points for the exercise. */
  readonly parent?: string | undefined;
  /** Entries with equal values agree. Null removes an earlier value. */
  readonly value: string | number | null;
}

export type Side = 'mine' | 'theirs';

/** The last entries on which the sides disagree, about one subject or a parent and its children. */
export type Conflict<Entry> = Readonly<Record<Side, readonly Entry[]>>;

export interface LogMerge<Entry> {
  /** Their entries to append, in order. */
  readonly added: readonly Entry[];
  /** The winners of conflicts that must then be appended as new entries, in order to count. */
  readonly repeated: readonly Entry[];
  /** The losers that no winner replaces. Each needs a new entry that removes it. */
  readonly discarded: readonly Entry[];
  readonly settled: readonly Conflict<Entry>[];
  /** Nothing is appended for these, so the next merge finds them again. */
  readonly conflicts: readonly Conflict<Entry>[];
}

/** Works out what to append to `mine`. `settle` may pick the winner of a conflict. */
export function mergeLogs<Entry extends LogEntry>(
  mine: readonly Entry[],
  theirs: readonly Entry[],
  settle: (conflict: Conflict<Entry>) => Side | undefined,
): LogMerge<Entry> {
  const myIds = new Set(mine.map(({ id }) => id));
  const isNew = ({ id }: Entry) => !myIds.has(id);
  const accepted = new Set(
    listLatest(theirs)
      .filter(isNew)
      .map(({ subject }) => subject),
  );
  const repeated: Entry[] = [];
  const discarded: Entry[] = [];
  const conflicts: Conflict<Entry>[] = [];
  const found = findConflicts(mine, theirs);
  for (const conflict of found) {
    const winner = settle(conflict);
    if (!winner) {
      conflicts.push(conflict);
      for (const { subject } of conflict.theirs) accepted.delete(subject);
      continue;
    }
    for (const { subject } of conflict.theirs) accepted.add(subject);
    const won = conflict[winner];
    const lost = conflict[winner === 'mine' ? 'theirs' : 'mine'];
    const unreplaced = lost.filter((entry) => entry.value !== null && !findLatest(won, entry));
    discarded.push(...unreplaced);
    // Two logs that only discarded each other's entries would later merge to no value at all.
    repeated.push(...won.filter((entry) => !isNew(entry) || unreplaced.length > 0));
  }
  const added = theirs.filter((entry) => accepted.has(entry.subject) && isNew(entry));
  const settled = found.filter((conflict) => !conflicts.includes(conflict));
  return { added, repeated, discarded, conflicts, settled };
}

/** Returns the entries that count, which are the last one about each subject. */
export function listLatest<Entry extends LogEntry>(log: readonly Entry[]): Entry[] {
  return [...new Map(log.map((entry) => [entry.subject, entry])).values()];
}

function findConflicts<Entry extends LogEntry>(
  mine: readonly Entry[],
  theirs: readonly Entry[],
): Conflict<Entry>[] {
  const getFamily = ({ parent, subject }: Entry) => parent ?? subject;
  const myFamilies = Map.groupBy(mine, getFamily);
  return [...Map.groupBy(theirs, getFamily)].flatMap(([family, their]) => {
    const my = myFamilies.get(family) ?? [];
    const all = { mine: listDifferences(my, their), theirs: listDifferences(their, my) };
    if (hides(my, their) || hides(their, my)) return [all];
    return all.theirs.flatMap((entry) => {
      const own = findLatest(my, entry);
      // If each has the other's last entry, they settled one conflict in opposite ways.
      return own && has(my, entry) === has(their, own) ? { mine: [own], theirs: [entry] } : [];
    });
  });
}

/** Returns whether a new value for a family's parent would hide a new one that counts in `other`. */
function hides(log: readonly LogEntry[], other: readonly LogEntry[]): boolean {
  const listNew = (a: readonly LogEntry[], b: readonly LogEntry[]) =>
    listDifferences(a, b).filter((entry) => entry.value !== null && !has(b, entry));
  return (
    listNew(log, other).some(({ parent }) => !parent) &&
    listNew(other, log).length > 0 &&
    listLatest(other).every(({ parent, value }) => parent || value === null)
  );
}

function listDifferences<Entry extends LogEntry>(
  log: readonly Entry[],
  other: readonly Entry[],
): Entry[] {
  return listLatest(log).filter((entry) => findLatest(other, entry)?.value !== entry.value);
}

function findLatest<Entry extends LogEntry>(
  log: readonly Entry[],
  { subject }: Entry,
): Entry | undefined {
  return log.findLast((entry) => entry.subject === subject);
}

function has(log: readonly LogEntry[], { id }: LogEntry): boolean {
  return log.some((entry) => entry.id === id);
}
