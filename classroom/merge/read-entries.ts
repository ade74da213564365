import { hashBytes } from '../intake/hash-tree.ts';
import type { Row } from '../store/database.ts';
import { adjustmentKinds, type RowContext } from './adjustment-kinds.ts';
import type { LogEntry } from './merge-logs.ts';

/** A row of an adjustment table, ready to be merged. */
export interface Entry extends LogEntry {
  readonly table: string;
  readonly row: Row;
  /** The student's earlier rows in the same table. */
  readonly earlier: readonly Row[];
  readonly label: string;
  readonly text: string | null;
}

/**
 * Turns a table's rows into log entries. Rows have no ids of their own, so a row is recognized by
 * its student, its content, and the number of identical rows before it.
 */
export async function readEntries(
  table: string,
  rows: readonly Row[],
  context: Omit<RowContext, 'earlier'>,
): Promise<Entry[]> {
  const entries: Entry[] = [];
  const rowsByLearner = new Map<unknown, readonly Row[]>();
  const counts = new Map<string, number>();
  for (const row of rows) {
    const earlier = rowsByLearner.get(row.learner) ?? [];
    rowsByLearner.set(row.learner, [...earlier, row]);
    const setting = await adjustmentKinds[table]!.read(row, { ...context, earlier });
    const { label, owner = row.learner, key = label, text, value = text } = setting;
    const subject = JSON.stringify([table, owner, key]);
    const content = subject + hashRow(row);
    if (!isRenumbering(row, earlier)) counts.set(content, (counts.get(content) ?? 0) + 1);
    const id = `${content} ${counts.get(content)}`;
    entries.push({ id, subject, value: JSON.stringify(value), table, row, earlier, label, text });
  }
  return entries;
}

/** A regrade repeats a choice if its attempt gets another number. That's still the same entry. */
function isRenumbering(row: Row, earlier: readonly Row[]): boolean {
  const previous = choosesAttempt(row) && earlier.findLast(({ about }) => about === row.about);
  return previous ? hashRow(previous) === hashRow(row) : false;
}

/** Hashes a row without its student's id and its attempt number, which can differ between copies. */
export function hashRow(row: Row): string {
  const content = { ...row, learner: null, ...(choosesAttempt(row) && { value: 'chosen' }) };
  return hashBytes(JSON.stringify(content, Object.keys(content).sort()));
}

export function choosesAttempt({ about, value }: Row): boolean {
  return about === 'attempt' && value !== null;
}
