// Each copy of a class is migrated by itself. If their teams or uploads differed by then, the same
// change ends up on different uploads, and different students are exempted from it.
import { type Adjustment, type TeamTable, teamTables } from '../adjustments.ts';
import type { Authorship } from '../authorship.ts';
import { getChangeSubject } from '../current-changes.ts';
import { hashRow } from '../hash-row.ts';

type Change = Adjustment<TeamTable>;

/** The reason of the rows that the migration adds. It's stored, so it never changes. */
export const exemptionReason = "The team's change doesn't apply to this student";

/** One side of a merge. */
interface Side {
  readonly log: readonly Adjustment[];
  readonly authors: readonly Authorship[];
}

/**
 * Returns a copy's log with the changes that both sides have in the form that mine has them. What the
 * copy changed afterwards moves along. `ids` has my id for each of the copy's students.
 */
export function alignCopy(
  mine: Side,
  theirs: Side,
  ids: ReadonlyMap<string, string>,
): Adjustment[] {
  const myChanges = mine.log.filter(isChange);
  const known = Map.groupBy(myChanges, hashRow);
  const moments = new Set(myChanges.map(getMoment));
  const targets = findTargets(mine, theirs, known, ids);
  const moved = new Set<string>();
  return theirs.log.flatMap((row): Adjustment[] => {
    if (!isChange(row)) return [row];
    const hash = hashRow(row);
    const same = known.get(hash);
    if (!row.uploadId) {
      if (same?.some(({ learner }) => learner === ids.get(row.learner))) return [row];
      const isDerived = isExemption(row) && moments.has(getMoment(row));
      return isDerived || same?.some(({ uploadId }) => uploadId) ? [] : [row];
    }
    const uploadId = targets.get(getPlace(row)) ?? row.uploadId;
    if (!same) return [{ ...row, uploadId }];
    // A change that the copy has on several uploads can be on one of mine.
    if (moved.has(hash + uploadId) || !same.some((one) => one.uploadId === uploadId)) return [];
    moved.add(hash + uploadId);
    return [{ ...row, uploadId }];
  });
}

/** Finds my upload for each place in the copy that has one of my changes. */
function findTargets(
  mine: Side,
  theirs: Side,
  known: ReadonlyMap<string, readonly Change[]>,
  ids: ReadonlyMap<string, string>,
): Map<string, string> {
  const myAuthors = new Map(mine.authors.map(({ id, authors }) => [id, authors]));
  const theirAuthors = new Map(theirs.authors.map(({ id, authors }) => [id, authors]));
  const targets = new Map<string, string>();
  for (const row of theirs.log.filter(isChange).filter(({ uploadId }) => uploadId)) {
    const students = theirAuthors.get(row.uploadId!)!.map((id) => ids.get(id));
    const countShared = (id: string): number =>
      myAuthors.get(id)!.filter((one) => students.includes(one)).length;
    const candidates = (known.get(hashRow(row)) ?? []).flatMap(({ uploadId }) => uploadId ?? []);
    const target = candidates.includes(row.uploadId!)
      ? row.uploadId
      : candidates.filter(countShared).sort((a, b) => countShared(b) - countShared(a))[0];
    if (target) targets.set(getPlace(row), target);
  }
  return targets;
}

function isChange(row: Adjustment): row is Change {
  return teamTables.some((table) => table === row.table);
}

/** A comment has no reason, so any removal may be one. */
function isExemption(row: Change): boolean {
  return 'reason' in row ? row.reason === exemptionReason : row.text === null;
}

function getPlace(row: Change): string {
  return JSON.stringify([row.table, row.uploadId, getChangeSubject(row)]);
}

/** An exemption has the time and the author of the change that it's from. */
function getMoment(row: Change): string {
  return JSON.stringify([row.table, getChangeSubject(row), row.atMs, row.author]);
}
