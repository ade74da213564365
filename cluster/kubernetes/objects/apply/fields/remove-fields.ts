import { type Child, joinChildren, splitValue } from './children.ts';
import { type FieldSet, intersect, isEmpty, isMember, subtract, union } from './field-set.ts';
import { listFields, withDeclaredParents } from './list-fields.ts';
import type { MergeSchema } from './merge-schema.ts';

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
  const withParents = (set: FieldSet) => withDeclaredParents(set, schema);
  const listPaths = (rest: unknown) => withParents(listFields(rest, schema));
  const all = listPaths(value);
  const candidates = withParents(lastApplied);
  const retained = union(listPaths(removeFields(value, schema, candidates)), withParents(owned));
  // An owned field keeps its ancestors alive, so do a trial removal to see what really disappears.
  const rest = removeFields(value, schema, subtract(all, retained));
  return removeFields(value, schema, intersect(subtract(all, listPaths(rest)), candidates));
}

/**
 * Removes a set of fields from a value. A map or a list that loses its last child becomes null.
 * Upstream: structured-merge-diff typed/remove.go.
 */
function removeFields(value: unknown, schema: MergeSchema, set: FieldSet): unknown {
  if (isEmpty(set)) return value;
  const children = splitValue(value, schema);
  if (!children) return value;
  const kept = [...children].flatMap(([element, child]): [string, Child][] => {
    const node = set[element];
    if (!node) return [[element, child]];
    if (isMember(node)) return [];
    return [[element, { ...child, value: removeFields(child.value, child.schema, node) }]];
  });
  return kept.length === 0 ? null : joinChildren(kept, schema);
}
