// Combinators for writing validation as tables of rules. Errors are reported in table order, which
// matches upstream's.

import type { FieldError } from 'course/kit';
import { requiredValue, validateEnum, validateString } from '#apimachinery';
import type { TextFormat } from './text-formats.ts';
import { forbiddenIf, invalidIf } from './validators.ts';

/** Validates the value at a field path. */
export type Rule<Value> = (path: string, value: Value) => FieldError[];

/**
 * A rule for each field to validate. A rule also receives the parent object, for fields that depend
 * on each other.
 */
export type Rules<T> = {
  readonly [Name in keyof T]?: (
    path: string,
    value: T[Name] | undefined,
    parent: T,
  ) => FieldError[];
};

export const maxInt32 = 2 ** 31 - 1;

/** Creates a rule for an optional object from the rules for its fields. */
export function fields<T extends object>(rules: Rules<T>): Rule<T | undefined> {
  const names = Object.keys(rules) as (keyof T & string)[];
  return (path, parent) =>
    parent ? names.flatMap((name) => rules[name]!(`${path}.${name}`, parent[name], parent)) : [];
}

/**
 * Creates a rule for a list from the rule for its entries. `earlier` holds the preceding entries.
 */
export function each<T>(
  rule: (path: string, entry: T, earlier: readonly T[]) => FieldError[],
): Rule<readonly T[] | undefined> {
  return (path, list = []) =>
    list.flatMap((entry, i) => rule(`${path}[${i}]`, entry, list.slice(0, i)));
}

/** Requires a string to have this format, if it's set. */
export function optionalString(format: TextFormat): Rule<string | undefined> {
  return (path, value) => (value === undefined ? [] : validateString(path, value, format));
}

/** Requires a string to have this format. A missing one counts as ''. */
export function validString(format: TextFormat): Rule<string | undefined> {
  return (path, value = '') => validateString(path, value, format);
}

/** Requires a string to be one of these values, if it's set. */
export function enumOf(...values: readonly string[]): Rule<string | undefined> {
  return (path, value) => validateEnum(path, value, values);
}

/** Requires a number to be in this inclusive range, if it's set. */
export function between(
  min: number,
  max: number,
  detail = `must be between ${min} and ${max}, inclusive`,
): Rule<number | undefined> {
  return (path, value) =>
    invalidIf(value !== undefined && (value < min || value > max), path, value, detail);
}

/** Requires a value to be set and non-empty, and then applies `rule`. */
export function required<T>(rule: Rule<T> = () => [], detail = ''): Rule<T | undefined> {
  return (path, value) =>
    !value || (Array.isArray(value) && value.length === 0)
      ? [requiredValue(path, detail)]
      : rule(path, value);
}

/** Forbids all of these fields. */
export function forbiddenFields<T extends object>(
  names: readonly string[],
  detail: string,
): Rule<T | undefined> {
  return (path, parent) =>
    names.flatMap((name) => forbiddenIf(parent && name in parent, `${path}.${name}`, detail));
}

/**
 * Requires exactly one of the `variants`. Only the first one that's set is validated; any others
 * are forbidden.
 */
export function oneOf<T extends object>(variants: Rules<T>, noun: string): Rule<T> {
  const names = Object.keys(variants) as (keyof T & string)[];
  return (path, parent) => {
    const [first, ...others] = names.filter((name) => parent[name]);
    if (!first) return [requiredValue(path, `must specify a ${noun} type`)];
    return [
      ...variants[first]!(`${path}.${first}`, parent[first], parent),
      ...forbiddenFields(others, `may not specify more than 1 ${noun} type`)(path, parent),
    ];
  };
}
