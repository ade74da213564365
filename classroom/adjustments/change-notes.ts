import { groupBy } from '../../platform/index.ts';
import { type Gradebook, type GradebookRow, hasGrade } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import { formatNameList } from '../pages/format-name-list.ts';
import { formatLearnerName } from '../people/learner-name.ts';
import { readTeams } from '../teams/read-teams.ts';
import type { Teams } from '../teams/teams.ts';
import { CommentedFiles } from './commented-files.ts';

/** Lists the marking that needs another look after a run or a merge. Call it before `takeChanges`. */
export async function listChangeNotes(course: OpenedClass): Promise<string[]> {
  const before = await course.store.data.facts.get('grades before');
  if (!before) return [];
  const { rows } = await course.gradebook();
  const teams = await readTeams(course.store.data);
  return [
    ...(await describeLostComments(course, before, rows)),
    ...(await describeFormerComments(course, before, teams)),
    ...describeUnequalTeams(rows, teams),
  ];
}

async function describeFormerComments(
  course: OpenedClass,
  before: Gradebook,
  teams: Teams,
): Promise<string[]> {
  const log = await course.store.data.adjustments.listAll(['comments', 'overall_comments']);
  const ids = new Set(
    log.filter((one) => one.text && teams.hasLeft(one)).map((one) => one.learner),
  );
  const names = before.rows
    .filter(({ learner }) => ids.has(learner.id) && learner.group !== teams.get(learner.id)?.name)
    .map(({ learner }) => formatLearnerName(learner));
  if (names.length === 0) return [];
  return [
    `The comments for their former team are now hidden from ${formatNameList(names)}. \`class history\` still has them.`,
  ];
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

/** Someone who joins a team doesn't get what the team was given before. */
function describeUnequalTeams(rows: readonly GradebookRow[], teams: Teams): string[] {
  const getMarks = ({ extended, learner, cells }: GradebookRow): string =>
    JSON.stringify([
      extended && learner.extension,
      cells.map(({ override, earned, groups }) => [override?.points, groups.length > 0 && earned]),
    ]);
  const graded = rows.filter(hasGrade);
  const unequal = [
    ...groupBy(graded, ({ learner }) => teams.get(learner.id)?.members[0] ?? learner).values(),
  ]
    .filter((members) => new Set(members.map(getMarks)).size > 1)
    .map((members) => {
      const totals = members.map(({ learner, total }) => `${learner.name} has ${total}`);
      return `${teams.get(members[0]!.learner.id)!.name || 'a team'} (${totals.join(', ')})`;
    });
  if (unequal.length === 0) return [];
  return [
    `Members of these teams have different manual points or extensions: ${formatNameList(unequal)}. To even them out, repeat the change with --team.`,
  ];
}
