import { type Markup, markup } from '../../text/index.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';

/** A learner as a teacher knows them. */
export function nameRow({ learner: { id, name } }: Pick<GradebookRow, 'learner'>): string {
  return name === id ? id : `${name} (${id})`;
}

/** A learner's name, which leads to their feedback. */
export function learnerLink(
  row: Pick<GradebookRow, 'learner'>,
  links: ReadonlyMap<string, string>,
): Markup {
  const link = links.get(row.learner.id);
  return link === undefined
    ? markup`${nameRow(row)}`
    : markup`<a href="${link}">${nameRow(row)}</a>`;
}
