import { closest } from 'fastest-levenshtein';

/**
 * Returns the id (such as `etcd/watch`) closest to the input. If the input has no slash, only the
 * part of each id after the slash is compared.
 */
export function closestId(input: string, ids: readonly string[]): string | undefined {
  if (ids.length === 0) return undefined;
  if (input.includes('/')) return closest(input, [...ids]);
  const names = ids.map((id) => id.slice(id.indexOf('/') + 1));
  return ids[names.indexOf(closest(input, names))];
}

/** Lists the ids that the input names, either in full or by the part after the slash. */
export function listMatchingIds(input: string, ids: readonly string[]): string[] {
  return ids.filter((id) => id === input || id.endsWith(`/${input}`));
}
