import { isObject } from 'course/kit';
import { type Children, splitValue } from './children.ts';
import { createNode, type FieldSet, isEmpty, isMember, mapNodes, noFields } from './field-set.ts';
import { findChildSchema, findDeclaredField, type MergeSchema } from './merge-schema.ts';

/**
 * Returns the fields that a manager owns after applying this value: all leaves, nulls and empty
 * maps, and every map entry and list item.
 * Upstream: structured-merge-diff typed/tofieldset.go.
 */
export function listFields(value: unknown, schema: MergeSchema): FieldSet {
  return listChildren(splitValue(value, schema) ?? new Map());
}

function listChildren(children: Children): FieldSet {
  const set: Record<string, FieldSet> = {};
  for (const [element, { value, schema, isDeclared }] of children) {
    const below = typeof value === 'object' ? splitValue(value, schema) : undefined;
    const isOwned = !isDeclared || (below?.size === 0 && isObject(value));
    const node = below ? createNode(isOwned, listChildren(below)) : noFields;
    if (node) set[element] = node;
  }
  return set;
}

/**
 * Adds the struct fields that lead to a set's paths. They exist only as long as their contents do.
 * Upstream: structured-merge-diff fieldpath/set.go, EnsureNamedFieldsAreMembers.
 */
export function withDeclaredParents(set: FieldSet, schema: MergeSchema): FieldSet {
  return mapNodes(set, (node, element) => {
    if (isEmpty(node)) return node;
    const isIncluded = isMember(node) || findDeclaredField(schema, element) !== undefined;
    return createNode(isIncluded, withDeclaredParents(node, findChildSchema(schema, element)));
  });
}
