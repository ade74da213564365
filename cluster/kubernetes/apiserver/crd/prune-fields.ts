import { isObject } from 'course/kit';
import { findFieldSchema, type Schema } from './schema.ts';

/**
 * Returns a value without the fields that aren't in its schema, and calls `onPruned` with each
 * one's path.
 * Upstream: apiextensions-apiserver pkg/apiserver/schema/pruning/algorithm.go.
 */
export function pruneFields(
  value: unknown,
  schema: Schema,
  onPruned: (path: string) => void,
  path = '',
): unknown {
  if (typeof value !== 'object' || keepsEverything(schema)) return value;
  if (Array.isArray(value)) {
    // Preserving unknown fields also applies to a list's items.
    const itemSchema =
      schema.items ?? (schema['x-kubernetes-preserve-unknown-fields'] ? schema : {});
    return value.map((child, index) =>
      pruneFields(child, itemSchema, onPruned, `${path}[${index}]`),
    );
  }
  if (!isObject(value)) return value;
  const kept: [string, unknown][] = [];
  for (const name of Object.keys(value)) {
    const fieldPath = path ? `${path}.${name}` : name;
    const fieldSchema = findFieldSchema(schema, name);
    if (fieldSchema) kept.push([name, pruneFields(value[name], fieldSchema, onPruned, fieldPath)]);
    else onPruned(fieldPath);
  }
  return Object.fromEntries(kept);
}

/** Such a value isn't copied, which matters for `metadata` with its large `managedFields`. */
function keepsEverything(schema: Schema): boolean {
  const describesChildren =
    schema.properties ||
    schema.additionalProperties ||
    schema.items ||
    schema['x-kubernetes-embedded-resource'];
  return !describesChildren && schema['x-kubernetes-preserve-unknown-fields'] === true;
}

/** The fields that every object has, regardless of its schema. */
const standardFields = {
  apiVersion: {},
  kind: {},
  metadata: { 'x-kubernetes-preserve-unknown-fields': true },
};

/** Adds `apiVersion`, `kind` and `metadata` to an object's schema. */
export function withStandardFields(schema: Schema): Schema {
  return { ...schema, properties: { ...schema.properties, ...standardFields } };
}
