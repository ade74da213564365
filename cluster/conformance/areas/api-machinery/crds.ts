import type { ConformanceClient } from '../../conformance-client.ts';

/** The parts of a CRD that a check specifies. Everything else gets a default. */
export interface CrdOptions {
  /**
   * Schemas by version name, such as `{ v1: { type: 'object' } }`. The first is the storage
   * version.
   */
  readonly versions: Readonly<Record<string, object>>;
  readonly kind?: string;
  /**
   * The part of the group before `.example.com`. Defaults to the check's namespace, so that checks
   * don't collide.
   */
  readonly group?: string;
  /** Extra fields for the CRD's spec, such as `{ conversion: ... }`. */
  readonly spec?: object;
  readonly labels?: object;
}

/** A schema that accepts any object. */
export const permissiveSchema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };

export const crdsUrl = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

/** A CRD that a check has defined, with helpers for its custom resources. */
export interface TestCrd {
  /** The URL of the CRD itself. */
  readonly url: string;
  readonly group: string;
  readonly kind: string;
  readonly plural: string;
  /** Returns the URL of the custom resource's collection, or of the named object. */
  objectUrl(version: string, name?: string): string;
  /** Builds a custom resource of this kind. */
  makeObject(version: string, name: string, fields?: object): object;
}

/** Builds a CRD and its helpers without creating it in the cluster. */
export function makeCrd(
  { namespace }: ConformanceClient,
  { versions, kind = 'Widget', group: groupPrefix = namespace, spec, labels }: CrdOptions,
): TestCrd & { readonly definition: object } {
  const group = `${groupPrefix}.example.com`;
  const singular = kind.toLowerCase();
  const plural = `${singular}s`;
  const name = `${plural}.${group}`;
  const definition = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name, ...(labels && { labels }) },
    spec: {
      group,
      scope: 'Namespaced',
      names: { plural, singular, kind, listKind: `${kind}List` },
      versions: Object.entries(versions).map(([version, openAPIV3Schema], i) => ({
        name: version,
        served: true,
        storage: i === 0,
        schema: { openAPIV3Schema },
      })),
      ...spec,
    },
  };
  return {
    definition,
    group,
    kind,
    plural,
    url: `${crdsUrl}/${name}`,
    objectUrl: (version, objectName) =>
      `/apis/${group}/${version}/namespaces/${namespace}/${plural}${objectName ? `/${objectName}` : ''}`,
    makeObject: (version, objectName, fields) => ({
      apiVersion: `${group}/${version}`,
      kind,
      metadata: { name: objectName },
      ...fields,
    }),
  };
}

/** Creates a CRD for the duration of the check and waits until it's served. */
export async function createCrd(cluster: ConformanceClient, options: CrdOptions): Promise<TestCrd> {
  const crd = makeCrd(cluster, options);
  await cluster.request('POST', crdsUrl, crd.definition);
  const [version = ''] = Object.keys(options.versions);
  await cluster.waitForStatusCode(crd.objectUrl(version), 200);
  return crd;
}
