import { isObject } from 'course/kit';
import { toPathElement } from './children.ts';
import { formatElement } from './field-set.ts';
import type { MergeSchema } from './merge-schema.ts';

/**
 * Describes each place where an applied value doesn't fit its schema: a wrong type, an unknown
 * field, or a list item with a missing or duplicate key. Null fits every type.
 * Upstream: structured-merge-diff typed/validate.go.
 */
export function validateApplied(value: unknown, schema: MergeSchema): string[] {
  if (value === null || value === undefined) return [];
  const mismatch = describeMismatch(value, schema);
  if (mismatch) return [`: ${mismatch}`];
  if (schema.type === 'list') return validateList(value as unknown[], schema);
  const hasTypedFields = schema.type === 'map' || schema.fields !== undefined;
  return hasTypedFields && isObject(value) ? validateMap(value, schema) : [];
}

function describeMismatch(value: unknown, { type }: MergeSchema): string | undefined {
  if (type === 'string' && typeof value !== 'string')
    return `expected string, got &value.valueUnstructured{Value:${JSON.stringify(value)}}`;
  if (type === 'numeric' && typeof value !== 'number')
    return `expected numeric (int or float), got ${formatGoType(value)}`;
  const isWrong =
    (type === 'boolean' && typeof value !== 'boolean') ||
    (type === 'scalar' && typeof value === 'object') ||
    (type === 'list' && !Array.isArray(value)) ||
    (type === 'map' && !isObject(value));
  if (!isWrong) return undefined;
  return `expected ${type === 'scalar' ? 'any scalar' : type}, got &{${formatGoValue(value)}}`;
}

function validateMap(map: Readonly<Record<string, unknown>>, schema: MergeSchema): string[] {
  const errors: string[] = [];
  for (const name of Object.keys(map)) {
    const field = schema.fields?.get(name) ?? schema.element;
    if (!field) return [...errors, `.${name}: field not declared in schema`];
    for (const error of validateApplied(map[name], field)) errors.push(`.${name}${error}`);
  }
  return errors;
}

function validateList(list: readonly unknown[], schema: MergeSchema): string[] {
  const errors: string[] = [];
  const seen = new Set<string>();
  for (const [i, item] of list.entries()) {
    const element = schema.isAtomic ? undefined : toPathElement(item, schema);
    if (element) {
      const problem = describeUnidentifiable(item, element, schema);
      if (problem) return [...errors, `: element ${i}: ${problem}`];
      if (seen.has(element)) errors.push(`: duplicate entries for key ${formatElement(element)}`);
      seen.add(element);
    }
    for (const error of validateApplied(item, schema.element!))
      errors.push(`${element ? formatElement(element) : `[${i}]`}${error}`);
  }
  return errors;
}

function describeUnidentifiable(
  item: unknown,
  element: string,
  { keys = [] }: MergeSchema,
): string | undefined {
  if (keys.length === 0) {
    if (Array.isArray(item)) return 'not supported: associative list with lists as elements';
    if (typeof item !== 'object') return undefined;
    return `associative list without keys has an element that's ${item ? 'a map type' : 'an explicit null'}`;
  }
  if (!isObject(item))
    return `associative list with keys may not have ${item === null ? 'a null element' : 'non-map elements'}`;
  if (element !== 'k:{}') return undefined;
  return `associative list with keys has an element that omits all key fields [${keys.map((key) => JSON.stringify(key)).join(' ')}] (and doesn't have default values for any key fields)`;
}

function formatGoType(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}';
  if (isObject(value)) return 'map[string]interface {}';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

/** Formats a value as Go's `%v` does. */
function formatGoValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatGoValue).join(' ')}]`;
  if (!isObject(value)) return String(value ?? '<nil>');
  const names = Object.keys(value).sort();
  return `map[${names.map((name) => `${name}:${formatGoValue(value[name])}`).join(' ')}]`;
}
