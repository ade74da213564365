import type { FieldSchema, PatchSchema } from 'course/kit';
import type { ApiField, ApiType } from '../schema/api-type.ts';
import { findFieldType, listFields } from '../schema/schema.ts';

const cache = new Map<ApiType, PatchSchema>();

/**
 * Returns what a strategic merge patch needs to know about a type: which lists are merged, and by
 * which key.
 */
export function getPatchSchema(type: ApiType): PatchSchema {
  const cached = cache.get(type);
  if (cached) return cached;
  const schema = new Map<string, FieldSchema>();
  // Cache the schema before filling it in, because types can be recursive.
  cache.set(type, schema);
  for (const field of listFields(type).values()) schema.set(field.name, getFieldSchema(field));
  return schema;
}

function getFieldSchema(field: ApiField): FieldSchema {
  const { strategy, keys } = field.patch;
  const [mergeKey] = keys;
  const type = field.shape === 'map' ? undefined : findFieldType(field);
  return {
    strategy,
    ...(mergeKey !== undefined && { mergeKey }),
    ...(type && { fields: getPatchSchema(type) }),
  };
}
