import { splitValue } from './children.ts';
import { extendPath, type FieldSet } from './field-set.ts';
import type { MergeSchema } from './merge-schema.ts';

/**
 * Returns the fields that a manager owns after applying this value: all leaves, and every map entry
 * and list item.
 * Upstream: structured-merge-diff typed/tofieldset.go.
 */
export function listFields(value: unknown, schema: MergeSchema, path = ''): FieldSet {
  const paths = new Set<string>();
  walk(value, schema, path, (childPath, isOwned) => isOwned && paths.add(childPath));
  return paths;
}

/**
 * Returns all struct fields, whether or not they're leaves. They exist only as long as their
 * contents do.
 */
export function listNamedFields(value: unknown, schema: MergeSchema): FieldSet {
  const paths = new Set<string>();
  walk(value, schema, '', (path, _, isNamed) => isNamed && paths.add(path));
  return paths;
}

type Visit = (path: string, isOwned: boolean, isNamed: boolean) => void;

function walk(value: unknown, schema: MergeSchema, path: string, visit: Visit): void {
  const isNamed = schema.form === 'fields' || schema.form === 'unknown';
  for (const [element, child] of splitValue(value, schema) ?? []) {
    const childPath = extendPath(path, element);
    const grandchildren = splitValue(child.value, child.schema);
    const isEmptyObject = grandchildren?.size === 0 && !Array.isArray(child.value);
    visit(childPath, !isNamed || !grandchildren || isEmptyObject, isNamed);
    walk(child.value, child.schema, childPath, visit);
  }
}
