import { isDeepStrictEqual } from 'node:util';
import type { NewAdjustment } from '../../store/adjustment-log.ts';
import type { Adjustment, Change, TeamTable } from '../../store/adjustments.ts';
import type { ClassData } from '../../store/class-data.ts';
import {
  addressChanges,
  getChangeSubject,
  listCurrentChanges,
  listLastChanges,
} from '../../store/current-changes.ts';
import { hashRow } from '../../store/hash-row.ts';
import { getCell } from '../gradebook/get-cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import type { Recipients } from './recipients.ts';

/** A change that can be made for a student or a team, without its recipient. */
export type TeamChange = {
  [Table in TeamTable]: Omit<NewAdjustment<Table>, 'learner'> & { readonly table: Table };
}[TeamTable];

/** Stores a change as one row, which lists the rows that it replaces. */
export function saveChange(
  course: OpenedClass,
  recipients: Recipients,
  change: TeamChange,
  since?: number,
): Promise<void> {
  const { rows, upload } = recipients;
  return course.store.data.transaction(async (data) => {
    const known = await data.facts.get('authors');
    if (upload && !known.some(({ id }) => id === upload.id)) await data.saveAuthors([upload]);
    const target = upload ? { learner: '', uploadId: upload.id } : { learner: rows[0]!.learner.id };
    const row = { atMs: 0, ...change, ...target } as Adjustment<TeamTable>;
    const replaces = [...new Set((await listReplaced(data, row, recipients)).map(hashRow))];
    const seen = change.table === 'overrides' && {
      seen: await listSeen(data, recipients, change.exercise),
    };
    await data.adjustments.append(change.table, { ...change, ...target, ...seen, replaces }, since);
  });
}

/** Stores an extension, and returns the recipients who don't have a longer one of their own. */
export async function saveExtension(
  course: OpenedClass,
  recipients: Recipients,
  fields: Omit<NewAdjustment<'extensions'>, 'learner'>,
  since?: number,
): Promise<GradebookRow[]> {
  await saveChange(course, recipients, { ...fields, table: 'extensions' }, since);
  if (!recipients.upload) return [...recipients.rows];
  const extensions = new Map(
    (await course.gradebook()).rows.map(({ learner }) => [learner.id, learner.extension]),
  );
  return recipients.rows.filter(({ learner }) =>
    isDeepStrictEqual(extensions.get(learner.id), fields.extension),
  );
}

/** An earlier row for the same student or upload needn't be listed, because the last one counts. */
async function listReplaced(
  data: ClassData,
  row: Adjustment<TeamTable>,
  { rows, others }: Recipients,
): Promise<Adjustment<TeamTable>[]> {
  const authors = await data.facts.get('authors');
  const subject = getChangeSubject(row);
  const log = (await data.adjustments.listRecent(row.table)).filter(
    (one) => getChangeSubject(one) === subject,
  );
  const isAmong = (students: readonly GradebookRow[], { learner }: Change): boolean =>
    students.some((one) => one.learner.id === learner);
  const last = addressChanges(listLastChanges(log), authors).filter(
    (one) => one.uploadId !== row.uploadId,
  );
  if (row.uploadId) {
    // Whether a member's own extension is the longer one depends on the deadline, which may move.
    const replacesOwn = row.table !== 'extensions';
    return last.filter((one) =>
      one.uploadId ? isAmong([...rows, ...others], one) : replacesOwn && isAmong(rows, one),
    );
  }
  // Removing a student's own value gives them their team's again. Without one, it makes an exception.
  const own = listCurrentChanges(log, authors).find((one) => !one.uploadId && isAmong(rows, one));
  return own && !isRemoval(own) && isRemoval(row) ? [] : last.filter((one) => isAmong(rows, one));
}

function isRemoval(row: Adjustment<TeamTable>): boolean {
  if (row.table === 'overrides') return row.points === null;
  return row.table === 'extensions' && row.extension === null;
}

/** Lists the uploads and jobs that the teacher could see, so that later work can be told from them. */
async function listSeen(
  { facts }: ClassData,
  { rows, others, upload }: Recipients,
  exercise: string,
): Promise<string[]> {
  const students = upload ? [...rows, ...others] : rows;
  const uploads = (await facts.get('authors')).filter(
    ({ key, authors }) => key && students.some(({ learner }) => authors.includes(learner.id)),
  );
  const jobs = students.flatMap((row) => getCell(row, exercise).job ?? []);
  return [...new Set([...uploads.map(({ id }) => id), ...jobs])];
}
