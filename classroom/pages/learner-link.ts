import { type Markup, markup } from '../../text/index.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';

/** Formats a student as `name (id)`, or just the id if there's no name. */
export function formatRowName({ learner: { id, name } }: Pick<GradebookRow, 'learner'>): string {
  return name === id ? id : `${name} (${id})`;
}

/** Renders a student's name as a link to their feedback. */
export function renderLearnerLink(
  row: Pick<GradebookRow, 'learner'>,
  links: ReadonlyMap<string, string>,
): Markup {
  const link = links.get(row.learner.id);
  return link === undefined
    ? markup`${formatRowName(row)}`
    : markup`<a href="${link}">${formatRowName(row)}</a>`;
}
