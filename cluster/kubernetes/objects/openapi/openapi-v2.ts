import { isObject } from 'course/kit';
import { kubernetesVersion } from '#apimachinery';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';
import type { Schema } from '../../apiserver/crd/schema.ts';
import { getCustomSchemaName } from './custom-schema.ts';
import { openApiDocument } from './openapi.ts';

interface Group {
  readonly apiVersion: string;
  readonly resources: readonly ServedResource[];
}

/**
 * Builds the `/openapi/v2` response: a single Swagger 2.0 document with all kinds and no paths.
 * Upstream: apiextensions-apiserver pkg/controller/openapi/v2/conversion.go.
 */
export function openApiV2Document(groups: readonly Group[]): object {
  const definitions = groups.flatMap(({ apiVersion, resources }) => {
    const simplified = resources.map((each) => (each.definition ? simplifyResource(each) : each));
    const { components } = openApiDocument(apiVersion, simplified) as {
      components: { schemas: Readonly<Record<string, unknown>> };
    };
    const customResources = resources.filter(({ definition }) => definition);
    const schemaless = new Set(
      customResources
        .filter(preservesUnknownFields)
        .map(({ kind }) => getCustomSchemaName(apiVersion, kind)),
    );
    return Object.entries(components.schemas).map(([name, schema]) => [
      name,
      schemaless.has(name) ? withoutFields(schema as Record<string, unknown>) : convertToV2(schema),
    ]);
  });
  return {
    swagger: '2.0',
    info: { title: 'Kubernetes', version: kubernetesVersion.gitVersion },
    paths: {},
    definitions: Object.fromEntries(definitions),
  };
}

function preservesUnknownFields({ definition }: ServedResource): boolean {
  return definition?.schema?.openAPIV3Schema?.['x-kubernetes-preserve-unknown-fields'] === true;
}

/** Drops a schema's properties, because v2 can't express that additional fields are allowed. */
function withoutFields({ 'x-kubernetes-group-version-kind': kinds }: Record<string, unknown>) {
  return { type: 'object', 'x-kubernetes-group-version-kind': kinds };
}

function simplifyResource(resource: ServedResource): ServedResource {
  const { schema, ...version } = resource.definition!;
  const openAPIV3Schema = simplify(schema?.openAPIV3Schema ?? {});
  return { ...resource, definition: { ...version, schema: { openAPIV3Schema } } };
}

/** Removes the parts of a CRD's schema that v2 doesn't support. */
function simplify(schema: Schema): Schema {
  const { allOf: _, anyOf: __, oneOf: ___, not: ____, default: _____, ...supported } = schema;
  const { nullable, type, properties, items, additionalProperties, ...rest } = supported;
  if (nullable || schema['x-kubernetes-preserve-unknown-fields'])
    return { ...rest, ...(!nullable && type && { type }) };
  return {
    ...rest,
    ...(type && { type }),
    ...(items && { items: simplify(items) }),
    ...(properties && {
      properties: Object.fromEntries(
        Object.entries(properties).map(([name, each]) => [name, simplify(each)]),
      ),
    }),
    ...(additionalProperties !== undefined && {
      additionalProperties:
        typeof additionalProperties === 'boolean'
          ? additionalProperties
          : simplify(additionalProperties),
    }),
  };
}

/**
 * Converts a v3 schema to v2, where references have a different prefix and may have sibling
 * keywords.
 */
function convertToV2(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(convertToV2);
  if (!isObject(value)) return value;
  const { allOf, oneOf: _, ...rest } = value as Record<string, unknown>;
  const [reference] = Array.isArray(allOf) ? allOf : [];
  const { default: __, ...described } = rest;
  const fields = reference ? { ...described, ...reference } : rest;
  return Object.fromEntries(
    Object.entries(fields).map(([name, each]) => [name, convertKeyword(name, each)]),
  );
}

function convertKeyword(name: string, value: unknown): unknown {
  if (name === '$ref') return String(value).replace('#/components/schemas/', '#/definitions/');
  if (name !== 'properties') return convertToV2(value);
  // These keys are field names rather than keywords, and a field can be named `$ref`.
  const fields = Object.entries(value as object);
  return Object.fromEntries(fields.map(([field, schema]) => [field, convertToV2(schema)]));
}
