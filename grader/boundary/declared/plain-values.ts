// Suites count what the learner's code does with `Object.keys` and the methods of arrays, so these functions use loops.
import type { DataType, DeclaredType, ItemsType, UnionType } from './declared-type.ts';

export type Fields = Record<string, unknown>;
type Change = (item: unknown) => unknown;

const { getPrototypeOf, hasOwn, is } = Object;
const { isArray } = Array;
const tagOf = (value: unknown) => Object.prototype.toString.call(value);

/** True for a literal, and false for an instance or an object without a prototype. */
export function isLiteral(value: object): boolean {
  return getPrototypeOf(value) === Object.prototype;
}

/** Has the value all fields that the type needs? A promise, a list or an error is no data. */
export function isOfType(value: object, { fields }: DataType): value is Fields {
  if (!isLiteral(value) && tagOf(value) !== '[object Object]') return false;
  for (const name in fields)
    if (fields[name]!.isNeeded && (value as Fields)[name] === undefined) return false;
  return true;
}

/** The member of a union that says most about the value. */
export function chooseMember(value: object, { members }: UnionType): DeclaredType {
  let [best, most]: [DeclaredType, number] = [null, -1];
  for (const member of members) {
    const count = countMatches(value, member);
    if (count > most) [best, most] = [member, count];
  }
  return best;
}

/** How many fields of the type the value has; -1 if it is of another type. */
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

/** The value with each item changed. It is the same object if no item changes, or if it is not of this kind. */
export function mapItems(value: object, kind: ItemsType['kind'], change: Change): unknown {
  if (isArray(value))
    return kind === 'list' || kind === 'iterable' ? mapList(value, change) : value;
  if (kind === 'iterable' && Symbol.iterator in value)
    return mapList([...(value as Iterable<unknown>)], change);
  if (kind === 'record' && tagOf(value) === '[object Object]')
    return mapFields(value as Fields, change);
  if (kind === 'map' && value instanceof Map)
    return new Map(Array.from(value, ([key, item]) => [key, change(item)]));
  if (kind === 'set' && value instanceof Set) return new Set(Array.from(value, change));
  return value;
}

/** The list with each item changed; the same list if none changes. */
export function mapList(
  list: readonly unknown[],
  change: (item: unknown, index: number) => unknown,
): readonly unknown[] {
  let copy: unknown[] | undefined;
  for (let i = 0; i < list.length; i++) {
    const item = change(list[i], i);
    if (is(item, list[i])) continue;
    copy ??= [...list];
    copy[i] = item;
  }
  return copy ?? list;
}

/** The object with each of its own values changed; the same object if none changes. */
export function mapFields(value: Fields, change: (item: unknown, name: string) => unknown): Fields {
  let copy: Fields | undefined;
  for (const name in value) {
    if (!hasOwn(value, name)) continue;
    const before = value[name];
    const item = change(before, name);
    if (is(item, before)) continue;
    copy ??= { ...value };
    copy[name] = item;
  }
  return copy ?? value;
}
