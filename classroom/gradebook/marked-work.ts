// Manual points don't name an attempt. So before new uploads are stored, the class notes which work
// it had when the points were set. Without such a note, they're for whichever attempt counts.
import * as v from 'valibot';
import type { Override } from '../store/adjustments.ts';
import type { StoredWork } from '../store/parse-rows.ts';

export const MarkedWorkSchema = v.object({
  /** When the manual points were set, which identifies them. */
  atMs: v.number(),
  /** The `getWorkTime` of the newest work that the class had then. */
  workMs: v.number(),
});

export type MarkedWork = Readonly<v.InferOutput<typeof MarkedWorkSchema>>;

/** Adds a note for each of a student's overrides that has none. `works` are from before this run. */
export function noteMarkedWork(
  known: readonly MarkedWork[],
  overrides: readonly Override[],
  works: readonly StoredWork[],
): MarkedWork[] {
  const times = works.filter(({ job }) => job !== null).map(getWorkTime);
  const added = overrides
    .filter(({ atMs }) => times.length > 0 && !known.some((one) => one.atMs === atMs))
    .map(({ atMs }) => ({ atMs, workMs: Math.max(...times) }));
  return [...known, ...added];
}

/**
 * Lists the attempts at an exercise that the class had when its manual points were set. Returns none
 * if that's unknown. Saving the same points again, with another reason, doesn't move them.
 */
export function listMarkedWorks(
  works: readonly StoredWork[],
  overrides: readonly Override[],
  notes: readonly MarkedWork[] = [],
): StoredWork[] {
  const lastRemoval = (group: Override['group']) =>
    overrides.findLastIndex((one) => one.group === group && one.points === null);
  const current = overrides.filter(
    ({ group, points }, index) =>
      index > lastRemoval(group) &&
      points === overrides.findLast((one) => one.group === group)!.points,
  );
  const first = current.find(({ group }) => !group) ?? current[0];
  const note = notes.find(({ atMs }) => atMs === first?.atMs);
  return works.slice(0, works.findLastIndex((work) => getWorkTime(work) === note?.workMs) + 1);
}

/** An attempt's number can change, so its time identifies it. A late mark alone comes after any time. */
function getWorkTime({ submittedMs, late }: StoredWork): number {
  return submittedMs ?? (late ? Number.MAX_SAFE_INTEGER : 0);
}
