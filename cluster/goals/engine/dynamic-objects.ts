import { type ApiResource, apiResources, type Stored } from 'course/kit';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';
import type { GoalCluster } from './goal-cluster.ts';

/** An object of any kind, with its API URL. */
export type ObjectWithUrl = Stored & { readonly url: string };

interface CustomResourceDefinition extends Stored {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly names: { readonly plural: string; readonly kind: string };
    readonly versions: readonly { readonly name: string; readonly served: boolean }[];
  };
}

const crdResource: ApiResource = {
  resource: 'customresourcedefinitions',
  group: 'apiextensions.k8s.io',
  version: 'v1',
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  namespaced: false,
};

export const builtInResources: readonly ApiResource[] = [
  ...Object.values(apiResources),
  crdResource,
];

/** Lists all of the cluster's resource types, custom resources first. */
export async function listResources(cluster: GoalCluster): Promise<ApiResource[]> {
  const customResources = (
    await listObjects<CustomResourceDefinition>(cluster, crdResource)
  ).flatMap(({ spec }) => {
    const { group, scope, names, versions } = spec;
    const version = versions.find(({ served }) => served)?.name;
    if (!version) return [];
    const groupVersion = { group, version, apiVersion: `${group}/${version}` };
    return {
      ...groupVersion,
      resource: names.plural,
      kind: names.kind,
      namespaced: scope !== 'Cluster',
    };
  });
  return [...customResources, ...builtInResources];
}

/** Lists a resource's objects. Namespaced resources are limited to the goal's namespace. */
export async function listObjects<T extends Stored = Stored>(
  cluster: GoalCluster,
  resource: ApiResource,
): Promise<(T & ObjectWithUrl)[]> {
  const url = resourceUrl(resource, cluster.namespace);
  const items = await cluster.listAt<T>(url);
  return items.map((item) => ({ ...item, url: `${url}/${item.metadata.name}` }));
}

/** Deletes an object and strips its finalizers. */
export async function forceDelete(
  cluster: GoalCluster,
  { url, metadata }: ObjectWithUrl,
): Promise<void> {
  await cluster.request({ method: 'DELETE', url, body: { gracePeriodSeconds: 1 } });
  if (metadata.finalizers)
    await cluster.request({ method: 'PATCH', url, body: { metadata: { finalizers: null } } });
}
