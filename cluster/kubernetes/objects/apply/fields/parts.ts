import { type Place, whole } from './place.ts';

/** A field of an object, or an entry of a map or list. */
export interface Part {
  readonly value: unknown;
  readonly place: Place;
  /** The value is a list of entries with the same key. Nobody should write such, and clusters have them. */
  readonly isRepeated?: boolean;
}

/** Parts by how they are called in a path. */
export type Parts = ReadonlyMap<string, Part>;

/** What a value consists of; undefined when it has one owner. A field that is null counts as missing. */
export function splitValue(value: unknown, place: Place): Parts | undefined {
  if (place.form === 'whole' || typeof value !== 'object' || value === null) return undefined;
  if (Array.isArray(value)) return place.form === 'list' ? splitList(value, place) : undefined;
  if (place.form === 'list') return undefined;
  const fields = Object.entries(value).filter(([, entry]) => entry !== undefined && entry !== null);
  return new Map(
    fields.map(([name, entry]) => [`f:${name}`, { value: entry, place: place.find(name) }]),
  );
}

/** Makes a list or an object of parts again. */
export function joinParts(parts: Iterable<readonly [string, Part]>, isList: boolean): unknown {
  const entries = [...parts];
  if (!isList)
    return Object.fromEntries(entries.map(([name, { value }]) => [name.slice(2), value]));
  return entries.flatMap(([, { value, isRepeated }]) => (isRepeated ? value : [value]));
}

/** How an entry of a list is called in a path: by its keys, or by itself. */
export function nameEntry(entry: unknown, { keys }: Place): string {
  if (keys.length === 0) return `v:${JSON.stringify(entry)}`;
  const fields = entry as Readonly<Record<string, unknown>>;
  const values = [...keys].sort().map((key) => [key, fields[key] ?? keyDefaults[key]]);
  return `k:${JSON.stringify(Object.fromEntries(values))}`;
}

/** Keys that may be left out. */
const keyDefaults: Readonly<Record<string, unknown>> = { protocol: 'TCP' };

function splitList(list: readonly unknown[], place: Place): Parts {
  const groups = new Map<string, unknown[]>();
  for (const entry of list) {
    const name = nameEntry(entry, place);
    groups.set(name, [...(groups.get(name) ?? []), entry]);
  }
  return new Map(
    [...groups].map(([name, entries]) => [
      name,
      entries.length === 1
        ? { value: entries[0], place: place.find(name) }
        : { value: entries, place: whole, isRepeated: true },
    ]),
  );
}
