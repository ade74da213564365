import { type ApiResource, apiResources, type Stored } from 'course/kit';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';
import type { GoalCluster } from './goal-cluster.ts';

/** An object of any kind, with its place in the API. */
export type Found = Stored & { readonly url: string };

interface Definition extends Stored {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly names: { readonly plural: string; readonly kind: string };
    readonly versions: readonly { readonly name: string; readonly served: boolean }[];
  };
}

const definitions: ApiResource = {
  resource: 'customresourcedefinitions',
  group: 'apiextensions.k8s.io',
  version: 'v1',
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  namespaced: false,
};

/** The resources that every cluster has. */
export const builtInResources: readonly ApiResource[] = [
  ...Object.values(apiResources),
  definitions,
];

/** All resources of this cluster. Those that people have defined come first. */
export async function listResources(cluster: GoalCluster): Promise<ApiResource[]> {
  const defined = (await listObjects<Definition>(cluster, definitions)).flatMap(({ spec }) => {
    const { group, scope, names, versions } = spec;
    const version = versions.find(({ served }) => served)?.name;
    if (!version) return [];
    const place = { group, version, apiVersion: `${group}/${version}` };
    return { ...place, resource: names.plural, kind: names.kind, namespaced: scope !== 'Cluster' };
  });
  return [...defined, ...builtInResources];
}

/** Of the cluster's namespace, where the resource has namespaces. */
export async function listObjects<T extends Stored = Stored>(
  cluster: GoalCluster,
  resource: ApiResource,
): Promise<(T & Found)[]> {
  const url = resourceUrl(resource, cluster.namespace);
  const list = await cluster.request<{ items: T[] }>({ method: 'GET', url });
  return (list?.items ?? []).map((item) => ({ ...item, url: `${url}/${item.metadata.name}` }));
}

/** Deletes an object, and waits for none of its finalizers. */
export async function removeObject(cluster: GoalCluster, { url, metadata }: Found): Promise<void> {
  await cluster.request({ method: 'DELETE', url, body: { gracePeriodSeconds: 1 } });
  if (metadata.finalizers)
    await cluster.request({ method: 'PATCH', url, body: { metadata: { finalizers: null } } });
}
