import { formatNameList } from '../pages/format-name-list.ts';
import type { Override } from '../store/adjustments.ts';
import type { StoredWork } from '../store/parse-rows.ts';

/**
 * Returns a note if this run grades an exercise anew for a student who has manual points for it.
 * Those points hide the new result, so the list of changed grades wouldn't show it.
 */
export function describeOutdatedOverrides(
  overrides: readonly Override[],
  before: readonly StoredWork[],
  after: readonly StoredWork[],
): string[] {
  const keyOf = ({ learner, exercise }: Override | StoredWork) => `${learner} (${exercise})`;
  const points = new Map(overrides.filter(({ group }) => !group).map((o) => [keyOf(o), o.points]));
  const known = new Set(before.map((work) => keyOf(work) + work.job));
  const outdated = after
    .filter((work) => work.job !== null && !known.has(keyOf(work) + work.job))
    .map(keyOf)
    .filter((key) => typeof points.get(key) === 'number');
  if (outdated.length === 0) return [];
  return [
    `Your manual points still count for these students, although their work, its tests or the course version has changed: ${formatNameList([...new Set(outdated)])}. To use the new result, run \`class override STUDENT EXERCISE none\`.`,
  ];
}
