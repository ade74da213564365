import { closest } from 'fastest-levenshtein';

/** Of ids such as `etcd/watch` the one that was probably meant: by whole id, or by the name behind the slash when only that was typed. */
export function closestId(typed: string, ids: readonly string[]): string | undefined {
  if (ids.length === 0) return undefined;
  if (typed.includes('/')) return closest(typed, [...ids]);
  const names = ids.map((id) => id.slice(id.indexOf('/') + 1));
  return ids[names.indexOf(closest(typed, names))];
}
