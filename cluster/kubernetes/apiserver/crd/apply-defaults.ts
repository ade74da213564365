import { isObject } from 'course/kit';
import { findFieldSchema, findItemSchema, type Schema } from './schema.ts';

interface DefaultingOptions {
  readonly keepsNulls?: boolean;
}

/**
 * Applies a schema's defaults to a value's missing fields. A null counts as missing unless the
 * schema allows it. If there's no default, it's dropped, unless `keepsNulls` is set.
 * Upstream: apiextensions-apiserver pkg/apiserver/schema/defaulting.
 */
export function applyDefaults(
  value: unknown,
  schema: Schema,
  options: DefaultingOptions = {},
): unknown {
  const { properties, additionalProperties, items } = schema;
  if (Array.isArray(value)) {
    if (!items) return value;
    const entries = value.map((each) => applyDefaults(each, findItemSchema(schema), options));
    return entries.some((each, i) => each !== value[i]) ? entries : value;
  }
  if (!isObject(value) || !(properties || additionalProperties)) return value;
  const declared = Object.keys(properties ?? {});
  const names = additionalProperties ? new Set([...declared, ...Object.keys(value)]) : declared;
  const changes = [...names].flatMap((name): [string, unknown][] => {
    const before = Object.hasOwn(value, name) ? value[name] : undefined;
    const after = defaultField(before, findFieldSchema(schema, name) ?? {}, options);
    return after === before ? [] : [[name, after]];
  });
  // Avoid the copy: most objects need no defaults, and some are large.
  if (changes.length === 0) return value;
  const merged = [...Object.entries(value), ...changes];
  return Object.fromEntries([...new Map(merged)].filter(([, each]) => each !== undefined));
}

/** Returns undefined if the field should be absent. */
function defaultField(value: unknown, schema: Schema, options: DefaultingOptions): unknown {
  const { default: fallback, nullable, type } = schema;
  const isTyped = type !== undefined || schema['x-kubernetes-int-or-string'];
  const isMissing = value === undefined || (value === null && isTyped && !nullable);
  if (isMissing && fallback === undefined) return options.keepsNulls ? value : undefined;
  return applyDefaults(isMissing ? structuredClone(fallback) : value, schema, options);
}
