// The marking page shows one student at a time, so a marker can't see what a change for the whole
// team would overwrite. Teammates who have a different value of their own therefore keep it.
import { CommentedFiles } from '../../points/adjustments/commented-files.ts';
import type { FoundCell } from '../../points/adjustments/find-learner-row.ts';
import { listRecipients, type Recipients } from '../../points/adjustments/recipients.ts';
import { listAllGroups } from '../../points/gradebook/cell.ts';
import { getCell } from '../../points/gradebook/get-cell.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import type { MarkRequest } from './mark-request.ts';

/** A student's team, as the marking page shows it. */
export interface TeamView {
  readonly teammates: readonly { readonly id: string; readonly name: string }[];
  /** Why the page starts by marking this student alone. Empty if it marks the whole team. */
  readonly caution: string;
}

export async function getTeamView(
  course: OpenedClass,
  { rows, row, cell, questions }: FoundCell,
  files: CommentedFiles,
): Promise<TeamView> {
  const { others: teammates } = await listRecipients(
    course,
    { rows, row },
    { exercise: cell.exercise },
  );
  const [own, ...others] = await Promise.all(
    [row, ...teammates].map((member) => readMarks(files, member, cell.exercise)),
  );
  const hasOwnMarks = [...own!.keys()].some((key) => others.some((marks) => !marks.has(key)));
  const cautions = [
    questions.some(({ about }) => about === 'groups') && 'This group may not be a team.',
    hasOwnMarks && `${row.learner.name} has points, comments or an extension of their own.`,
  ];
  return {
    teammates: teammates.map(({ learner: { id, name } }) => ({ id, name })),
    caution: cautions.filter(Boolean).join(' '),
  };
}

/** Returns whom a change from the page is for. */
export async function listMarkRecipients(
  course: OpenedClass,
  found: FoundCell,
  request: MarkRequest,
): Promise<Recipients> {
  const isPersonal = request.do === 'excuse' || request.do === 'attempt';
  const { exercise, job } = found.cell;
  const wholeTeam = request.team === true && !isPersonal;
  const recipients = await listRecipients(course, found, {
    wholeTeam,
    exercise,
    isExtension: request.do === 'extend',
  });
  if (recipients.rows.length === 1 || request.do === 'extend') return recipients;
  const files = await CommentedFiles.read(course);
  const values = await Promise.all(
    recipients.rows.map(async (row) =>
      (await readMarks(files, row, exercise)).get(getKey(request)),
    ),
  );
  const rows = recipients.rows
    .filter((_, index) => values[index] === undefined || values[index] === values[0])
    .filter((row) => request.do !== 'marked' || getCell(row, exercise).job === job);
  return { ...recipients, rows, others: recipients.rows.filter((row) => !rows.includes(row)) };
}

/** Returns the values in a student's fields for an exercise, by the key of a request to set them. */
async function readMarks(
  files: CommentedFiles,
  row: GradebookRow,
  exercise: string,
): Promise<Map<string, string>> {
  const cell = getCell(row, exercise);
  const marks = new Map<string, string>();
  if (row.comment) marks.set('overall', row.comment);
  if (row.extended) marks.set('extend', row.extended);
  if (cell.override) marks.set('points', JSON.stringify(cell.override));
  for (const one of listAllGroups(cell)) marks.set(`points ${one.group}`, JSON.stringify(one));
  for (const { line, text } of await files.place(row.learner.id, cell))
    marks.set(`comment ${line}`, text);
  return marks;
}

function getKey(request: MarkRequest): string {
  if (request.do === 'comment') return `comment ${request.line}`;
  return request.do === 'points' && request.group ? `points ${request.group}` : request.do;
}
