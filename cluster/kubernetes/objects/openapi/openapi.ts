import type { ApiResource } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { findFieldType, findKindType } from '#apimachinery';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';
import { makeDefinedSchema, metadataOwner, nameDefinedSchema } from './defined-schema.ts';
import { namedScalars } from './scalar-schemas.ts';
import { nameSchema } from './schema-names.ts';
import { makeTypeSchema } from './type-schema.ts';

/** The answer to `/openapi/v3`: where the document of each group version is. `groupVersions`: `v1`, `apps/v1`. */
export function openApiIndex(groupVersions: readonly string[]): object {
  const paths = groupVersions.map((apiVersion) => {
    const path = rootOf(apiVersion);
    return [path, { serverRelativeURL: `/openapi/v3/${path}` }];
  });
  return { paths: Object.fromEntries(paths) };
}

/** A resource; one that people have defined comes with what they say about it. */
type DescribedResource = ApiResource & Pick<ServedResource, 'definition'>;

/**
 * The answer to `/openapi/v3/api/v1` or `/openapi/v3/apis/apps/v1`: what `kubectl explain` shows, and what `create -f`, `apply`
 * and `edit` have to know.
 */
export function openApiDocument(
  apiVersion: string,
  resources: readonly DescribedResource[],
): object {
  const kinds = resources.map((resource) => makeKindSchema(apiVersion, resource));
  const types = resources.map(({ kind, definition }) =>
    definition ? metadataOwner : (findKindType(apiVersion, kind) ?? metadataOwner),
  );
  const parts = [...collectTypes(types)].map((type) => [nameSchema(type), makeTypeSchema(type)]);
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: 'v1.32.0' },
    paths: Object.fromEntries(resources.flatMap((resource) => listPaths(apiVersion, resource))),
    components: {
      schemas: Object.fromEntries([...parts, ...Object.entries(namedScalars), ...kinds]),
    },
  };
}

function rootOf(apiVersion: string): string {
  return apiVersion.includes('/') ? `apis/${apiVersion}` : `api/${apiVersion}`;
}

function nameKind(apiVersion: string, kind: string) {
  const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion];
  return { group, kind, version };
}

function makeKindSchema(apiVersion: string, { kind, definition }: DescribedResource) {
  const type = definition ? undefined : findKindType(apiVersion, kind);
  const schema = type ? makeTypeSchema(type) : makeDefinedSchema(definition);
  const name = type ? nameSchema(type) : nameDefinedSchema(apiVersion, kind);
  return [name, { ...schema, 'x-kubernetes-group-version-kind': [nameKind(apiVersion, kind)] }];
}

/** These types, and all that their fields lead to. */
function collectTypes(types: readonly ApiType[], found = new Set<ApiType>()): Set<ApiType> {
  for (const type of types)
    if (!found.has(type)) {
      found.add(type);
      collectTypes(
        type.fields.flatMap((field) => findFieldType(field) ?? []),
        found,
      );
    }
  return found;
}

/** From the patch of a resource, kubectl learns whether the server itself looks for unknown fields. */
function listPaths(apiVersion: string, { resource, kind, namespaced }: ApiResource) {
  const place = namespaced ? 'namespaces/{namespace}/' : '';
  const parameters = ['dryRun', 'fieldManager', 'fieldValidation', 'force'].map((name) => ({
    name,
    in: 'query',
    schema: { type: name === 'force' ? 'boolean' : 'string' },
  }));
  const patch = {
    operationId: `patch${kind}`,
    parameters,
    responses: { 200: { description: 'OK' } },
    'x-kubernetes-action': 'patch',
    'x-kubernetes-group-version-kind': nameKind(apiVersion, kind),
  };
  return [[`/${rootOf(apiVersion)}/${place}${resource}/{name}`, { patch }]];
}
