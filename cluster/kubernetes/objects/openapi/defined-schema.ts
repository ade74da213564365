import { findKindType } from '#apimachinery';
import type { DefinedVersion } from '../../apiserver/crd/definition.ts';
import { explainField } from './explain.ts';
import { nameSchema, refer } from './schema-names.ts';

/** The type that tells of `metadata`, which no definition describes. */
export const metadataOwner = findKindType('v1', 'PartialObjectMetadata')!;
const metadata = metadataOwner.fields.find(({ name }) => name === 'metadata')!;

/**
 * The schema of a resource that people have defined: what they say, and the fields that every object has. Upstream:
 * apiextensions-apiserver pkg/controller/openapi/builder/builder.go.
 */
export function makeDefinedSchema({ schema }: Pick<DefinedVersion, 'schema'> = {}): object {
  const { openAPIV3Schema: { properties, ...own } = {} } = schema ?? {};
  const text = (name: string) => {
    const field = metadataOwner.fields.find((each) => each.name === name)!;
    return { type: 'string', description: explainField(metadataOwner, field) };
  };
  return {
    type: 'object',
    ...own,
    properties: {
      ...properties,
      apiVersion: text('apiVersion'),
      kind: text('kind'),
      metadata: {
        description: explainField(metadataOwner, metadata),
        allOf: [refer(nameSchema({ name: metadata.type }))],
        default: {},
      },
    },
  };
}

/** What OpenAPI calls a defined kind: `com.example.v1.Widget`. */
export function nameDefinedSchema(apiVersion: string, kind: string): string {
  const [group = '', version = ''] = apiVersion.split('/');
  return [...group.split('.').reverse(), version, kind].join('.');
}
