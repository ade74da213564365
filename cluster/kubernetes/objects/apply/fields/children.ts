import { isObject } from 'course/kit';
import { atomicSchema, type MergeSchema, untypedSchema } from './merge-schema.ts';

/** An object's field, a map entry or a list item. */
export interface Child {
  readonly value: unknown;
  readonly schema: MergeSchema;
  /** True for a field that a struct declares. */
  readonly isDeclared?: boolean;
  /**
   * True if `value` is an array of items that share one key. That's invalid, but it occurs in real
   * clusters.
   */
  readonly isRepeated?: boolean;
}

/** Keyed by path element. */
export type Children = ReadonlyMap<string, Child>;

/** Splits a value into its children, or returns undefined if it's atomic or null. */
export function splitValue(value: unknown, schema: MergeSchema): Children | undefined {
  if (schema.isAtomic) return undefined;
  if (schema.type === 'list') return Array.isArray(value) ? splitList(value, schema) : undefined;
  if (!isObject(value)) return undefined;
  const children = new Map<string, Child>();
  for (const name of Object.keys(value)) {
    if (value[name] === undefined) continue;
    const declared = schema.fields?.get(name);
    children.set(`f:${name}`, {
      value: value[name],
      schema: declared ?? schema.element ?? untypedSchema,
      isDeclared: declared !== undefined,
    });
  }
  return children;
}

/** Reassembles a list or an object from its children. */
export function joinChildren(
  children: Iterable<readonly [string, Child]>,
  { type }: MergeSchema,
): unknown {
  const entries = [...children];
  if (type !== 'list')
    return Object.fromEntries(entries.map(([name, { value }]) => [name.slice(2), value]));
  return entries.flatMap(([, { value, isRepeated }]) => (isRepeated ? value : [value]));
}

/** Returns a list item's path element: its keys, or its value if the list has no keys. */
export function toPathElement(item: unknown, { keys = [], element }: MergeSchema): string {
  if (keys.length === 0) return `v:${JSON.stringify(item)}`;
  const fields = isObject(item) ? item : {};
  const values: Record<string, unknown> = {};
  for (const key of keys)
    values[key] = fields[key] === undefined ? element?.fields?.get(key)?.default : fields[key];
  return `k:${JSON.stringify(values)}`;
}

function splitList(list: readonly unknown[], schema: MergeSchema): Children {
  const children = new Map<string, Child>();
  const itemSchema = schema.element ?? untypedSchema;
  for (const item of list) {
    const element = toPathElement(item, schema);
    const first = children.get(element);
    if (!first) children.set(element, { value: item, schema: itemSchema });
    else if (first.isRepeated) (first.value as unknown[]).push(item);
    else
      children.set(element, { value: [first.value, item], schema: atomicSchema, isRepeated: true });
  }
  return children;
}
