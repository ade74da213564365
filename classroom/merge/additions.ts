// `class add STUDENT none` takes back the last addition without naming it, and another copy of the
// class may have a different last addition.
import { listActiveAdditions } from '../discovery/upload-history.ts';
import type { AdjustmentRow } from '../store/adjustment-rows.ts';
import type { AddedWork, Addition } from '../store/adjustments.ts';

export type AdditionRow = AdjustmentRow<'additions'>;

/** Returns the work that a row adds, or null if the row takes work back. */
export function parseWork({ upload }: AdditionRow): AddedWork | null {
  return JSON.parse(upload);
}

/** Returns the row whose work a student's next `none` would take back. */
export function findLastAddition(
  log: readonly AdjustmentRow[],
  learner: string,
): AdditionRow | undefined {
  const rows = log
    .filter((row) => row.table === 'additions')
    .filter((row) => row.learner === learner);
  const additions: Addition[] = rows.map((row) => ({
    ...row,
    atMs: row.at_ms,
    work: parseWork(row),
  }));
  return rows[additions.indexOf(listActiveAdditions(additions).at(-1)!)];
}

/**
 * Returns the rows to append to `log`, so that each row takes back the same work as where it came
 * from. If that work isn't the last addition here, adding it again makes it so.
 */
export function replayAdditions(
  log: readonly AdjustmentRow[],
  incoming: readonly { readonly row: AdjustmentRow; readonly takenBack: AdditionRow | undefined }[],
): AdjustmentRow[] {
  const rows = [...log];
  const getSource = (row?: AdditionRow) => row && parseWork(row)!.source;
  for (const { row, takenBack } of incoming) {
    if (takenBack && getSource(findLastAddition(rows, row.learner)) !== getSource(takenBack))
      rows.push(takenBack);
    rows.push(row);
  }
  return rows.slice(log.length);
}
