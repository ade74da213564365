import { type FieldError, isObject } from 'course/kit';
import { findFieldSchema, findItemSchema, type Schema } from './schema.ts';
import { findWrongLimits } from './validation/limits.ts';

/** Everything that is wrong with a value by its schema. Upstream: kube-openapi pkg/validation/validate, whose texts these are. */
export function validateValue(value: unknown, schema: Schema, path = ''): FieldError[] {
  const wrongType = findWrongType(value, schema, path);
  if (wrongType) return [wrongType];
  return [
    ...findWrongLimits(value, schema, path),
    ...validateParts(value, schema, path),
    ...findWrongChoices(value, schema, path),
  ];
}

function validateParts(value: unknown, schema: Schema, path: string): FieldError[] {
  if (Array.isArray(value))
    return value.flatMap((each, index) =>
      validateValue(each, findItemSchema(schema), `${path}[${index}]`),
    );
  if (!isObject(value)) return [];
  const placeOf = (name: string) => (path ? `${path}.${name}` : name);
  const missing = (schema.required ?? []).filter((name) => value[name] === undefined);
  return [
    ...missing.map((name) => ({
      ...({ type: 'FieldValueRequired', field: placeOf(name), detail: '' } as const),
    })),
    // A registry writes `undefined` where an object has no status.
    ...Object.entries(value).flatMap(([name, each]) =>
      each === undefined
        ? []
        : validateValue(each, findFieldSchema(schema, name) ?? {}, placeOf(name)),
    ),
  ];
}

function findWrongType(value: unknown, schema: Schema, field: string): FieldError | undefined {
  const { type, nullable } = schema;
  const found = typeOf(value);
  if (found === 'null' && nullable) return undefined;
  if (schema['x-kubernetes-int-or-string'] && ['integer', 'string'].includes(found))
    return undefined;
  if (!type || type === found || (type === 'number' && found === 'integer')) return undefined;
  const detail = `${field} in body must be of type ${type}: ${JSON.stringify(found)}`;
  return { type: 'FieldValueTypeInvalid', field, badValue: found, detail };
}

function typeOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value;
}

/** What several schemas say together. Upstream names no field here. */
function findWrongChoices(value: unknown, schema: Schema, path: string): FieldError[] {
  const { allOf = [], anyOf = [], oneOf = [], not } = schema;
  const fits = (each: Schema) => validateValue(value, each, path).length === 0;
  const count = oneOf.filter(fits).length;
  const found = count === 0 ? 'none valid' : `${count} valid alternatives`;
  const wrong = [
    ...(allOf.every(fits) ? [] : ['must validate all the schemas (allOf)']),
    ...(anyOf.length === 0 || anyOf.some(fits)
      ? []
      : ['must validate at least one schema (anyOf)']),
    ...(oneOf.length === 0 || count === 1
      ? []
      : [`must validate one and only one schema (oneOf). Found ${found}`]),
    ...(not && fits(not) ? ['must not validate the schema (not)'] : []),
  ];
  const errors = wrong.map((rule) => ({
    ...({ type: 'FieldValueInvalid', field: '<nil>', badValue: '' } as const),
    detail: `${JSON.stringify(path)} ${rule}`,
  }));
  // Where no alternative fits, the first one says why.
  const unmet = [anyOf, oneOf].flatMap((all) => (all.some(fits) ? [] : all.slice(0, 1)));
  return [...errors, ...[...unmet, ...allOf].flatMap((each) => validateValue(value, each, path))];
}
