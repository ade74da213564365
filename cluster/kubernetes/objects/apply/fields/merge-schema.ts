import type { ApiField, ApiType } from '#apimachinery';
import { findField, findFieldType, getTypeTable } from '#apimachinery';

/** Describes how server-side apply merges a value and tracks its ownership. */
export interface MergeSchema {
  /**
   * `whole`: atomic, with a single owner.
   * `fields`: a struct whose fields are owned separately.
   * `map`, `list`: entries are owned, added and removed separately.
   * `unknown`: no schema, so objects are treated as structs and everything else as atomic.
   */
  readonly form: 'whole' | 'fields' | 'map' | 'list' | 'unknown';
  /** The fields that identify a list item. If empty, items are identified by their value. */
  readonly keys: readonly string[];
  /** Returns the schema of a field or entry. */
  find(name: string): MergeSchema;
}

export const atomicSchema: MergeSchema = { form: 'whole', keys: [], find: () => atomicSchema };

/**
 * Deeper values are atomic. Managers don't share them in practice, and their paths would keep
 * getting longer.
 */
const maxTrackedDepth = 50;

const unknownSchema = createUnknownSchema(0);

/** Creates the schema for an untyped value at a nesting depth. */
function createUnknownSchema(depth: number): MergeSchema {
  const find = () => (depth < maxTrackedDepth ? createUnknownSchema(depth + 1) : atomicSchema);
  return { form: 'unknown', keys: [], find };
}

const customObjectSchema: MergeSchema = {
  ...unknownSchema,
  find: (name) =>
    name === 'metadata' ? getTypeSchema(getTypeTable().get('meta/v1.ObjectMeta')!) : unknownSchema,
};

/**
 * Returns the schema for an object of a built-in type, or for a custom resource if `type` is
 * undefined.
 */
export function getObjectSchema(type: ApiType | undefined): MergeSchema {
  return type ? getTypeSchema(type) : customObjectSchema;
}

function getTypeSchema(type: ApiType): MergeSchema {
  return {
    form: 'fields',
    keys: [],
    find: (name) => {
      const field = findField(type, name);
      return field ? getFieldSchema(field) : unknownSchema;
    },
  };
}

function getFieldSchema(field: ApiField): MergeSchema {
  const { shape, apply } = field;
  if (apply.strategy === 'replace') return atomicSchema;
  const type = findFieldType(field);
  if (shape === 'one') return type ? getTypeSchema(type) : atomicSchema;
  const entry = type && !type.atomic ? getTypeSchema(type) : atomicSchema;
  return { form: shape, keys: apply.keys, find: () => entry };
}
