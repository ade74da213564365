import { type KeyValue, type KeyValueStore, prefixEnd, type Unstructured } from 'course/kit';
import type { StoredCrd } from '../crd/crd.ts';
import { customResourceKeyPrefix, resourceKeyPrefix } from './key-prefixes.ts';

/** A transaction allows 128 operations, and moving an object takes two. */
const batchSize = 64;

/**
 * Moves custom resources to their per-group key prefix. The first release stored all groups'
 * objects with the same plural under one prefix, so each object's `apiVersion` decides where it
 * goes.
 */
export function migrateCustomResourceKeys(store: KeyValueStore, crds: readonly StoredCrd[]): void {
  for (const { spec } of crds) {
    const type = { group: spec.group, resource: spec.names.plural };
    const oldPrefix = resourceKeyPrefix(type);
    const { kvs } = store.range(oldPrefix, { rangeEnd: prefixEnd(oldPrefix) });
    const groupKvs = kvs.filter((kv) => belongsToGroup(type.group, kv));
    for (let i = 0; i < groupKvs.length; i += batchSize) {
      const success = groupKvs.slice(i, i + batchSize).flatMap(({ key, value }) => [
        {
          op: 'put',
          key: customResourceKeyPrefix(type) + key.slice(oldPrefix.length),
          value,
        } as const,
        { op: 'deleteRange', key } as const,
      ]);
      store.txn({ compare: [], success, failure: [] });
    }
  }
}

function belongsToGroup(group: string, { value }: KeyValue): boolean {
  // Avoid parsing where possible: most values are built-in objects with the same plural, and there
  // may be many.
  if (!value.includes(`${group}/`)) return false;
  const { apiVersion = '' } = JSON.parse(value) as Unstructured;
  return apiVersion.startsWith(`${group}/`);
}
