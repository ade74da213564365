import { join } from 'node:path';
import { loadUploadHistory } from '../../authors/attempts/upload-history.ts';
import { type RosterHistory, readRosterHistory } from '../../authors/people/roster-history.ts';
import { readStoredPeople } from '../../authors/read-class/roster-change.ts';
import { formatIdentity, type Owner } from '../../inputs/assignment/identity.ts';
import type { GradebookCell } from '../../points/gradebook/cell.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import { adjustmentTables } from '../../store/adjustment-log.ts';
import type { Adjustment, Change } from '../../store/adjustments.ts';
import type { Authorship } from '../../store/authorship.ts';
import { readCorrectedUploads } from '../../store/corrections.ts';
import type { CorrectedUpload } from '../../uploads/times/decide-time.ts';

/** The students and their work on one side of a merge. The maps are keyed by student id. */
export interface ClassSnapshot {
  readonly course: OpenedClass;
  readonly rows: ReadonlyMap<string, GradebookRow>;
  readonly uploads: ReadonlyMap<string, readonly CorrectedUpload[]>;
  readonly owners: ReadonlyMap<string, Owner>;
  readonly history: RosterHistory;
  readonly authors: readonly Authorship[];
  /** Every adjustment, oldest first within its table. */
  readonly log: readonly Adjustment[];
}

export async function readSnapshot(course: OpenedClass): Promise<ClassSnapshot> {
  const { store, out } = course;
  const { previous } = await readStoredPeople(store.data);
  // This restores the files of added work, which comments may refer to.
  await loadUploadHistory(store, join(out, 'submissions'));
  return {
    course,
    authors: await store.data.facts.get('authors'),
    log: await store.data.adjustments.listAll(adjustmentTables),
    rows: new Map((await course.gradebook()).rows.map((row) => [row.learner.id, row])),
    uploads: await readCorrectedUploads(store.data),
    owners: previous,
    history: await readRosterHistory(store.data),
  };
}

export function findCell(
  { rows }: ClassSnapshot,
  id: string,
  exercise: string,
): GradebookCell | undefined {
  return rows.get(id)?.cells.find((cell) => cell.exercise === exercise);
}

/** Lists the students in the class whom a row is for. */
export function listStudents({ authors, rows }: ClassSnapshot, row: Change): string[] {
  if (!row.uploadId) return [row.learner];
  return authors.find(({ id }) => id === row.uploadId)?.authors.filter((id) => rows.has(id)) ?? [];
}

export function formatStudent({ owners }: ClassSnapshot, id: string): string {
  return formatIdentity(owners.get(id) ?? { id, name: id });
}

/**
 * Maps their student ids to mine, leaving out those who aren't in my class. Either side may have
 * corrected its roster, so a student is traced back to a roster that both have, and then forward.
 */
export function matchStudents(mine: ClassSnapshot, theirs: ClassSnapshot): Map<string, string> {
  const ids = new Map<string, string>();
  for (const [index, roster] of theirs.history.rosters.entries()) {
    if (JSON.stringify(roster) !== JSON.stringify(mine.history.rosters[index])) break;
    for (const row of roster) {
      const their = theirs.history.findCurrent(row);
      const my = mine.history.findCurrent(mine.history.find(index, row.id)!);
      if (their && my) ids.set(their.id, my.id);
    }
  }
  for (const owner of theirs.owners.values()) {
    const id = ids.get(owner.id) ?? findWithoutRoster(owner, mine, theirs);
    if (id !== undefined) ids.set(owner.id, id);
  }
  return ids;
}

/** Recognizes a student by both id and name or, if a roster lacks them, by their entry. */
function findWithoutRoster(
  { id, name, entries }: Owner,
  mine: ClassSnapshot,
  theirs: ClassSnapshot,
): string | undefined {
  if (mine.owners.get(id)?.name === name) return id;
  const matches = [...mine.owners.values()].filter(
    (owner) =>
      !(mine.history.find(-1, owner.id) && theirs.history.find(-1, id)) &&
      owner.entries.some((entry) => entries.includes(entry)),
  );
  return matches.length === 1 ? matches[0]!.id : undefined;
}
