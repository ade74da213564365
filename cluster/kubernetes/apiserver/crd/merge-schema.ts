import { findKindType } from '#apimachinery';
import {
  getTypeSchema,
  type MergeSchema,
  untypedSchema,
} from '../../objects/apply/fields/merge-schema.ts';
import type { Schema } from './schema.ts';

const schemaless: Schema = { 'x-kubernetes-preserve-unknown-fields': true };
const cache = new WeakMap<Schema, MergeSchema>();

/**
 * Derives how a custom resource is merged from its CRD's schema.
 * Upstream: kube-openapi pkg/schemaconv/openapi.go.
 */
export function getCustomMergeSchema(schema: Schema = schemaless): MergeSchema {
  return cache.getOrInsertComputed(schema, () =>
    convert({ ...schema, type: 'object', 'x-kubernetes-embedded-resource': true }, false),
  );
}

const scalarTypes: Readonly<Record<string, MergeSchema['type']>> = {
  string: 'string',
  boolean: 'boolean',
  integer: 'numeric',
  number: 'numeric',
};

/** Unlike pruning, merging allows unknown fields everywhere below a schema that preserves them. */
function convert(schema: Schema, isInsidePreserved: boolean): MergeSchema {
  const preserves = isInsidePreserved || schema['x-kubernetes-preserve-unknown-fields'] === true;
  if (schema.type === 'array') return convertList(schema, preserves);
  const scalar = scalarTypes[schema.type ?? ''];
  if (!scalar) return convertMap(schema, preserves);
  const isFormatted = scalar === 'string' && schema.format && schema.format !== 'byte';
  return { type: isFormatted ? 'scalar' : scalar, isAtomic: true, default: schema.default };
}

function convertList(schema: Schema, preserves: boolean): MergeSchema {
  return {
    type: 'list',
    isAtomic: (schema['x-kubernetes-list-type'] ?? 'atomic') === 'atomic',
    keys: schema['x-kubernetes-list-map-keys']?.toSorted() ?? [],
    element: convert(schema.items ?? {}, preserves),
  };
}

function convertMap(schema: Schema, preserves: boolean): MergeSchema {
  const { properties = {}, additionalProperties: additional } = schema;
  const fields = new Map([
    ...Object.entries(properties).map(([name, each]) => [name, convert(each, preserves)] as const),
    ...(schema['x-kubernetes-embedded-resource'] ? getStandardFields() : []),
  ]);
  const allowsAny = additional ?? (preserves || fields.size === 0);
  const untyped = allowsAny ? untypedSchema : undefined;
  return {
    type: schema.type === 'object' ? 'map' : 'any',
    isAtomic: schema['x-kubernetes-map-type'] === 'atomic',
    fields,
    element: typeof additional === 'object' ? convert(additional, preserves) : untyped,
    default: schema.default,
  };
}

/** Returns the schemas of `apiVersion`, `kind` and `metadata`. */
function getStandardFields(): ReadonlyMap<string, MergeSchema> {
  return getTypeSchema(findKindType('v1', 'PartialObjectMetadata')!).fields!;
}
