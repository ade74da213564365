import { isObject } from 'course/kit';
import { printValue, sortFields, type TemplateFunction } from '../values.ts';

const sizeOf = (value: unknown) => {
  if (typeof value === 'string' || Array.isArray(value)) return value.length;
  return isObject(value) ? Object.keys(value).length : 0;
};
const list = (value: unknown): unknown[] => {
  if (Array.isArray(value)) return value;
  throw new Error(`expected a list, but got ${printValue(value) || 'nothing'}`);
};
const table = (value: unknown): Record<string, unknown> => {
  if (isObject(value)) return value as Record<string, unknown>;
  throw new Error(`expected a map, but got ${printValue(value) || 'nothing'}`);
};
const find = (place: unknown, name: unknown): unknown => {
  if (Array.isArray(place)) return place[Number(name)];
  const fields = table(place);
  return Object.hasOwn(fields, String(name)) ? fields[String(name)] : undefined;
};
const pairs = (values: readonly unknown[]) =>
  Array.from({ length: Math.ceil(values.length / 2) }, (_, index) => [
    printValue(values[2 * index]),
    values[2 * index + 1] ?? '',
  ]);

/** Functions for lists and tables. */
export const listFunctions: Readonly<Record<string, TemplateFunction>> = {
  dict: (...values) => Object.fromEntries(pairs(values)),
  first: (value) => list(value)[0],
  get: (place, name) => find(table(place), name) ?? '',
  has: (value, place) => list(place).includes(value),
  hasKey: (place, name) => Object.hasOwn(table(place), printValue(name)),
  index: (place, ...names) => names.reduce(find, place),
  join: (sign, value) =>
    [value ?? []]
      .flat()
      .filter((each) => each !== null && each !== undefined)
      .map(printValue)
      .join(printValue(sign)),
  keys: (value) => sortFields(table(value)).map(([name]) => name),
  last: (value) => list(value).at(-1),
  len: (value) => sizeOf(value),
  list: (...values) => values,
  set: (place, name, value) => {
    const fields = { value, enumerable: true, configurable: true, writable: true };
    return Object.defineProperty(table(place), printValue(name), fields);
  },
  splitList: (sign, value) => printValue(value).split(printValue(sign)),
};
