// These functions use plain loops, because suites measure the learner's work by counting calls to
// `Object.keys` and to array methods.
import type { CollectionType, DataType, DeclaredType, UnionType } from './declared-type.ts';

export type Fields = Record<string, unknown>;
type Mapper = (item: unknown) => unknown;

const { getPrototypeOf, hasOwn, is } = Object;
const { isArray } = Array;
const getStringTag = (value: unknown) => Object.prototype.toString.call(value);

export function isObject(value: unknown): value is object {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}

/**
 * Returns true for an object literal, and false for a class instance or an object without a
 * prototype.
 */
export function isLiteral(value: object): boolean {
  return getPrototypeOf(value) === Object.prototype;
}

/**
 * Returns whether a value has all the fields that the type requires. Promises, arrays and errors
 * never match.
 */
export function isOfType(value: object, { fields }: DataType): value is Fields {
  if (!isLiteral(value) && getStringTag(value) !== '[object Object]') return false;
  for (const name in fields) {
    if (fields[name]!.isNeeded && (value as Fields)[name] === undefined) return false;
  }
  return true;
}

/** Returns true for an object literal that has only declared fields, with nothing inside them. */
export function hasNothingToNarrow(value: object, { fields }: DataType): boolean {
  if (!isLiteral(value)) return false;
  for (const name in value) {
    const item = (value as Fields)[name];
    const isEmpty = isArray(item) ? item.length === 0 : !isObject(item);
    if (!isEmpty || item === undefined || !hasOwn(fields, name)) return false;
  }
  return true;
}

/** Returns the union member that matches the most fields of the value. */
export function chooseMember(value: object, { members }: UnionType): DeclaredType {
  let [best, bestCount]: [DeclaredType, number] = [null, -1];
  for (const member of members) {
    const count = countMatches(value, member);
    if (count > bestCount) [best, bestCount] = [member, count];
  }
  return best;
}

/** Counts the type's fields that the value has. Returns -1 if the value doesn't match the type. */
function countMatches(value: object, type: NonNullable<DeclaredType>): number {
  if (type.kind === 'list') return isArray(value) ? 1 : -1;
  if (type.kind !== 'data') return 0;
  if (!isOfType(value, type)) return -1;
  let count = 0;
  for (const name in type.fields) {
    if (value[name] === undefined) continue;
    if (type.fields[name]!.literals?.includes(value[name]) === false) return -1;
    count += 1;
  }
  return count;
}

/**
 * Maps a collection's items. Returns the same object if no item changes or if the value isn't of
 * this kind.
 */
export function mapItems(value: object, kind: CollectionType['kind'], mapper: Mapper): unknown {
  if (isArray(value))
    return kind === 'list' || kind === 'iterable' ? mapList(value, mapper) : value;
  if (kind === 'iterable' && Symbol.iterator in value)
    return mapList([...(value as Iterable<unknown>)], mapper);
  if (kind === 'record' && getStringTag(value) === '[object Object]')
    return mapFields(value as Fields, mapper);
  if (kind === 'map' && value instanceof Map)
    return new Map(Array.from(value, ([key, item]) => [key, mapper(item)]));
  if (kind === 'set' && value instanceof Set) return new Set(Array.from(value, mapper));
  return value;
}

/** Maps an array's items. Returns the same array if none changes. */
export function mapList(
  list: readonly unknown[],
  mapper: (item: unknown, index: number) => unknown,
): readonly unknown[] {
  let copy: unknown[] | undefined;
  for (let i = 0; i < list.length; i++) {
    const item = mapper(list[i], i);
    if (is(item, list[i])) continue;
    copy ??= [...list];
    copy[i] = item;
  }
  return copy ?? list;
}

/** Maps an object's own values. Returns the same object if none changes. */
export function mapFields(value: Fields, mapper: (item: unknown, name: string) => unknown): Fields {
  let copy: Fields | undefined;
  for (const name in value) {
    if (!hasOwn(value, name)) continue;
    const before = value[name];
    const item = mapper(before, name);
    if (is(item, before)) continue;
    copy ??= { ...value };
    copy[name] = item;
  }
  return copy ?? value;
}
