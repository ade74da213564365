// The words in which the rules of Pods are written down as tables. Errors come in the order of a table, which is upstream's.
import type { FieldError } from 'course/kit';
import {
  duplicateValue,
  forbiddenValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import type { TextFormat } from '../fields/text-formats.ts';

/** What is wrong with the value at `field`. */
export type Rule<Value> = (field: string, value: Value) => FieldError[];

/** A rule for some fields of an object. It also sees the object, for fields that depend on each other. */
export type Rules<T> = {
  readonly [Name in keyof T]?: (
    field: string,
    value: T[Name] | undefined,
    owner: T,
  ) => FieldError[];
};

/** The largest number of 32 bits. */
export const largestInt32 = 2 ** 31 - 1;

/** The rule of an object, which may be missing. */
export function fields<T extends object>(rules: Rules<T>): Rule<T | undefined> {
  const names = Object.keys(rules) as (keyof T & string)[];
  return (field, owner) =>
    owner ? names.flatMap((name) => rules[name]!(`${field}.${name}`, owner[name], owner)) : [];
}

/** The rule of a list, from that of its entries. `before` are the entries above one. */
export function each<T>(
  rule: (field: string, entry: T, before: readonly T[]) => FieldError[],
): Rule<readonly T[] | undefined> {
  return (field, list = []) =>
    list.flatMap((entry, i) => rule(`${field}[${i}]`, entry, list.slice(0, i)));
}

/** A text that has this format, if it is there. */
export function text(format: TextFormat): Rule<string | undefined> {
  return (field, value) => (value === undefined ? [] : validateString(field, value, format));
}

/** A text that has this format. One that is missing counts as empty. */
export function givenText(format: TextFormat): Rule<string | undefined> {
  return (field, value = '') => validateString(field, value, format);
}

/** One of these words, if it is there. */
export function choice(...words: readonly string[]): Rule<string | undefined> {
  return (field, value) => validateEnum(field, value, words);
}

/** A number in this range, if it is there. */
export function between(
  least: number,
  most: number,
  detail = `must be between ${least} and ${most}, inclusive`,
): Rule<number | undefined> {
  return (field, value) =>
    invalidIf(value !== undefined && (value < least || value > most), field, value, detail);
}

/** A value that is neither missing nor empty, and then follows `rule`. */
export function required<T>(rule: Rule<T> = () => [], detail = ''): Rule<T | undefined> {
  return (field, value) =>
    !value || (Array.isArray(value) && value.length === 0)
      ? [requiredValue(field, detail)]
      : rule(field, value);
}

/** None of these fields is there. */
export function without<T extends object>(
  names: readonly string[],
  detail: string,
): Rule<T | undefined> {
  return (field, owner) =>
    names.flatMap((name) => forbiddenIf(owner && name in owner, `${field}.${name}`, detail));
}

/** `Invalid value`, if `isWrong`. */
export function invalidIf(
  isWrong: unknown,
  field: string,
  value: unknown,
  detail: string,
): FieldError[] {
  return isWrong ? [invalidValue(field, value, detail)] : [];
}

/** `Forbidden`, if `isWrong`. */
export function forbiddenIf(isWrong: unknown, field: string, detail: string): FieldError[] {
  return isWrong ? [forbiddenValue(field, detail)] : [];
}

/** `Required value`, if `isMissing`. */
export function requiredIf(isMissing: unknown, field: string, detail = ''): FieldError[] {
  return isMissing ? [requiredValue(field, detail)] : [];
}

/** `Duplicate value`, if `isRepeated`. */
export function repeatedIf(isRepeated: unknown, field: string, value: unknown): FieldError[] {
  return isRepeated ? [duplicateValue(field, value)] : [];
}

/** Only the first of the `ways` that an object has is looked at. The others are one too many. */
export function oneOf<T extends object>(ways: Rules<T>, what: string): Rule<T> {
  const names = Object.keys(ways) as (keyof T & string)[];
  return (field, owner) => {
    const [first, ...others] = names.filter((name) => owner[name]);
    if (!first) return [requiredValue(field, `must specify a ${what} type`)];
    return [
      ...ways[first]!(`${field}.${first}`, owner[first], owner),
      ...without(others, `may not specify more than 1 ${what} type`)(field, owner),
    ];
  };
}
