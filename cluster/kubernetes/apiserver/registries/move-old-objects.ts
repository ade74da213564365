import { type KeyValue, type KeyValueStore, prefixEnd, type Unstructured } from 'course/kit';
import type { StoredDefinition } from '../crd/definition.ts';
import { definedKeys, plainKeys } from './object-keys.ts';

/** A transaction can have 128 operations, and each object takes two. */
const batch = 64;

/**
 * Moves objects of defined resources to where they are looked for. In the first clusters, all groups shared one place for each
 * name, so the group of each object says whose it is.
 */
export function moveOldObjects(
  store: KeyValueStore,
  definitions: readonly StoredDefinition[],
): void {
  for (const { spec } of definitions) {
    const type = { group: spec.group, resource: spec.names.plural };
    const old = plainKeys(type);
    const { kvs } = store.range(old, { rangeEnd: prefixEnd(old) });
    const own = kvs.filter((kv) => isOf(type.group, kv));
    for (let i = 0; i < own.length; i += batch) {
      const success = own
        .slice(i, i + batch)
        .flatMap(({ key, value }) => [
          { op: 'put', key: definedKeys(type) + key.slice(old.length), value } as const,
          { op: 'deleteRange', key } as const,
        ]);
      store.txn({ compare: [], success, failure: [] });
    }
  }
}

function isOf(group: string, { value }: KeyValue): boolean {
  // Most are built-in objects with the same name, and there can be many.
  if (!value.includes(`${group}/`)) return false;
  const { apiVersion = '' } = JSON.parse(value) as Unstructured;
  return apiVersion.startsWith(`${group}/`);
}
