import type { FieldSchema, PatchSchema } from 'course/kit';

/** Builds a schema from the patch strategy of each field. */
export function createSchema(fields: Readonly<Record<string, FieldSchema>>): PatchSchema {
  return new Map(Object.entries(fields));
}

/** Describes a list of objects that are merged by a key. */
export function keyedList(
  mergeKey: string,
  fields?: Readonly<Record<string, FieldSchema>>,
): FieldSchema {
  return { strategy: 'merge', mergeKey, ...(fields && { fields: createSchema(fields) }) };
}

/** A list of primitives that is merged. */
export const primitiveList: FieldSchema = { strategy: 'merge' };

/** A list that is replaced entirely. */
export const replacedList: FieldSchema = { strategy: 'replace' };

/** Describes a nested object. */
export function objectOf(fields: Readonly<Record<string, FieldSchema>>): FieldSchema {
  return { strategy: 'merge', fields: createSchema(fields) };
}
