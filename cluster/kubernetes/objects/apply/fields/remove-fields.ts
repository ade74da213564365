import { type Child, joinChildren, splitValue } from './children.ts';
import {
  extendPath,
  type FieldSet,
  intersect,
  listAncestors,
  subtract,
  union,
} from './field-set.ts';
import { listFields, listNamedFields } from './list-fields.ts';
import type { MergeSchema } from './merge-schema.ts';

/** Removes a set of fields from a value, along with any parents that become empty. */
export function removeFields(
  value: unknown,
  schema: MergeSchema,
  set: FieldSet,
  path = '',
): unknown {
  const children = splitValue(value, schema);
  if (!children?.size) return value;
  const kept = [...children].flatMap(([element, child]): [string, Child][] => {
    const childPath = extendPath(path, element);
    if (set.has(childPath)) return [];
    const rest = removeFields(child.value, child.schema, set, childPath);
    return rest === undefined ? [] : [[element, { ...child, value: rest }]];
  });
  return kept.length === 0 && path !== '' ? undefined : joinChildren(kept, Array.isArray(value));
}

/**
 * Removes the fields that a manager applied last time and that no one owns now.
 * Upstream: structured-merge-diff merge/update.go, prune.
 */
export function pruneFields(
  value: unknown,
  schema: MergeSchema,
  lastApplied: FieldSet,
  owned: FieldSet,
): unknown {
  const named = listNamedFields(value, schema);
  const withAncestors = (set: FieldSet) => union(set, intersect(listAncestors(set), named));
  const listPaths = (rest: unknown) => withAncestors(listFields(rest, schema));
  const all = listPaths(value);
  const candidates = withAncestors(lastApplied);
  const retained = union(listPaths(removeFields(value, schema, candidates)), withAncestors(owned));
  // An owned field keeps its ancestors alive, so do a trial removal to see what really disappears.
  const rest = removeFields(value, schema, subtract(all, retained));
  return removeFields(value, schema, intersect(subtract(all, listPaths(rest)), candidates));
}
