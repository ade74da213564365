import { isObject } from 'course/kit';
import { findFieldSchema, findItemSchema, type Schema } from './schema.ts';

/**
 * A value with the defaults of its schema where it says nothing. A null that the schema does not allow says nothing either.
 * Upstream: apiextensions-apiserver pkg/apiserver/schema/defaulting.
 */
export function fillDefaults(value: unknown, schema: Schema): unknown {
  const { properties, additionalProperties, items } = schema;
  if (Array.isArray(value)) {
    if (!items) return value;
    const entries = value.map((each) => fillDefaults(each, findItemSchema(schema)));
    return entries.some((each, i) => each !== value[i]) ? entries : value;
  }
  if (!isObject(value) || !(properties || additionalProperties)) return value;
  const known = Object.keys(properties ?? {});
  const names = additionalProperties ? new Set([...known, ...Object.keys(value)]) : known;
  const changes = [...names].flatMap((name): [string, unknown][] => {
    const before = Object.hasOwn(value, name) ? value[name] : undefined;
    const after = fillField(before, findFieldSchema(schema, name) ?? {});
    return after === before ? [] : [[name, after]];
  });
  // Most objects are complete, and some are large.
  if (changes.length === 0) return value;
  const all = [...Object.entries(value), ...changes];
  return Object.fromEntries([...new Map(all)].filter(([, each]) => each !== undefined));
}

/** Undefined: there is no such field. */
function fillField(value: unknown, schema: Schema): unknown {
  const { default: fallback, nullable, type } = schema;
  const saysNothing = value === undefined || (value === null && type !== undefined && !nullable);
  return fillDefaults(saysNothing ? structuredClone(fallback) : value, schema);
}
