import type { Schema } from '../schema.ts';

/**
 * The request size limit, which bounds any value that its schema doesn't.
 * Upstream: apiserver pkg/cel/common/schemas.go.
 */
const maxRequestBytes = 3 * 1024 * 1024;
const minBytesByFormat = new Map([
  ['duration', 3],
  ['date', 12],
  ['date-time', 21],
]);

/** Returns the maximum number of entries in a list or map, or undefined for other types. */
export function estimateMaxEntries({
  items,
  maxItems,
  additionalProperties: additional,
  maxProperties,
}: Schema): number | undefined {
  if (items) return maxItems ?? Math.floor((maxRequestBytes - 2) / (minJsonBytes(items) + 1));
  if (typeof additional !== 'object') return undefined;
  return maxProperties ?? Math.floor((maxRequestBytes - 2) / (minJsonBytes(additional) + 6));
}

/** Returns the maximum size of a plain string in bytes, or 0 for other types. */
export function estimateMaxStringBytes({
  type,
  format = '',
  maxLength,
  enum: choices,
}: Schema): number {
  if (type !== 'string' || format === 'byte' || minBytesByFormat.has(format)) return 0;
  if (maxLength !== undefined) return 4 * maxLength;
  return (
    choices?.reduce<number>((longest, each) => Math.max(longest, String(each).length), 0) ??
    maxRequestBytes - 2
  );
}

/** Returns how many values of this schema fit in one request. */
export function estimateMaxCardinality(schema: Schema): number {
  return Math.floor(maxRequestBytes / (minJsonBytes(schema) + 1));
}

function minJsonBytes({ type, format = '', properties = {}, required = [] }: Schema): number {
  if (type === 'string') return minBytesByFormat.get(format) ?? 2;
  if (type === 'boolean') return 4;
  if (type !== 'object' && type !== 'array') return 1;
  return Object.entries(properties)
    .filter(([name, each]) => required.includes(name) && each.default === undefined)
    .reduce((sum, [name, each]) => sum + name.length + 4 + minJsonBytes(each), 2);
}
