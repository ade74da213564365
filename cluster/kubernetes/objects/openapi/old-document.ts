import { isObject } from 'course/kit';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';
import type { Schema } from '../../apiserver/crd/schema.ts';
import { nameDefinedSchema } from './defined-schema.ts';
import { openApiDocument } from './openapi.ts';

interface Group {
  readonly apiVersion: string;
  readonly resources: readonly ServedResource[];
}

/**
 * The answer to `/openapi/v2`: all kinds in one document of the old version, without requests. Upstream: apiextensions-apiserver
 * pkg/controller/openapi/v2/conversion.go.
 */
export function oldOpenApiDocument(groups: readonly Group[]): object {
  const definitions = groups.flatMap(({ apiVersion, resources }) => {
    const simple = resources.map((each) => (each.definition ? simplifyResource(each) : each));
    const { components } = openApiDocument(apiVersion, simple) as {
      components: { schemas: Readonly<Record<string, unknown>> };
    };
    const own = resources.filter(({ definition }) => definition);
    const empty = new Set(
      own.filter(keepsAll).map(({ kind }) => nameDefinedSchema(apiVersion, kind)),
    );
    return Object.entries(components.schemas).map(([name, schema]) => [
      name,
      empty.has(name) ? withoutFields(schema as Record<string, unknown>) : translate(schema),
    ]);
  });
  return {
    swagger: '2.0',
    info: { title: 'Kubernetes', version: 'v1.32.0' },
    paths: {},
    definitions: Object.fromEntries(definitions),
  };
}

function keepsAll({ definition }: ServedResource): boolean {
  return definition?.schema?.openAPIV3Schema?.['x-kubernetes-preserve-unknown-fields'] === true;
}

/** The old version cannot say that an object has other fields than those that it names. */
function withoutFields({ 'x-kubernetes-group-version-kind': kinds }: Record<string, unknown>) {
  return { type: 'object', 'x-kubernetes-group-version-kind': kinds };
}

function simplifyResource(resource: ServedResource): ServedResource {
  const { schema, ...version } = resource.definition!;
  const openAPIV3Schema = simplify(schema?.openAPIV3Schema ?? {});
  return { ...resource, definition: { ...version, schema: { openAPIV3Schema } } };
}

/** What a definition says, without what the old version does not know. */
function simplify(schema: Schema): Schema {
  const { allOf: _, anyOf: __, oneOf: ___, not: ____, default: _____, ...known } = schema;
  const { nullable, type, properties, items, additionalProperties, ...rest } = known;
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

/** References stand in other places, and can have neighbours. */
function translate(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(translate);
  if (!isObject(value)) return value;
  const { allOf, oneOf: _, ...rest } = value as Record<string, unknown>;
  const [reference] = Array.isArray(allOf) ? allOf : [];
  const { default: __, ...described } = rest;
  const fields = reference ? { ...described, ...reference } : rest;
  return Object.fromEntries(
    Object.entries(fields).map(([name, each]) => [name, translateWord(name, each)]),
  );
}

function translateWord(name: string, value: unknown): unknown {
  if (name === '$ref') return String(value).replace('#/components/schemas/', '#/definitions/');
  if (name !== 'properties') return translate(value);
  // These are names of fields, and a field can be called `$ref`.
  const fields = Object.entries(value as object);
  return Object.fromEntries(fields.map(([field, schema]) => [field, translate(schema)]));
}
