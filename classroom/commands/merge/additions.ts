// `class add STUDENT none` takes back the last addition without naming it, and another copy of the
// class may have a different last addition.
import { listActiveAdditions } from '../../authors/attempts/upload-history.ts';
import type { Adjustment } from '../../store/adjustments.ts';

/** Returns the row whose work a student's next `none` would take back. */
export function findLastAddition(
  log: readonly Adjustment[],
  learner: string,
): Adjustment<'additions'> | undefined {
  const rows = log
    .filter((row) => row.table === 'additions')
    .filter((row) => row.learner === learner);
  return listActiveAdditions(rows).at(-1);
}

/**
 * Returns the rows to append to `log`, so that each row takes back the same work as where it came
 * from. If that work isn't the last addition here, adding it again makes it so.
 */
export function replayAdditions(
  log: readonly Adjustment[],
  incoming: readonly {
    readonly row: Adjustment;
    readonly takenBack: Adjustment<'additions'> | undefined;
  }[],
): Adjustment[] {
  const rows = [...log];
  const getSource = (row?: Adjustment<'additions'>) => row?.work?.source;
  for (const { row, takenBack } of incoming) {
    if (takenBack && getSource(findLastAddition(rows, row.learner)) !== getSource(takenBack))
      rows.push(takenBack);
    rows.push(row);
  }
  return rows.slice(log.length);
}
