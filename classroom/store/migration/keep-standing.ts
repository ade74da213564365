// A row on an upload reaches all its authors, but a team's change used to skip some of them. These
// steps take from each student what they didn't have, in the way that today's commands would.
import type { Adjustment, TeamTable } from '../adjustments.ts';
import type { Authorship } from '../authorship.ts';
import { getChangeSubject, listCurrentChanges, listLastChanges } from '../current-changes.ts';
import { hashRow } from '../hash-row.ts';
import { exemptionReason } from './align-copy.ts';
import type { Share } from './former-changes.ts';
import type { FormerTeams } from './former-teams.ts';

type Change = Adjustment<TeamTable>;

/** A new row. It takes the place of the stored row at `index`, or follows it. */
export interface ConvertedRow {
  readonly change: Change;
  readonly index: number;
}

/** A symbol survives when a row is copied for each author, and isn't part of the row's hash. */
const position = Symbol('position');

type Row = Change & { readonly [position]: number };

/** Returns the rows, oldest first, with whatever it takes to leave each student their `standing`. */
export function keepStanding(
  placed: readonly ConvertedRow[],
  standing: readonly Share[],
  records: readonly Authorship[],
  teams: FormerTeams,
): ConvertedRow[] {
  const toRow = ({ change, index }: ConvertedRow): Row => ({ ...change, [position]: index });
  const identify = (learner: string, change: Change): string => `${learner}\n${hashRow(change)}`;
  const kept = new Set(standing.map(({ learner, change }) => identify(learner, change)));
  const counts = (row: Change): boolean =>
    !teams.has(row.learner) || kept.has(identify(row.learner, row));
  const own = standing.filter(({ team }) => !team).map(toRow);
  let rows = addReplaces(sortRows(placed.map(toRow)), records, counts, teams);
  rows = sortRows([...rows, ...undoOwnRows(rows, own, records, counts)]);
  rows = sortRows(exemptStudents(rows, records, counts));
  return rows.map(({ [position]: index, ...change }) => ({ change, index }));
}

/** A team's row replaces the earlier ones that count for none of its authors. */
function addReplaces(
  rows: readonly Row[],
  records: readonly Authorship[],
  counts: (row: Change) => boolean,
  teams: FormerTeams,
): Row[] {
  const authors = new Map(records.map(({ id, authors }) => [id, authors]));
  const reached = Map.groupBy(listCurrentChanges(rows, records), getKey);
  const last = new Set(listLastChanges(rows));
  return rows.map((row) => {
    if (!row.uploadId || !last.has(row)) return row;
    const others = authors
      .get(row.uploadId)!
      .filter((id) => teams.has(id))
      .flatMap((learner) => reached.get(getKey({ ...row, learner })) ?? []);
    const replaces = [...Map.groupBy(others, hashRow)]
      .filter(([, same]) => same.every((one) => one[position] < row[position] && !counts(one)))
      .map(([id]) => id);
    return replaces.length > 0 ? { ...row, replaces } : row;
  });
}

/** A student's last own row may be a former team's, or may have been replaced by one. */
function undoOwnRows(
  rows: readonly Row[],
  standing: readonly Row[],
  records: readonly Authorship[],
  counts: (row: Change) => boolean,
): Row[] {
  const own = new Map(standing.map((row) => [getKey(row), row]));
  return listCurrentChanges(rows, records).flatMap((row) => {
    if (row.uploadId || counts(row)) return [];
    const earlier = own.get(getKey(row));
    if (earlier) return { ...earlier, [position]: row[position] };
    return isRemoval(row) ? [] : toRemoval(row);
  });
}

/** A student's own row lists the team's rows that don't count for them. */
function exemptStudents(
  rows: readonly Row[],
  records: readonly Authorship[],
  counts: (row: Change) => boolean,
): Row[] {
  const unwanted = listCurrentChanges(rows, records).filter(
    (row) => row.uploadId && !isRemoval(row) && !counts(row),
  );
  const own = new Map(rows.filter(({ uploadId }) => !uploadId).map((row) => [getKey(row), row]));
  const revised = new Map<Row, Row>();
  const added: Row[] = [];
  for (const [key, same] of Map.groupBy(unwanted, getKey)) {
    const replaces = same.map(hashRow);
    const last = own.get(key);
    if (last && (counts(last) || isRemoval(last))) revised.set(last, { ...last, replaces });
    else {
      const index = Math.max(same.at(-1)![position], last?.[position] ?? 0);
      added.push({ ...toRemoval(same.at(-1)!), replaces, [position]: index });
    }
  }
  return [...rows.map((row) => revised.get(row) ?? row), ...added];
}

/** It keeps the row's time and author, so that every copy of the class gives it the same hash. */
function toRemoval({ uploadId: _uploadId, replaces: _replaces, ...row }: Row): Row {
  if (row.table === 'overrides')
    return { ...row, points: null, percent: null, reason: exemptionReason };
  if (row.table === 'extensions')
    return { ...row, extension: null, text: null, reason: exemptionReason };
  return { ...row, text: null };
}

export function isRemoval(row: Change): boolean {
  if (row.table === 'overrides') return row.points === null;
  return (row.table === 'extensions' ? row.extension : row.text) === null;
}

function getKey(row: Change): string {
  return `${row.learner}\n${getChangeSubject(row)}`;
}

function sortRows(rows: readonly Row[]): Row[] {
  return rows.toSorted((a, b) => a[position] - b[position]);
}
