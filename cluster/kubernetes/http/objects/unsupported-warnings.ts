import type { Unstructured } from 'course/kit';
import { supportedVolumeTypes } from '#kubernetes-logic';
import { findDroppedFields } from '../../apiserver/defaults-and-validation/drop-disabled-fields.ts';
import { findPodSpec } from '../../objects/find-pod-spec.ts';
import { builtInProvisioner, provisioners } from '../../objects/provisioners.ts';
import type { ApiCall } from '../api-call.ts';
import { getAddonWarnings } from './addon-warnings.ts';
import { getFsGroupWarnings } from './fs-group-warnings.ts';
import { findIgnoredFields } from './ignored-fields.ts';
import { getIngressClassWarnings } from './ingress-class-warnings.ts';
import { getPermissionWarnings } from './permission-warnings.ts';
import { getSubstituteWarnings } from './substitute-warnings.ts';
import { addAdvice, getUnconfinedPodWarnings, unenforcedPolicyWarning } from './unconfined-pods.ts';

/** Resources that a real cluster acts on, but this one only stores. */
const inertResources: readonly string[] = [
  'apiservices',
  'ipaddresses',
  'servicecidrs',
  'volumeattributesclasses',
];

/**
 * Returns warnings for the parts of an object that have no effect in this cluster and would
 * otherwise fail silently. For an update, covers only what changed since `before`.
 */
export function getUnsupportedWarnings(
  call: ApiCall,
  object: Unstructured,
  before?: Unstructured,
): string[] {
  const { resource, info, hasUnconfinedPods, isolationAdvice, loadedImages } = call;
  if (resource.definition || info.subresource) return [];
  if (!before && resource.resource === 'storageclasses') return getProvisionerWarnings(object);
  if (!before && inertResources.includes(resource.resource))
    return [`this cluster stores ${resource.kind} objects, but no component acts on them`];
  if (hasUnconfinedPods && resource.resource === 'networkpolicies')
    return addAdvice([unenforcedPolicyWarning], isolationAdvice);
  const ignored = findIgnoredFields(resource.resource, object, before);
  const isLoaded = (image: string) => loadedImages?.owns(info.namespace, image) ?? false;
  const addonWarnings = getAddonWarnings(resource.resource, object);
  return [
    ...(before ? [] : addonWarnings),
    // Loading an add-on's image wouldn't help.
    ...(addonWarnings.length > 0
      ? []
      : getSubstituteWarnings(resource.resource, object, before, isLoaded)),
    ...(resource.resource === 'ingresses' ? getIngressClassWarnings(call, object, before) : []),
    ...(ignored.length > 0 ? [`this cluster ignores ${ignored.join(', ')}`] : []),
    ...findDroppedFields(resource.resource, object, before).map(
      (path) => `this cluster drops ${path}, because its feature gate is off in Kubernetes 1.34`,
    ),
    ...getVolumeTypeWarnings(resource.resource, object, before),
    ...getPermissionWarnings(call, object, before),
    ...(hasUnconfinedPods
      ? addAdvice(getUnconfinedPodWarnings(resource.resource, object, before), isolationAdvice)
      : getFsGroupWarnings(resource.resource, object, before)),
  ];
}

function getVolumeTypeWarnings(
  resource: string,
  object: Unstructured,
  before: Unstructured = {},
): string[] {
  const listTypes = (each: Unstructured) =>
    (findPodSpec(resource, each)?.spec.volumes ?? []).flatMap((volume) => Object.keys(volume));
  const known = ['name', ...supportedVolumeTypes, ...listTypes(before)];
  return [...new Set(listTypes(object))]
    .filter((type) => !known.includes(type))
    .map(
      (type) =>
        `this cluster can't mount ${type} volumes, so the Pod won't start. Use a persistentVolumeClaim or an ephemeral volume instead`,
    );
}

function getProvisionerWarnings({ provisioner }: Unstructured): string[] {
  if (
    typeof provisioner !== 'string' ||
    [...provisioners, 'kubernetes.io/no-provisioner'].includes(provisioner)
  )
    return [];
  return [
    `this cluster doesn't support the provisioner ${provisioner}, so claims of this class stay Pending until you create volumes. Use the provisioner ${builtInProvisioner} to have them created for you`,
  ];
}
