import { isObject } from 'course/kit';
import { findFieldSchema, type Schema } from './schema.ts';

/**
 * A value without the fields that its schema does not know. Their paths are told to `found`.
 * Upstream: apiextensions-apiserver pkg/apiserver/schema/pruning/algorithm.go.
 */
export function pruneFields(
  value: unknown,
  schema: Schema,
  found: (path: string) => void,
  path = '',
): unknown {
  if (Array.isArray(value)) {
    // Where all fields are kept, those in lists are, too.
    const entry = schema.items ?? (schema['x-kubernetes-preserve-unknown-fields'] ? schema : {});
    return value.map((each, index) => pruneFields(each, entry, found, `${path}[${index}]`));
  }
  if (!isObject(value)) return value;
  const kept = Object.entries(value).flatMap(([name, each]) => {
    const place = path ? `${path}.${name}` : name;
    const known = findFieldSchema(schema, name);
    if (!known) found(place);
    return known ? [[name, pruneFields(each, known, found, place)]] : [];
  });
  return Object.fromEntries(kept);
}

/** What every object has, whatever its schema says. */
const common = {
  apiVersion: {},
  kind: {},
  metadata: { 'x-kubernetes-preserve-unknown-fields': true },
};

/** The schema of a whole object. */
export function completeSchema(schema: Schema): Schema {
  return { ...schema, properties: { ...schema.properties, ...common } };
}
