import { badRequest } from '../api-error.ts';
import { isObject } from './json-object.ts';

/** The sources of a merged list's entries. */
export interface ListSources {
  /** The list before the patch. */
  readonly before: readonly unknown[];
  /** The list in the patch. */
  readonly patch: readonly unknown[];
  /** The patch's `$setElementOrder`, if any. Otherwise, the order of the patch's list is used. */
  readonly order: readonly unknown[] | undefined;
  /** The field that identifies an entry. Absent for primitive values. */
  readonly mergeKey: string | undefined;
}

/**
 * Sorts the entries that the patch names into the patch's order. Entries that exist only on the server stay behind the same
 * neighbors where possible. As a result, a new entry comes first if the patch names no others.
 * Upstream: apimachinery pkg/util/strategicpatch/patch.go, normalizeElementOrder.
 */
export function orderEntries(
  list: readonly unknown[],
  { before, patch, order, mergeKey }: ListSources,
): unknown[] {
  const idOf = (entry: unknown) =>
    mergeKey !== undefined && isObject(entry) ? entry[mergeKey] : entry;
  const patchIds = patch.filter((entry) => !isObject(entry) || !entry.$patch).map(idOf);
  const ranks = new Map(
    (order?.map(idOf) ?? patchIds).map((id, rank) => [id, rank] as const).reverse(),
  );
  if (order) validateOrder(patchIds, ranks);
  const originalIds = before.map(idOf);
  const named = list
    .filter((entry) => ranks.has(idOf(entry)))
    .sort((a, b) => ranks.get(idOf(a))! - ranks.get(idOf(b))!);
  const others = list.filter((entry) => !ranks.has(idOf(entry)));
  const wasBefore = (a: unknown, b: unknown) => {
    const index = originalIds.indexOf(idOf(b));
    return index >= 0 && originalIds.indexOf(idOf(a)) < index;
  };
  const result: unknown[] = [];
  for (const entry of named) {
    while (others.length > 0 && wasBefore(others[0], entry)) result.push(others.shift());
    result.push(entry);
  }
  return [...result, ...others];
}

/** Checks that the patch's list is consistent with the order it specifies. */
function validateOrder(ids: readonly unknown[], ranks: ReadonlyMap<unknown, number>): void {
  const patchRanks = ids.map((id) => ranks.get(id) ?? Number.NaN);
  if (!patchRanks.every((rank, i) => (i === 0 ? rank >= 0 : rank >= patchRanks[i - 1]!)))
    throw badRequest("the order in the patch list doesn't match the $setElementOrder list");
}
