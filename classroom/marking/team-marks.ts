// The marking page shows one student at a time, so a marker can't see what a change for the whole
// team would overwrite. It therefore skips teammates who have a different value or file.
import { CommentedFiles } from '../adjustments/commented-files.ts';
import type { FoundCell } from '../adjustments/find-learner-row.ts';
import { listExtendedMembers, listTeammates } from '../adjustments/teams.ts';
import { listAllGroups } from '../gradebook/cell.ts';
import { getCell } from '../gradebook/get-cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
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
  const teammates = await listTeammates(course, rows, row);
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

/** Lists the teammates whom a change for the whole team reaches. */
export async function listReachedTeammates(
  course: OpenedClass,
  { rows, row, cell }: FoundCell,
  request: MarkRequest,
): Promise<GradebookRow[]> {
  if (request.do === 'excuse' || request.do === 'attempt') return [];
  const teammates = await listTeammates(course, rows, row);
  if (request.do === 'extend')
    return listExtendedMembers([row, ...teammates], request.text, course.rules()).filter(
      (member) => member !== row,
    );
  const files = await CommentedFiles.read(course);
  const [own, ...others] = await Promise.all(
    [row, ...teammates].map(async (member) =>
      (await readMarks(files, member, cell.exercise)).get(getKey(request)),
    ),
  );
  return teammates
    .filter((_, index) => others[index] === undefined || others[index] === own)
    .filter((one) => request.do === 'overall' || getCell(one, cell.exercise).job === cell.job);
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
