import type { ApiField, ApiType, MergeRule } from '#apimachinery';
import { findFieldType, listFields } from '#apimachinery';
import { enums } from './enums.ts';
import { explainField, explainType } from './explain.ts';
import { scalarSchemas } from './scalar-schemas.ts';
import { nameSchema, refer } from './schema-names.ts';

/** The schema of a type: its fields, what they are for, and how kubectl merges them. */
export function makeTypeSchema(type: ApiType): object {
  const fields = [...listFields(type).values()];
  const required = fields.filter(({ isRequired }) => isRequired).map(({ name }) => name);
  return {
    ...describe(explainType(type)),
    type: 'object',
    properties: Object.fromEntries(
      fields.map((field) => [
        field.name,
        { ...describe(explainField(type, field)), ...makeFieldSchema(field) },
      ]),
    ),
    ...(required.length > 0 && { required }),
  };
}

function describe(description: string) {
  return description === '' ? {} : { description };
}

function makeFieldSchema(field: ApiField): object {
  if (field.orBool) return { description: 'A schema, or true or false.' };
  const type = findFieldType(field);
  const words = (enums as Record<string, readonly string[]>)[field.goStringType ?? ''];
  const entry = type
    ? refer(nameSchema(type))
    : { ...scalarSchemas[field.type], ...(words && { enum: words }) };
  // A reference allows no neighbours, and a description is one.
  const one = '$ref' in entry ? { allOf: [entry], ...(type && { default: {} }) } : entry;
  if (field.shape === 'map')
    return { type: 'object', additionalProperties: one, ...mergeMap(field) };
  if (field.shape === 'list') return { type: 'array', items: one, ...mergeList(field) };
  return { ...one, ...(field.retainKeys && { 'x-kubernetes-patch-strategy': 'retainKeys' }) };
}

function mergeMap({ apply }: ApiField): object {
  return apply.strategy === 'replace' ? { 'x-kubernetes-map-type': 'atomic' } : {};
}

/** A patch merges by one key, server-side apply can need several. */
function mergeList({ patch, apply, retainKeys }: ApiField): object {
  const [key] = patch.keys;
  const strategy = retainKeys ? 'merge,retainKeys' : 'merge';
  return {
    ...nameListType(apply),
    ...(patch.strategy === 'merge' && { 'x-kubernetes-patch-strategy': strategy }),
    ...(key && { 'x-kubernetes-patch-merge-key': key }),
  };
}

function nameListType({ strategy, keys }: MergeRule): object {
  if (strategy === 'replace') return { 'x-kubernetes-list-type': 'atomic' };
  if (keys.length === 0) return { 'x-kubernetes-list-type': 'set' };
  return { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': keys };
}
