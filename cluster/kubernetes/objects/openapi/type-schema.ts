import type { ApiField, ApiType, MergeRule } from '#apimachinery';
import { findFieldType, listFields } from '#apimachinery';
import { enums } from './enums.ts';
import { explainField, explainType } from './explain.ts';
import { scalarSchemas } from './scalar-schemas.ts';
import { getSchemaName, schemaRef } from './schema-names.ts';

/** Builds a type's schema: its fields, their descriptions and their merge strategies. */
export function buildTypeSchema(type: ApiType): object {
  const fields = [...listFields(type).values()];
  const required = fields.filter(({ isRequired }) => isRequired).map(({ name }) => name);
  return {
    ...descriptionField(explainType(type)),
    type: 'object',
    properties: Object.fromEntries(
      fields.map((field) => [
        field.name,
        { ...descriptionField(explainField(type, field)), ...buildFieldSchema(field) },
      ]),
    ),
    ...(required.length > 0 && { required }),
  };
}

function descriptionField(description: string) {
  return description === '' ? {} : { description };
}

function buildFieldSchema(field: ApiField): object {
  if (field.orBool) return { description: 'A schema, or true or false.' };
  const type = findFieldType(field);
  const enumValues = (enums as Record<string, readonly string[]>)[field.goStringType ?? ''];
  const entry = type
    ? schemaRef(getSchemaName(type))
    : { ...scalarSchemas[field.type], ...(enumValues && { enum: enumValues }) };
  // A `$ref` can't have siblings such as `description`, so wrap it in `allOf`.
  const itemSchema = '$ref' in entry ? { allOf: [entry], ...(type && { default: {} }) } : entry;
  if (field.shape === 'map')
    return { type: 'object', additionalProperties: itemSchema, ...getMapExtensions(field) };
  if (field.shape === 'list')
    return { type: 'array', items: itemSchema, ...getListExtensions(field) };
  return {
    ...itemSchema,
    ...(field.retainKeys && { 'x-kubernetes-patch-strategy': 'retainKeys' }),
  };
}

function getMapExtensions({ apply }: ApiField): object {
  return apply.strategy === 'replace' ? { 'x-kubernetes-map-type': 'atomic' } : {};
}

/** A strategic merge patch uses one key, whereas server-side apply may use several. */
function getListExtensions({ patch, apply, retainKeys }: ApiField): object {
  const [key] = patch.keys;
  const strategy = retainKeys ? 'merge,retainKeys' : 'merge';
  return {
    ...getListType(apply),
    ...(patch.strategy === 'merge' && { 'x-kubernetes-patch-strategy': strategy }),
    ...(key && { 'x-kubernetes-patch-merge-key': key }),
  };
}

function getListType({ strategy, keys }: MergeRule): object {
  if (strategy === 'replace') return { 'x-kubernetes-list-type': 'atomic' };
  if (keys.length === 0) return { 'x-kubernetes-list-type': 'set' };
  return { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': keys };
}
