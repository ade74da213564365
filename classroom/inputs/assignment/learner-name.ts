import { formatList } from '../../../text/words.ts';

interface Named {
  readonly id: string;
  readonly name: string;
}

/** Formats a student as `Name (id)`, or just the id if there's no name. */
export function formatLearnerName({ id, name }: Named): string {
  return name === id ? id : `${name} (${id})`;
}

/** Lists the full names and ids of some students. */
export function formatLearners(rows: readonly { readonly learner: Named }[]): string {
  return formatList(rows.map(({ learner }) => formatLearnerName(learner)));
}
