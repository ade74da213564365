import type { ApiResource, ResourceName } from 'course/kit';
import { isBuiltInType } from './built-in.ts';

const admissionResources = [
  'mutatingwebhookconfigurations',
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'validatingwebhookconfigurations',
] as const;

/**
 * REST behaviors that differ between resources, each with the resources that have it.
 * Upstream: storage.go and strategy.go in kubernetes pkg/registry/<group>/<resource>.
 */
const restBehaviors = {
  /** DELETE responds with the object instead of a Status. */
  returnsDeleted: [
    'csidrivers',
    'csinodes',
    'deviceclasses',
    'namespaces',
    'persistentvolumeclaims',
    'persistentvolumes',
    'pods',
    'podtemplates',
    'resourceclaims',
    'resourceclaimtemplates',
    'resourcequotas',
    'resourceslices',
    'serviceaccounts',
    'services',
    'storageclasses',
    'volumeattachments',
    'volumeattributesclasses',
  ],
  /** PUT creates the object if it doesn't exist. */
  createsOnUpdate: [
    'clusterrolebindings',
    'clusterroles',
    'endpoints',
    'events',
    'leases',
    'limitranges',
    'rolebindings',
    'roles',
    'runtimeclasses',
    'services',
  ],
  /** PUT requires a `resourceVersion`. */
  needsVersion: [
    ...admissionResources,
    'apiservices',
    'csidrivers',
    'csinodes',
    'csistoragecapacities',
    'leases',
    'poddisruptionbudgets',
    'runtimeclasses',
    'volumeattachments',
    'customresourcedefinitions',
    'defined',
  ],
  /** Finalizer names don't need a domain prefix. */
  takesShortFinalizers: [
    ...admissionResources,
    'apiservices',
    'events',
    'leases',
    'poddisruptionbudgets',
    'runtimeclasses',
    'customresourcedefinitions',
    'defined',
  ],
} satisfies Record<string, (ResourceName | 'customresourcedefinitions' | 'defined')[]>;

/**
 * Returns true if a resource has the behavior. In the table, `defined` stands for all custom
 * resources.
 */
export function hasRestBehavior(type: ApiResource, behavior: keyof typeof restBehaviors): boolean {
  const names: readonly string[] = restBehaviors[behavior];
  return names.includes(isBuiltInType(type) ? type.resource : 'defined');
}
