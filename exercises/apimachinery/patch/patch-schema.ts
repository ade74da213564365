import type { FieldSchema, PatchSchema } from 'course/kit';
import type { ApiField, ApiType } from '../schema/api-type.ts';
import { findFieldType, listFields } from '../schema/schema.ts';

const known = new Map<ApiType, PatchSchema>();

/** What a strategic merge patch must know of a type: which lists are merged, and by which key. */
export function readPatchSchema(type: ApiType): PatchSchema {
  const before = known.get(type);
  if (before) return before;
  const schema = new Map<string, FieldSchema>();
  // Kept before it is full: a type can have fields of its own type.
  known.set(type, schema);
  for (const field of listFields(type).values()) schema.set(field.name, readFieldSchema(field));
  return schema;
}

function readFieldSchema(field: ApiField): FieldSchema {
  const { strategy, keys } = field.patch;
  const [mergeKey] = keys;
  const type = field.shape === 'map' ? undefined : findFieldType(field);
  return {
    strategy,
    ...(mergeKey !== undefined && { mergeKey }),
    ...(type && { fields: readPatchSchema(type) }),
  };
}
