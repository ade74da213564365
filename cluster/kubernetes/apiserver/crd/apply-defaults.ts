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
  if (typeof value !== 'object' || value === null) return value;
  const { properties, additionalProperties, items } = schema;
  if (Array.isArray(value)) {
    if (!items) return value;
    const itemSchema = findItemSchema(schema);
    const entries = value.map((each) => applyDefaults(each, itemSchema, options));
    return entries.some((each, i) => each !== value[i]) ? entries : value;
  }
  if (!isObject(value) || !(properties || additionalProperties)) return value;
  const declared = Object.keys(properties ?? {});
  const names = additionalProperties ? new Set([...declared, ...Object.keys(value)]) : declared;
  const changes: [string, unknown][] = [];
  for (const name of names) {
    const before = Object.hasOwn(value, name) ? value[name] : undefined;
    // A scalar that is set stays as it is.
    if (before !== undefined && typeof before !== 'object') continue;
    const after = defaultField(before, findFieldSchema(schema, name) ?? {}, options);
    if (after !== before) changes.push([name, after]);
  }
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
  return applyDefaults(isMissing ? copyDefault(fallback) : value, schema, options);
}

function copyDefault(value: unknown): unknown {
  return typeof value === 'object' ? structuredClone(value) : value;
}
