// Merges two append-only logs in which the last entry about a subject counts. A log only takes in
// entries that its last one replaces or agrees with, so having an entry means having dealt with it.
// That tells which side is ahead without comparing clocks or authors.
import { groupBy } from '../../platform/index.ts';

export interface LogEntry {
  /** The same in every log that has this entry. */
  readonly id: string;
  /** What the entry sets, such as one student's points for one exercise. */
  readonly subject: string;
  /** Entries with equal values agree. */
  readonly value: string;
}

export type Side = 'mine' | 'theirs';

/** The last entries about a subject that both sides changed differently. */
export type Conflict<Entry> = Readonly<Record<Side, Entry>>;

export interface LogMerge<Entry> {
  /** Their entries to append, in order. */
  readonly added: readonly Entry[];
  /** The winners of conflicts that must then be appended as new entries, in order to count. */
  readonly repeated: readonly Entry[];
  readonly settledCount: number;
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
  const myLatest = new Map(mine.map((entry) => [entry.subject, entry]));
  const accepted = new Set<string>();
  const repeated: Entry[] = [];
  const conflicts: Conflict<Entry>[] = [];
  let settledCount = 0;
  for (const [subject, entries] of groupBy(theirs, (entry) => entry.subject)) {
    const [my, their] = [myLatest.get(subject), entries.at(-1)!];
    const haveTheirs = myIds.has(their.id);
    const haveMine = entries.some(({ id }) => id === my?.id);
    // If each has the other's last entry, they settled one conflict in opposite ways.
    if (!my || my.value === their.value || haveTheirs !== haveMine) {
      if (!haveTheirs) accepted.add(subject);
      continue;
    }
    const conflict = { mine: my, theirs: their };
    const winner = settle(conflict);
    if (!winner) {
      conflicts.push(conflict);
      continue;
    }
    settledCount += 1;
    accepted.add(subject);
    if (winner === 'mine' || haveTheirs) repeated.push(conflict[winner]);
  }
  const added = theirs.filter(({ id, subject }) => accepted.has(subject) && !myIds.has(id));
  return { added, repeated, settledCount, conflicts };
}
