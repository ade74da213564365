import { isObject } from 'course/kit';
import { formatTemplateValue, sortedEntries, type TemplateFunction } from '../values.ts';

const sizeOf = (value: unknown) => {
  if (typeof value === 'string' || Array.isArray(value)) return value.length;
  return isObject(value) ? Object.keys(value).length : 0;
};
const requireList = (value: unknown): unknown[] => {
  if (Array.isArray(value)) return value;
  throw new Error(`expected a list, but got ${formatTemplateValue(value) || 'nothing'}`);
};
const requireMap = (value: unknown): Record<string, unknown> => {
  if (isObject(value)) return value as Record<string, unknown>;
  throw new Error(`expected a map, but got ${formatTemplateValue(value) || 'nothing'}`);
};
const getElement = (collection: unknown, key: unknown): unknown => {
  if (Array.isArray(collection)) return collection[Number(key)];
  const fields = requireMap(collection);
  return Object.hasOwn(fields, String(key)) ? fields[String(key)] : undefined;
};
const toPairs = (values: readonly unknown[]) =>
  Array.from({ length: Math.ceil(values.length / 2) }, (_, index) => [
    formatTemplateValue(values[2 * index]),
    values[2 * index + 1] ?? '',
  ]);

/** Template functions for lists and maps. */
export const listFunctions: Readonly<Record<string, TemplateFunction>> = {
  dict: (...values) => Object.fromEntries(toPairs(values)),
  first: (value) => requireList(value)[0],
  get: (collection, key) => getElement(requireMap(collection), key) ?? '',
  has: (value, collection) => requireList(collection).includes(value),
  hasKey: (collection, key) => Object.hasOwn(requireMap(collection), formatTemplateValue(key)),
  index: (collection, ...keys) => keys.reduce(getElement, collection),
  join: (separator, value) =>
    [value ?? []]
      .flat()
      .filter((each) => each !== null && each !== undefined)
      .map(formatTemplateValue)
      .join(formatTemplateValue(separator)),
  keys: (value) => sortedEntries(requireMap(value)).map(([key]) => key),
  last: (value) => requireList(value).at(-1),
  len: (value) => sizeOf(value),
  list: (...values) => values,
  set: (collection, key, value) => {
    const descriptor = { value, enumerable: true, configurable: true, writable: true };
    return Object.defineProperty(requireMap(collection), formatTemplateValue(key), descriptor);
  },
  splitList: (separator, value) => formatTemplateValue(value).split(formatTemplateValue(separator)),
};
