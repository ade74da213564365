// Decides between a student's own points, comments and extension and those of their uploads. Each
// function takes the rows from `listCurrentChanges`.

import { isDeepStrictEqual } from 'node:util';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { type Extension, getExtendedDueMs } from '../../inputs/assignment/late-policy.ts';
import type { ManualExtension, OverallComment, Override } from '../../store/adjustments.ts';

/** The rows that count, and those between which the teacher has to choose. */
export interface Settled<Row> {
  readonly active: readonly Row[];
  /** Each list is about one student. */
  readonly rivals: readonly (readonly Row[])[];
}

/** A student's own points beat their team's. */
export function settleOverrides(rows: readonly Override[]): Settled<Override> {
  const active: Override[] = [];
  const rivals: Override[][] = [];
  const given = rows.filter(({ points }) => points !== null);
  for (const cell of Map.groupBy(
    given,
    ({ learner, exercise }) => `${learner}\n${exercise}`,
  ).values()) {
    const ownGroups = cell.flatMap(({ uploadId, group }) => (uploadId ? [] : [group ?? null]));
    const shared = cell.filter(
      ({ uploadId, group }) => uploadId && !ownGroups.includes(group ?? null),
    );
    const rivalling = shared.filter((a) => shared.some((b) => areRivals(a, b)));
    // Points for the whole exercise hide those for its test groups.
    const isSettled =
      ownGroups.includes(null) || shared.some((one) => !one.group && !rivalling.includes(one));
    const disputed = isSettled ? [] : rivalling;
    if (disputed.length > 0) rivals.push(disputed);
    active.push(
      ...cell.filter((row) => !row.uploadId || (shared.includes(row) && !disputed.includes(row))),
    );
  }
  return { active, rivals };
}

/** Points for different parts of an exercise only add up if they were set for the same work. */
function areRivals(a: Override, b: Override): boolean {
  const getValue = (row: Override) => [row.points, row.worth, Boolean(row.beforeLateness)];
  if ((a.group ?? null) === (b.group ?? null)) return !isDeepStrictEqual(getValue(a), getValue(b));
  return (
    a.uploadId !== b.uploadId && !a.seen?.includes(b.uploadId!) && !b.seen?.includes(a.uploadId!)
  );
}

/** A team's extension never cuts short a longer one of a member's own, such as for an illness. */
export function settleExtensions(
  rows: readonly ManualExtension[],
  roster: readonly { readonly id: string; readonly extension: Extension | null }[],
  { dueMs, timeZone }: Pick<GradingRules, 'dueMs' | 'timeZone'>,
): Settled<ManualExtension> {
  const getDueMs = (extension: Extension | null): number =>
    getExtendedDueMs(dueMs, extension, timeZone) ?? 0;
  const byLearner = Map.groupBy(
    rows.filter(({ extension }) => extension),
    ({ learner }) => learner,
  );
  const active: ManualExtension[] = [];
  const rivals: ManualExtension[][] = [];
  for (const { id, extension: listed } of roster) {
    const given = byLearner.get(id);
    if (!given) continue;
    const own = given.find(({ uploadId }) => !uploadId);
    const ownMs = getDueMs(own?.extension ?? listed);
    const shared = given.filter(
      ({ uploadId, extension }) =>
        uploadId && ownMs <= Math.max(getDueMs(extension), getDueMs(null)),
    );
    const last = shared.at(-1) ?? own;
    if (last) active.push(last);
    if (shared.some(({ extension }) => !isDeepStrictEqual(extension, last!.extension)))
      rivals.push(shared);
  }
  return { active, rivals };
}

/** Returns each student's overall comment. The authors of two commented uploads see both. */
export function settleOverallComments(rows: readonly OverallComment[]): Map<string, string> {
  const comments = new Map<string, string>();
  const written = rows.filter(({ text }) => text !== null);
  for (const [id, given] of Map.groupBy(written, ({ learner }) => learner)) {
    const own = given.find(({ uploadId }) => !uploadId);
    comments.set(id, own?.text ?? [...new Set(given.map(({ text }) => text))].join('\n\n'));
  }
  return comments;
}
