import { atomicSchema, type MergeSchema } from './merge-schema.ts';

/** An object's field, a map entry or a list item. */
export interface Child {
  readonly value: unknown;
  readonly schema: MergeSchema;
  /**
   * True if `value` is an array of items that share one key. That's invalid, but it occurs in real
   * clusters.
   */
  readonly isRepeated?: boolean;
}

/** Keyed by path element. */
export type Children = ReadonlyMap<string, Child>;

/**
 * Splits a value into its children, or returns undefined if it's atomic. Null fields count as
 * missing.
 */
export function splitValue(value: unknown, schema: MergeSchema): Children | undefined {
  if (schema.form === 'whole' || typeof value !== 'object' || value === null) return undefined;
  if (Array.isArray(value)) return schema.form === 'list' ? splitList(value, schema) : undefined;
  if (schema.form === 'list') return undefined;
  const fields = Object.entries(value).filter(([, entry]) => entry !== undefined && entry !== null);
  return new Map(
    fields.map(([name, entry]) => [`f:${name}`, { value: entry, schema: schema.find(name) }]),
  );
}

/** Reassembles a list or an object from its children. */
export function joinChildren(
  children: Iterable<readonly [string, Child]>,
  isList: boolean,
): unknown {
  const entries = [...children];
  if (!isList)
    return Object.fromEntries(entries.map(([name, { value }]) => [name.slice(2), value]));
  return entries.flatMap(([, { value, isRepeated }]) => (isRepeated ? value : [value]));
}

/** Returns a list item's path element: its keys, or its value if the list has no keys. */
export function toPathElement(entry: unknown, { keys }: MergeSchema): string {
  if (keys.length === 0) return `v:${JSON.stringify(entry)}`;
  const fields = entry as Readonly<Record<string, unknown>>;
  const values = [...keys].sort().map((key) => [key, fields[key] ?? keyDefaults[key]]);
  return `k:${JSON.stringify(Object.fromEntries(values))}`;
}

/** Defaults for keys that may be omitted. */
const keyDefaults: Readonly<Record<string, unknown>> = { protocol: 'TCP' };

function splitList(list: readonly unknown[], schema: MergeSchema): Children {
  const groups = new Map<string, unknown[]>();
  for (const entry of list) {
    const name = toPathElement(entry, schema);
    groups.set(name, [...(groups.get(name) ?? []), entry]);
  }
  return new Map(
    [...groups].map(([name, entries]) => [
      name,
      entries.length === 1
        ? { value: entries[0], schema: schema.find(name) }
        : { value: entries, schema: atomicSchema, isRepeated: true },
    ]),
  );
}
