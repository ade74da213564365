import type { Schema } from '../schema.ts';

/** Where a schema sets no limit, the size of a request does. Upstream: apiserver pkg/cel/common/schemas.go. */
const requestBytes = 3 * 1024 * 1024;
const leastByFormat = new Map([
  ['duration', 3],
  ['date', 12],
  ['date-time', 21],
]);

/** How many entries a list or map can have; undefined for other values. */
export function mostEntries({
  items,
  maxItems,
  additionalProperties: others,
  maxProperties,
}: Schema): number | undefined {
  if (items) return maxItems ?? Math.floor((requestBytes - 2) / (leastBytes(items) + 1));
  if (typeof others !== 'object') return undefined;
  return maxProperties ?? Math.floor((requestBytes - 2) / (leastBytes(others) + 6));
}

/** How many bytes a plain text can have; 0 for other values. */
export function mostLength({ type, format = '', maxLength, enum: choices }: Schema): number {
  if (type !== 'string' || format === 'byte' || leastByFormat.has(format)) return 0;
  if (maxLength !== undefined) return 4 * maxLength;
  return (
    choices?.reduce<number>((most, each) => Math.max(most, String(each).length), 0) ??
    requestBytes - 2
  );
}

/** How many values of this schema fit into one request. */
export function mostValues(schema: Schema): number {
  return Math.floor(requestBytes / (leastBytes(schema) + 1));
}

function leastBytes({ type, format = '', properties = {}, required = [] }: Schema): number {
  if (type === 'string') return leastByFormat.get(format) ?? 2;
  if (type === 'boolean') return 4;
  if (type !== 'object' && type !== 'array') return 1;
  return Object.entries(properties)
    .filter(([name, each]) => required.includes(name) && each.default === undefined)
    .reduce((sum, [name, each]) => sum + name.length + 4 + leastBytes(each), 2);
}
