import type { KubernetesObject, OwnerReference, ResourceName, Stored } from 'course/kit';
import type { SmallCluster } from '#small-cluster';

/** An object in the simulation's ownership graph. */
export interface GraphObject {
  readonly name: string;
  readonly resource: ResourceName;
  readonly kind: string;
  readonly owners: readonly string[];
  /** Its place in the picture, as for a `TreeCard`. */
  readonly at: readonly [column: number, row: number];
}

/** All objects, owners first. */
export const ownerGraph: readonly GraphObject[] = [
  { name: 'shop', resource: 'deployments', kind: 'Deployment', owners: [], at: [2, 0] },
  { name: 'shop-set', resource: 'replicasets', kind: 'ReplicaSet', owners: ['shop'], at: [1, 1] },
  { name: 'pod-a', resource: 'pods', kind: 'Pod', owners: ['shop-set'], at: [0, 2] },
  { name: 'pod-b', resource: 'pods', kind: 'Pod', owners: ['shop-set'], at: [2, 2] },
  { name: 'blog', resource: 'deployments', kind: 'Deployment', owners: [], at: [4, 0] },
  {
    name: 'prices',
    resource: 'configmaps',
    kind: 'ConfigMap',
    owners: ['shop', 'blog'],
    at: [3, 1],
  },
];

/** The distinct resources of those objects. */
export const resources = [...new Set(ownerGraph.map(({ resource }) => resource))];

/**
 * Creates all objects. Like a controller's dependents, those with a single owner block its
 * deletion.
 */
export function createOwnerGraph({ server }: SmallCluster): void {
  const references = new Map<string, OwnerReference>();
  for (const { name, resource, kind, owners } of ownerGraph) {
    const ownerReferences = owners.map((owner) => ({
      ...references.get(owner)!,
      ...(owners.length === 1 && { blockOwnerDeletion: true }),
    }));
    const spec = resource === 'pods' && { containers: [], nodeName: 'node-1' };
    const created = server.place(resource, {
      metadata: { name, ...(ownerReferences.length > 0 && { ownerReferences }) },
      ...(spec && { spec }),
    });
    const apiVersion = resource === 'deployments' || resource === 'replicasets' ? 'apps/v1' : 'v1';
    references.set(name, { apiVersion, kind, name, uid: created.metadata.uid });
  }
}

/** Returns the stored object, or undefined if it's gone. */
export function findStored(
  { server }: SmallCluster,
  { resource, name }: GraphObject,
): Stored<KubernetesObject> | undefined {
  const items: readonly Stored<KubernetesObject>[] = server.list(resource).items;
  return items.find(({ metadata }) => metadata.name === name);
}
