import type { ResourceName, Unstructured } from 'course/kit';

/**
 * Resources without a `metadata.generation`, because nothing tracks their changes.
 * `kubectl get -o yaml` shows none for them.
 */
const resourcesWithoutGeneration: ReadonlySet<ResourceName> = new Set<ResourceName>([
  'apiservices',
  'certificatesigningrequests',
  'clusterrolebindings',
  'clusterroles',
  'configmaps',
  'controllerrevisions',
  'csidrivers',
  'csinodes',
  'csistoragecapacities',
  'endpoints',
  'events',
  'horizontalpodautoscalers',
  'ipaddresses',
  'leases',
  'limitranges',
  'namespaces',
  'nodes',
  'persistentvolumeclaims',
  'persistentvolumes',
  'resourceclaims',
  'resourceclaimtemplates',
  'resourcequotas',
  'rolebindings',
  'roles',
  'runtimeclasses',
  'secrets',
  'serviceaccounts',
  'servicecidrs',
  'services',
  'storageclasses',
  'volumeattachments',
  'volumeattributesclasses',
]);

/** Removes the generation that every new object gets, if its resource doesn't have one. */
export function dropGeneration(resource: ResourceName, object: Unstructured): Unstructured {
  if (!resourcesWithoutGeneration.has(resource) || object.metadata?.generation === undefined)
    return object;
  const { generation: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}
