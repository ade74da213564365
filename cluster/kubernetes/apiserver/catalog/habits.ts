import type { ApiResource, ResourceName } from 'course/kit';
import { isBuiltInType } from './built-in.ts';

const admission = [
  'mutatingwebhookconfigurations',
  'validatingadmissionpolicies',
  'validatingadmissionpolicybindings',
  'validatingwebhookconfigurations',
] as const;

/** What resources decide for themselves. Upstream: storage.go and strategy.go in kubernetes pkg/registry/<group>/<resource>. */
const habits = {
  /** DELETE answers with the object, and not with a Status. */
  returnsDeleted: [
    'csidrivers',
    'csinodes',
    'namespaces',
    'persistentvolumeclaims',
    'persistentvolumes',
    'pods',
    'podtemplates',
    'resourcequotas',
    'serviceaccounts',
    'services',
    'storageclasses',
    'volumeattachments',
  ],
  /** PUT creates what is not there. */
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
  /** PUT has to say which version it replaces. */
  needsVersion: [
    ...admission,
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
  /** A finalizer can have a name without a domain. */
  takesShortFinalizers: [
    ...admission,
    'apiservices',
    'events',
    'leases',
    'poddisruptionbudgets',
    'runtimeclasses',
    'customresourcedefinitions',
    'defined',
  ],
} satisfies Record<string, (ResourceName | 'customresourcedefinitions' | 'defined')[]>;

/** `defined` in the table stands for all resources that people define. */
export function hasHabit(type: ApiResource, habit: keyof typeof habits): boolean {
  const names: readonly string[] = habits[habit];
  return names.includes(isBuiltInType(type) ? type.resource : 'defined');
}
