import { type Markup, markup } from '../../../text/index.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';

/** Renders a student's name as a link to their feedback. */
export function renderLearnerLink(
  row: Pick<GradebookRow, 'learner'>,
  links: ReadonlyMap<string, string>,
): Markup {
  const link = links.get(row.learner.id);
  const name = formatLearnerName(row.learner);
  return link === undefined ? markup`${name}` : markup`<a href="${link}">${name}</a>`;
}
