import type { ApiField, ApiType } from '#apimachinery';
import { findFieldType, listFields } from '#apimachinery';

/**
 * Describes how server-side apply merges a value and tracks its ownership.
 * Upstream: structured-merge-diff schema/elements.go.
 */
export interface MergeSchema {
  /** With `any`, an object is treated as a map, and a list is atomic. */
  readonly type: 'string' | 'numeric' | 'boolean' | 'scalar' | 'map' | 'list' | 'any';
  /** Whether a map or a list is replaced and owned as a whole. */
  readonly isAtomic?: boolean;
  /** A struct's declared fields. */
  readonly fields?: ReadonlyMap<string, MergeSchema>;
  /** The schema of a list's items, or of a map's undeclared fields if it allows any. */
  readonly element?: MergeSchema | undefined;
  /** The fields that identify a list item, sorted. If empty, its value identifies it. */
  readonly keys?: readonly string[];
  /** The value that this field counts as when it's a list item's key and is omitted. */
  readonly default?: unknown;
}

export const atomicSchema: MergeSchema = { type: 'any', isAtomic: true };

/** Deeper values are atomic. Managers don't share them in practice, and each level takes stack. */
const maxTrackedDepth = 50;

/** The schema of a value that may have any shape. */
export const untypedSchema: MergeSchema = createUntypedSchema(0);

function createUntypedSchema(depth: number): MergeSchema {
  if (depth > maxTrackedDepth) return atomicSchema;
  return { type: 'any', element: createUntypedSchema(depth + 1) };
}

/** Returns the schema of the child that a path element refers to. */
export function findChildSchema(schema: MergeSchema, element: string): MergeSchema {
  return findDeclaredField(schema, element) ?? schema.element ?? untypedSchema;
}

/** Returns undefined if the path element is a map's entry or a list's item. */
export function findDeclaredField(schema: MergeSchema, element: string): MergeSchema | undefined {
  return schema.fields?.get(element.slice(2));
}

const typeSchemas = new Map<ApiType, MergeSchema>();

/** Returns the schema of a built-in type. */
export function getTypeSchema(type: ApiType): MergeSchema {
  const cached = typeSchemas.get(type);
  if (cached) return cached;
  const fields = new Map<string, MergeSchema>();
  const schema: MergeSchema = { type: 'map', isAtomic: type.atomic ?? false, fields };
  // Cache it before filling it in, because a type can contain itself.
  typeSchemas.set(type, schema);
  for (const [name, field] of listFields(type)) fields.set(name, getFieldSchema(field));
  return schema;
}

const scalarTypes: Readonly<Record<string, MergeSchema['type']>> = {
  string: 'string',
  bytes: 'string',
  Duration: 'string',
  bool: 'boolean',
  int32: 'numeric',
  int64: 'numeric',
  double: 'numeric',
  IntOrString: 'scalar',
  MicroTime: 'scalar',
  Quantity: 'scalar',
  Time: 'scalar',
};

function getFieldSchema(field: ApiField): MergeSchema {
  const { shape, apply } = field;
  if (field.orBool) return atomicSchema;
  const type = findFieldType(field);
  const isAtomic = apply.strategy === 'replace';
  const element = type
    ? getTypeSchema(type)
    : { type: scalarTypes[field.type] ?? 'any', isAtomic: true };
  if (shape !== 'one') return { type: shape, isAtomic, element, keys: apply.keys.toSorted() };
  return type ? { ...element, isAtomic } : { ...element, default: findKeyDefault(field) };
}

function findKeyDefault({ name, type, isAlwaysWritten, isPointer }: ApiField): unknown {
  if (name === 'protocol') return 'TCP';
  if (!isAlwaysWritten || isPointer) return undefined;
  return type === 'string' ? '' : 0;
}
