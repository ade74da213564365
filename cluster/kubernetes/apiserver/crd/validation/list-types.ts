import { type FieldError, isObject } from 'course/kit';
import { invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { duplicateIf } from '../../defaults-and-validation/fields/validators.ts';
import { findFieldSchema, type Schema } from '../schema.ts';

/**
 * Returns what identifies a list entry: its key fields, or the whole entry if the list has no keys.
 */
export function getEntryKey(entry: unknown, list: Schema): unknown {
  const keys = list['x-kubernetes-list-map-keys'];
  return keys && isObject(entry)
    ? Object.fromEntries(keys.toSorted().map((key) => [key, entry[key]]))
    : entry;
}

/**
 * Returns an error for each duplicate entry in a list of type `set` or `map`.
 * Upstream: apiextensions-apiserver pkg/apiserver/schema/listtype.
 */
export function findDuplicateEntries(value: unknown, schema: Schema, path = ''): FieldError[] {
  if (isObject(value))
    return Object.entries(value).flatMap(([name, each]) =>
      findDuplicateEntries(
        each,
        findFieldSchema(schema, name) ?? {},
        path ? `${path}.${name}` : name,
      ),
    );
  if (!Array.isArray(value)) return [];
  const mustBeUnique = ['set', 'map'].includes(schema['x-kubernetes-list-type'] ?? '');
  const counts = new Map<string, number>();
  const duplicates = (mustBeUnique ? value : []).flatMap((each, i) => {
    const identity = getEntryKey(each, schema);
    const key = JSON.stringify(identity);
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return duplicateIf(counts.get(key) === 2, `${path}[${i}]`, identity);
  });
  return [
    ...duplicates,
    ...value.flatMap((each, i) => findDuplicateEntries(each, schema.items ?? {}, `${path}[${i}]`)),
  ];
}

/** Validates a schema's `x-kubernetes-list-type` and `x-kubernetes-list-map-keys`. */
export function validateListType(path: string, schema: Schema): FieldError[] {
  const {
    'x-kubernetes-list-type': type,
    'x-kubernetes-list-map-keys': keys = [],
    items = {},
  } = schema;
  const typePath = `${path}.x-kubernetes-list-type`;
  const keysPath = `${path}.x-kubernetes-list-map-keys`;
  const mustBeMapMessage = 'must be map if x-kubernetes-list-map-keys is non-empty';
  const isAlwaysSet = (key: string) =>
    items.required?.includes(key) || items.properties?.[key]?.default !== undefined;
  const errors = [
    type &&
      schema.type !== 'array' &&
      invalidValue(
        `${path}.type`,
        schema.type,
        'must be array if x-kubernetes-list-type is specified',
      ),
    ...validateEnum(typePath, type, ['atomic', 'set', 'map']),
    keys.length > 0 &&
      type !== 'map' &&
      (type
        ? invalidValue(typePath, type, mustBeMapMessage)
        : requiredValue(typePath, mustBeMapMessage)),
    type === 'map' &&
      keys.length === 0 &&
      requiredValue(keysPath, 'must not be empty if x-kubernetes-list-type is map'),
    ...(type === 'map' ? keys : []).map((key) =>
      items.properties?.[key]
        ? !isAlwaysSet(key) &&
          requiredValue(
            `${path}.items.properties[${key}].default`,
            'this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property',
          )
        : invalidValue(keysPath, keys, 'entries must all be names of item properties'),
    ),
  ];
  return errors.filter((each) => typeof each === 'object');
}
