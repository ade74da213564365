import { groupBy } from '../../platform/index.ts';
import type { Gradebook, GradebookRow } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import { formatNameList } from '../pages/format-name-list.ts';
import { formatLearnerName } from '../people/learner-name.ts';
import { CommentedFiles } from './commented-files.ts';

/** Lists the marking that needs another look after a run or a merge. Call it before `takeChanges`. */
export async function listChangeNotes(course: OpenedClass): Promise<string[]> {
  const before = await course.store.data.facts.get('grades before');
  if (!before) return [];
  const { rows } = await course.gradebook();
  return [...(await describeLostComments(course, before, rows)), ...describeUnequalTeams(rows)];
}

async function describeLostComments(
  course: OpenedClass,
  before: Gradebook,
  rows: readonly GradebookRow[],
): Promise<string[]> {
  const getKey = ({ learner, cells }: GradebookRow) =>
    `${learner.id} ${cells.map(({ job }) => job)}`;
  const known = new Set(before.rows.map(getKey));
  const changed = rows.filter((row) => !known.has(getKey(row)));
  const lost = await (await CommentedFiles.read(course)).listLost(changed);
  const names = changed
    .filter((row) => lost.some(({ learner }) => learner === row.learner.id))
    .map(({ learner }) => formatLearnerName(learner));
  if (names.length === 0) return [];
  return [
    `Some comments are now hidden from ${formatNameList(names)}, because their code has changed. The class report lists them.`,
  ];
}

/** Marks stay with a student, so someone who joins a team doesn't get the team's. */
function describeUnequalTeams(rows: readonly GradebookRow[]): string[] {
  const getMarks = ({ extended, learner, cells }: GradebookRow): string =>
    JSON.stringify([
      extended && learner.extension,
      cells.map(({ override, earned, groups }) => [override?.points, groups.length > 0 && earned]),
    ]);
  const members = rows.filter(({ learner, excused }) => learner.group !== '' && !excused);
  const teams = [...groupBy(members, ({ learner }) => learner.group)]
    .filter(([, team]) => new Set(team.map(getMarks)).size > 1)
    .map(
      ([name, team]) =>
        `${name} (${team.map((row) => `${row.learner.name} has ${row.total}`).join(', ')})`,
    );
  if (teams.length === 0) return [];
  return [
    `Members of these teams have different manual points or extensions: ${formatNameList(teams)}. A student who changes teams keeps theirs, and their comments. To even them out, repeat the change with --team.`,
  ];
}
