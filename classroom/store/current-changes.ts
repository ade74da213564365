// Points, comments and extensions are for one student, or for the authors of one upload. The last
// row for either counts, unless another row that reaches the same student lists it as replaced.

import type { Adjustment, Change, TeamTable } from './adjustments.ts';
import type { Authorship } from './authorship.ts';
import { hashRow } from './hash-row.ts';

/** Returns each row once for every student whom it reaches, with their id as its `learner`. */
export function addressChanges<Row extends Change>(
  log: readonly Row[],
  uploads: readonly Authorship[],
): Row[] {
  const authors = new Map(uploads.map(({ id, authors }) => [id, authors]));
  return log.flatMap((row) =>
    row.uploadId ? (authors.get(row.uploadId) ?? []).map((learner) => ({ ...row, learner })) : row,
  );
}

/** Returns what a row sets, whoever it's for. */
export function getChangeSubject(row: Adjustment<TeamTable>): string {
  if (row.table === 'overrides') return JSON.stringify([row.exercise, row.group ?? null]);
  return row.table === 'comments' ? JSON.stringify([row.exercise, row.job, row.line]) : '';
}

/** Keeps the last row about each subject for each student and each upload, oldest first. */
export function listLastChanges<Row extends Adjustment<TeamTable>>(log: readonly Row[]): Row[] {
  const getKey = (row: Row): string => `${row.uploadId}\n${row.learner}\n${getChangeSubject(row)}`;
  const last = new Map(log.map((row) => [getKey(row), row]));
  return log.filter((row) => last.get(getKey(row)) === row);
}

/**
 * Takes one table's rows, and returns those that haven't been replaced, addressed to each student
 * and oldest first. Removals are among them. A student can have a row of their own and several from
 * uploads about the same subject.
 */
export function listCurrentChanges<Row extends Adjustment<TeamTable>>(
  log: readonly Row[],
  uploads: readonly Authorship[],
): Row[] {
  const rows = addressChanges(listLastChanges(log), uploads);
  const replaced = Map.groupBy(
    rows.filter(({ replaces }) => replaces?.length),
    (row) => `${row.learner}\n${getChangeSubject(row)}`,
  );
  return rows.filter((row) => {
    const others = replaced.get(`${row.learner}\n${getChangeSubject(row)}`) ?? [];
    return !others.some((other) => other !== row && other.replaces!.includes(hashRow(row)));
  });
}
