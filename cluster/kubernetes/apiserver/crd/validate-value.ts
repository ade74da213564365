import { type FieldError, isObject } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';
import { findFieldSchema, findItemSchema, type Schema } from './schema.ts';
import { findOldField, findOldItems, isUnchanged } from './validation/ratcheting.ts';
import { validateConstraints } from './validation/validate-constraints.ts';

/**
 * Validates a value against its schema. `old` is the stored value at the same position, and errors
 * in the parts that equal it are ignored.
 * Upstream, including the messages: kube-openapi pkg/validation/validate.
 */
export function validateValue(
  value: unknown,
  schema: Schema,
  path = '',
  old?: unknown,
): FieldError[] {
  const typeError = findTypeError(value, schema, path);
  const errors = typeError
    ? [typeError]
    : [
        ...validateConstraints(value, schema, path),
        ...validateChildren(value, schema, path, old),
        ...validateCombinators(value, schema, path),
      ];
  return errors.length > 0 && isUnchanged(value, old, schema) ? [] : errors;
}

function validateChildren(
  value: unknown,
  schema: Schema,
  path: string,
  old: unknown,
): FieldError[] {
  if (Array.isArray(value)) {
    const oldItems = findOldItems(value, old, schema);
    return value.flatMap((each, index) =>
      validateValue(each, findItemSchema(schema), `${path}[${index}]`, oldItems[index]),
    );
  }
  if (!isObject(value)) return [];
  const childPath = (name: string) => (path ? `${path}.${name}` : name);
  const missing = (schema.required ?? []).filter((name) => value[name] === undefined);
  return [
    ...missing.map((name) => requiredValue(childPath(name))),
    // Skip undefined fields: our storage layer sets `status` to undefined if an object has none.
    ...Object.entries(value).flatMap(([name, each]) =>
      each === undefined
        ? []
        : validateValue(
            each,
            findFieldSchema(schema, name) ?? {},
            childPath(name),
            findOldField(old, schema, name),
          ),
    ),
  ];
}

function findTypeError(value: unknown, schema: Schema, path: string): FieldError | undefined {
  const { nullable } = schema;
  const type = schema['x-kubernetes-int-or-string'] ? 'integer,string' : schema.type;
  const actualType = jsonTypeOf(value);
  if (actualType === 'null' && nullable) return undefined;
  if (schema['x-kubernetes-int-or-string'] && ['integer', 'string'].includes(actualType))
    return undefined;
  if (!type || type === actualType || (type === 'number' && actualType === 'integer'))
    return undefined;
  const detail = `${path} in body must be of type ${type}: ${JSON.stringify(actualType)}`;
  return { type: 'FieldValueTypeInvalid', field: path, badValue: actualType, detail };
}

function jsonTypeOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value;
}

/** Validates `allOf`, `anyOf`, `oneOf` and `not`. Upstream reports these errors without a field. */
function validateCombinators(value: unknown, schema: Schema, path: string): FieldError[] {
  if (!(schema.allOf || schema.anyOf || schema.oneOf || schema.not)) return [];
  const { allOf = [], anyOf = [], oneOf = [], not } = schema;
  const matches = (each: Schema) => validateValue(value, each, path).length === 0;
  const count = oneOf.filter(matches).length;
  const summary = count === 0 ? 'none valid' : `${count} valid alternatives`;
  const messages = [
    ...(allOf.every(matches) ? [] : ['must validate all the schemas (allOf)']),
    ...(anyOf.length === 0 || anyOf.some(matches)
      ? []
      : ['must validate at least one schema (anyOf)']),
    ...(oneOf.length === 0 || count === 1
      ? []
      : [`must validate one and only one schema (oneOf). Found ${summary}`]),
    ...(not && matches(not) ? ['must not validate the schema (not)'] : []),
  ];
  const errors = messages.map((message) =>
    invalidValue('<nil>', '', `${JSON.stringify(path)} ${message}`),
  );
  // If no alternative matches, report the first one's errors.
  const unmet = [anyOf, oneOf].flatMap((alternatives) =>
    alternatives.some(matches) ? [] : alternatives.slice(0, 1),
  );
  return [...errors, ...[...unmet, ...allOf].flatMap((each) => validateValue(value, each, path))];
}
