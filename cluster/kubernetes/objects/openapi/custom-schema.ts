import { findKindType } from '#apimachinery';
import type { CrdVersion } from '../../apiserver/crd/crd.ts';
import { explainField } from './explain.ts';
import { getSchemaName, schemaRef } from './schema-names.ts';

/** The type that supplies the `metadata` schema, which CRDs don't define. */
export const partialMetadataType = findKindType('v1', 'PartialObjectMetadata')!;
const metadata = partialMetadataType.fields.find(({ name }) => name === 'metadata')!;

/**
 * Builds a custom resource's schema from its CRD, adding the fields that every object has.
 * Upstream: apiextensions-apiserver pkg/controller/openapi/builder/builder.go.
 */
export function buildCustomSchema({ schema }: Pick<CrdVersion, 'schema'> = {}): object {
  const { openAPIV3Schema: { properties, ...rest } = {} } = schema ?? {};
  const stringField = (name: string) => {
    const field = partialMetadataType.fields.find((each) => each.name === name)!;
    return { type: 'string', description: explainField(partialMetadataType, field) };
  };
  return {
    type: 'object',
    ...rest,
    properties: {
      ...properties,
      apiVersion: stringField('apiVersion'),
      kind: stringField('kind'),
      metadata: {
        description: explainField(partialMetadataType, metadata),
        allOf: [schemaRef(getSchemaName({ name: metadata.type }))],
        default: {},
      },
    },
  };
}

/** Returns a custom kind's OpenAPI name, such as `com.example.v1.Widget`. */
export function getCustomSchemaName(apiVersion: string, kind: string): string {
  const [group = '', version = ''] = apiVersion.split('/');
  return [...group.split('.').reverse(), version, kind].join('.');
}
