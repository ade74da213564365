import type { KeyValueStore } from 'course/kit';

/**
 * Returns the revision of the latest write. A count-only range over one key is the cheapest way to
 * get it.
 */
export function readRevision(store: Pick<KeyValueStore, 'range'>): number {
  return store.range('\0', { countOnly: true }).revision;
}
