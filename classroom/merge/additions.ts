// `class add STUDENT none` takes back the last addition without naming it, and another copy of the
// class may have a different last addition.
import { listActiveAdditions } from '../discovery/upload-history.ts';
import type { AddedWork } from '../store/adjustments.ts';
import type { Row } from '../store/database.ts';

/** Returns the work that a row adds or takes back, given the student's earlier rows. */
export function findAddedWork(
  row: Row,
  earlier: readonly Row[],
): { readonly work: AddedWork | undefined; readonly isTakenBack: boolean } {
  const log = earlier.map((one) => ({ learner: '', reason: '', atMs: 0, work: parseWork(one) }));
  const work = parseWork(row);
  return { work: work ?? listActiveAdditions(log).at(-1)?.work ?? undefined, isTakenBack: !work };
}

/**
 * Returns the rows to append to `log`, so that each row takes back the same work as where it came
 * from. If that work isn't the last addition here, adding it again makes it so.
 */
export function replayAdditions(
  log: readonly Row[],
  incoming: readonly { readonly row: Row; readonly earlier: readonly Row[] }[],
): Row[] {
  const rows = [...log];
  for (const { row, earlier } of incoming) {
    const { work } = findAddedWork(row, earlier);
    if (!work) continue;
    const own = rows.filter(({ learner }) => learner === row.learner);
    if (findAddedWork(row, own).work?.source !== work.source)
      rows.push(earlier.findLast((one) => parseWork(one)?.source === work.source)!);
    rows.push(row);
  }
  return rows.slice(log.length);
}

function parseWork({ upload }: Row): AddedWork | null {
  return JSON.parse(upload as string);
}
