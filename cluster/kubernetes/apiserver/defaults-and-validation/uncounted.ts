import type { ResourceName, Unstructured } from 'course/kit';

/** Nobody follows what becomes of these, so their changes are not counted, and `kubectl get -o yaml` shows no generation. */
const uncounted: ReadonlySet<ResourceName> = new Set<ResourceName>([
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
  'leases',
  'limitranges',
  'namespaces',
  'nodes',
  'persistentvolumeclaims',
  'persistentvolumes',
  'resourcequotas',
  'rolebindings',
  'roles',
  'runtimeclasses',
  'secrets',
  'serviceaccounts',
  'services',
  'storageclasses',
  'volumeattachments',
]);

/** The object without the generation that each new one has, if its resource has none. */
export function dropGeneration(resource: ResourceName, object: Unstructured): Unstructured {
  if (!uncounted.has(resource) || object.metadata?.generation === undefined) return object;
  const { generation: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}
