import { isObject } from 'course/kit';

/**
 * Checks whether `if` and `default` treat a value as empty: false, 0, null, or an empty string,
 * list or map.
 */
export function isEmpty(value: unknown): boolean {
  if (Array.isArray(value)) return value.length === 0;
  return isObject(value) ? Object.keys(value).length === 0 : !value;
}

/** Formats a value the way a template action prints it. */
export function formatTemplateValue(value: unknown): string {
  if (value === undefined || value === null) return '';
  if (Array.isArray(value)) return `[${value.map(formatTemplateValue).join(' ')}]`;
  if (!isObject(value)) return String(value);
  return `map[${sortedEntries(value)
    .map(([name, field]) => `${name}:${formatTemplateValue(field)}`)
    .join(' ')}]`;
}

/** Returns a map's entries sorted by key, which is the order that `range` uses. */
export function sortedEntries(map: object): [string, unknown][] {
  return Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1));
}

/**
 * Returns the key-value pairs that `range` iterates over, or undefined if the value isn't iterable.
 * A number n yields n iterations.
 */
export function getRangeEntries(value: unknown): (readonly [unknown, unknown])[] | undefined {
  if (Array.isArray(value)) return [...value.entries()];
  if (typeof value === 'number') return Array.from({ length: value }, (_, index) => [index, index]);
  return isObject(value) ? sortedEntries(value) : undefined;
}

/**
 * A function that templates can call. Its last argument may be piped in. Errors that it throws are
 * reported with the position of the call.
 */
// biome-ignore lint/suspicious/noExplicitAny: templates have no types
export type TemplateFunction = (...values: any[]) => unknown;
