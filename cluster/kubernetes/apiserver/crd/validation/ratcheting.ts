import { isObject } from 'course/kit';
import { isSameJson } from '../../../objects/apply/fields/compare-values.ts';
import type { Schema } from '../schema.ts';
import { getEntryKey } from './list-types.ts';

// Ratcheting lets an update keep invalid values that it doesn't change, so that objects can still
// be updated after their schema has become stricter.
// Upstream: apiextensions-apiserver pkg/apiserver/validation/ratcheting.go, and apiserver
// pkg/cel/common/equality.go.

/** Returns the stored value of an object's field, or undefined if the schema doesn't describe it. */
export function findOldField(old: unknown, schema: Schema, name: string): unknown {
  const isCorrelated =
    findDeclaredSchema(schema, name) && isObject(old) && Object.hasOwn(old, name);
  return isCorrelated ? old[name] : undefined;
}

/** Returns the stored value of each list item. Only items with keys can be matched to one. */
export function findOldItems(items: readonly unknown[], old: unknown, schema: Schema): unknown[] {
  if (schema['x-kubernetes-list-type'] !== 'map' || !Array.isArray(old)) return [];
  const keyOf = (item: unknown) => JSON.stringify(getEntryKey(item, schema));
  const stored = new Map(old.map((each) => [keyOf(each), each]));
  return items.map((each) => stored.get(keyOf(each)));
}

/**
 * Returns true if a value equals the stored one, apart from the order of items with keys. As
 * upstream, an object with a field that its schema doesn't describe always counts as changed.
 */
export function isUnchanged(value: unknown, old: unknown, schema: Schema): boolean {
  if (Array.isArray(value) && schema['x-kubernetes-list-type'] === 'map') {
    if (!Array.isArray(old) || old.length !== value.length) return false;
    const oldItems = findOldItems(value, old, schema);
    return value.every((each, i) => isUnchanged(each, oldItems[i], schema.items ?? {}));
  }
  if (!isObject(value) || !isObject(old)) return isSameJson(value, old);
  const names = Object.keys(value);
  return (
    names.length === Object.keys(old).length &&
    names.every((name) => {
      const fieldSchema = findDeclaredSchema(schema, name);
      return fieldSchema && isUnchanged(value[name], findOldField(old, schema, name), fieldSchema);
    })
  );
}

function findDeclaredSchema(schema: Schema, name: string): Schema | undefined {
  const { properties = {}, additionalProperties: additional } = schema;
  if (Object.hasOwn(properties, name)) return properties[name];
  return typeof additional === 'object' ? additional : undefined;
}
