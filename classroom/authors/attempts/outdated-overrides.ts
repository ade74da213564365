import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Override } from '../../store/adjustments.ts';
import type { StoredWork } from '../../store/parse-rows.ts';

/**
 * Returns a note if this run grades an exercise anew for a student who has manual points for it.
 * Those points hide the new result, so the list of changed grades wouldn't show it. `overrides` are
 * the ones that count.
 */
export function describeOutdatedOverrides(
  overrides: readonly Override[],
  before: readonly StoredWork[],
  after: readonly StoredWork[],
): string[] {
  const keyOf = ({ learner, exercise }: Override | StoredWork) => `${learner} (${exercise})`;
  const points = new Map(overrides.filter(({ group }) => !group).map((o) => [keyOf(o), o]));
  const known = new Set(before.map((work) => keyOf(work) + work.job));
  const isOutdated = (work: StoredWork): boolean => {
    const override = points.get(keyOf(work));
    if (!override || work.job === null) return false;
    return !known.has(keyOf(work) + work.job) && !override.seen?.includes(work.job);
  };
  const outdated = after.filter(isOutdated).map(keyOf);
  if (outdated.length === 0) return [];
  return [
    `These students' work, its tests or the course version has changed since you set their points: ${formatNameList([...new Set(outdated)])}. To use the new result, run \`class override STUDENT EXERCISE none\`.`,
  ];
}
