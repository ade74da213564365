import type { ApiResource } from 'course/kit';
import type { ApiType } from '#apimachinery';
import { findFieldType, findKindType, kubernetesVersion } from '#apimachinery';
import type { ServedResource } from '../../apiserver/catalog/served-resource.ts';
import { buildCustomSchema, getCustomSchemaName, partialMetadataType } from './custom-schema.ts';
import { namedScalars } from './scalar-schemas.ts';
import { getSchemaName } from './schema-names.ts';
import { buildTypeSchema } from './type-schema.ts';

/**
 * Builds the `/openapi/v3` response, which links to the document of each group version, such as
 * `v1` or `apps/v1`.
 */
export function openApiIndex(groupVersions: readonly string[]): object {
  const paths = groupVersions.map((apiVersion) => {
    const path = rootOf(apiVersion);
    return [path, { serverRelativeURL: `/openapi/v3/${path}` }];
  });
  return { paths: Object.fromEntries(paths) };
}

/** A resource and, if it's a custom resource, the version from its CRD. */
type DescribedResource = ApiResource & Pick<ServedResource, 'definition'>;

/**
 * Builds the response for a path such as `/openapi/v3/apis/apps/v1`. kubectl uses it for `explain`,
 * `create -f`, `apply` and `edit`.
 */
export function openApiDocument(
  apiVersion: string,
  resources: readonly DescribedResource[],
): object {
  const kinds = resources.map((resource) => buildKindSchema(apiVersion, resource));
  const types = resources.map(({ kind, definition }) =>
    definition ? partialMetadataType : (findKindType(apiVersion, kind) ?? partialMetadataType),
  );
  const typeSchemas = [...collectTypes(types)].map((type) => [
    getSchemaName(type),
    buildTypeSchema(type),
  ]);
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes', version: kubernetesVersion.gitVersion },
    paths: Object.fromEntries(resources.flatMap((resource) => listPaths(apiVersion, resource))),
    components: {
      schemas: Object.fromEntries([...typeSchemas, ...Object.entries(namedScalars), ...kinds]),
    },
  };
}

function rootOf(apiVersion: string): string {
  return apiVersion.includes('/') ? `apis/${apiVersion}` : `api/${apiVersion}`;
}

function toGroupVersionKind(apiVersion: string, kind: string) {
  const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion];
  return { group, kind, version };
}

function buildKindSchema(apiVersion: string, { kind, definition }: DescribedResource) {
  const type = definition ? undefined : findKindType(apiVersion, kind);
  const schema = type ? buildTypeSchema(type) : buildCustomSchema(definition);
  const name = type ? getSchemaName(type) : getCustomSchemaName(apiVersion, kind);
  return [
    name,
    { ...schema, 'x-kubernetes-group-version-kind': [toGroupVersionKind(apiVersion, kind)] },
  ];
}

/** Collects these types and all types that their fields refer to, recursively. */
function collectTypes(types: readonly ApiType[], collected = new Set<ApiType>()): Set<ApiType> {
  for (const type of types) {
    if (!collected.has(type)) {
      collected.add(type);
      collectTypes(
        type.fields.flatMap((field) => findFieldType(field) ?? []),
        collected,
      );
    }
  }
  return collected;
}

/**
 * Describes only the patch operation, from which kubectl learns whether the server validates
 * fields.
 */
function listPaths(apiVersion: string, { resource, kind, namespaced }: ApiResource) {
  const scope = namespaced ? 'namespaces/{namespace}/' : '';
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
    'x-kubernetes-group-version-kind': toGroupVersionKind(apiVersion, kind),
  };
  return [[`/${rootOf(apiVersion)}/${scope}${resource}/{name}`, { patch }]];
}
