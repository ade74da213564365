import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import type { OpenedClass } from '../opened-class.ts';
import { CommentedFiles } from './commented-files.ts';

/** Lists the marking that needs another look after a run or a merge. Call it before `takeChanges`. */
export async function listChangeNotes(course: OpenedClass): Promise<string[]> {
  const before = await course.readBaseline();
  if (!before) return [];
  const { rows } = await course.gradebook();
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
