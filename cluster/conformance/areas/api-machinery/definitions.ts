import type { ConformanceClient } from '../../conformance-client.ts';

/** What a check says of a resource that it defines; the rest is usual. */
export interface Defined {
  /** By their names, the first one is stored: `{ v1: { type: 'object' } }`. */
  readonly versions: Readonly<Record<string, object>>;
  readonly kind?: string;
  /** Before `.example.com`; the check's namespace by default, so that no other check has it. */
  readonly group?: string;
  /** More that stands in the definition: `{ conversion: ... }`. */
  readonly spec?: object;
  readonly labels?: object;
}

/** A schema with which every object is right. */
export const anything = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };

/** Where all definitions are. */
export const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

/** A resource that a check has defined. */
export interface DefinedResource {
  /** Where the definition is. */
  readonly url: string;
  readonly group: string;
  readonly kind: string;
  readonly plural: string;
  /** Where its objects are, or the one of this name. */
  at(version: string, name?: string): string;
  /** An object of it. */
  make(version: string, name: string, fields?: object): object;
}

/** The definition, and how its objects are reached once it is there. */
export function describeDefinition(
  { namespace }: ConformanceClient,
  { versions, kind = 'Widget', group: start = namespace, spec, labels }: Defined,
): DefinedResource & { readonly definition: object } {
  const group = `${start}.example.com`;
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
    url: `${definitions}/${name}`,
    at: (version, object) =>
      `/apis/${group}/${version}/namespaces/${namespace}/${plural}${object ? `/${object}` : ''}`,
    make: (version, object, fields) => ({
      apiVersion: `${group}/${version}`,
      kind,
      metadata: { name: object },
      ...fields,
    }),
  };
}

/** Defines a resource until the check is over, and waits until it can be used. */
export async function define(
  cluster: ConformanceClient,
  defined: Defined,
): Promise<DefinedResource> {
  const resource = describeDefinition(cluster, defined);
  cluster.deferDelete(resource.url);
  await cluster.request('POST', definitions, resource.definition);
  const [version = ''] = Object.keys(defined.versions);
  await cluster.eventually(
    async () => (await cluster.send('GET', resource.at(version))).status,
    200,
  );
  return resource;
}
