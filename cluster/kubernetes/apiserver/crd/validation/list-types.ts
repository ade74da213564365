import { type FieldError, isObject } from 'course/kit';
import { duplicateValue, invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { findFieldSchema, type Schema } from '../schema.ts';

/** What tells an entry from the others in its list: its keys, or all of it. */
export function identifyEntry(entry: unknown, list: Schema): unknown {
  const keys = list['x-kubernetes-list-map-keys'];
  return keys && isObject(entry)
    ? Object.fromEntries(keys.toSorted().map((key) => [key, entry[key]]))
    : entry;
}

/** Entries that are twice in a list of the type `set` or `map`. Upstream: apiextensions-apiserver pkg/apiserver/schema/listtype. */
export function findRepeatedEntries(value: unknown, schema: Schema, field = ''): FieldError[] {
  if (isObject(value))
    return Object.entries(value).flatMap(([name, each]) =>
      findRepeatedEntries(
        each,
        findFieldSchema(schema, name) ?? {},
        field ? `${field}.${name}` : name,
      ),
    );
  if (!Array.isArray(value)) return [];
  const isUnique = ['set', 'map'].includes(schema['x-kubernetes-list-type'] ?? '');
  const counts = new Map<string, number>();
  const repeated = (isUnique ? value : []).flatMap((each, i) => {
    const identity = identifyEntry(each, schema);
    const key = JSON.stringify(identity);
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return counts.get(key) === 2 ? [duplicateValue(`${field}[${i}]`, identity)] : [];
  });
  return [
    ...repeated,
    ...value.flatMap((each, i) => findRepeatedEntries(each, schema.items ?? {}, `${field}[${i}]`)),
  ];
}

/** What is wrong with what a schema says about the type of a list. */
export function checkListType(field: string, schema: Schema): FieldError[] {
  const {
    'x-kubernetes-list-type': type,
    'x-kubernetes-list-map-keys': keys = [],
    items = {},
  } = schema;
  const [typeField, keysField] = [
    `${field}.x-kubernetes-list-type`,
    `${field}.x-kubernetes-list-map-keys`,
  ];
  const needsMap = 'must be map if x-kubernetes-list-map-keys is non-empty';
  const isSure = (key: string) =>
    items.required?.includes(key) || items.properties?.[key]?.default !== undefined;
  const errors = [
    type &&
      schema.type !== 'array' &&
      invalidValue(
        `${field}.type`,
        schema.type,
        'must be array if x-kubernetes-list-type is specified',
      ),
    ...validateEnum(typeField, type, ['atomic', 'set', 'map']),
    keys.length > 0 &&
      type !== 'map' &&
      (type ? invalidValue(typeField, type, needsMap) : requiredValue(typeField, needsMap)),
    type === 'map' &&
      keys.length === 0 &&
      requiredValue(keysField, 'must not be empty if x-kubernetes-list-type is map'),
    ...(type === 'map' ? keys : []).map((key) =>
      items.properties?.[key]
        ? !isSure(key) &&
          requiredValue(
            `${field}.items.properties[${key}].default`,
            'this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property',
          )
        : invalidValue(keysField, keys, 'entries must all be names of item properties'),
    ),
  ];
  return errors.filter((each) => typeof each === 'object');
}
