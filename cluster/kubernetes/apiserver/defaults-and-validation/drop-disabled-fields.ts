import { deepEqual, isObject, type Unstructured } from 'course/kit';
import { findTemplate } from './pods/find-template.ts';

/** Returns the value to keep for a disabled field, or undefined to remove it. */
type Replacer = (value: unknown) => unknown;

type DisabledField = readonly [path: string, replace: Replacer];

const remove: Replacer = () => undefined;

/** The Pod spec fields whose feature gates are off in 1.34. */
const disabledPodFields: readonly DisabledField[] = [
  ['hostnameOverride', remove],
  ['volumes.projected.sources.clusterTrustBundle', remove],
  ['volumes.projected.sources.podCertificate', remove],
  ['containers.restartPolicy', remove],
  ['initContainers.restartPolicy', (policy) => (policy === 'Always' ? policy : undefined)],
  ...['containers', 'initContainers', 'ephemeralContainers'].flatMap((list): DisabledField[] => [
    [`${list}.lifecycle.stopSignal`, remove],
    [`${list}.restartPolicyRules`, remove],
    [`${list}.env.valueFrom.fileKeyRef`, remove],
  ]),
];

/** The other fields whose feature gates are off, by resource. */
const disabledPathsByResource: Readonly<Record<string, readonly string[]>> = {
  csidrivers: ['spec.nodeAllocatableUpdatePeriodSeconds'],
  deployments: ['status.terminatingReplicas'],
  deviceclasses: ['spec.extendedResourceName'],
  horizontalpodautoscalers: [
    'spec.behavior.scaleDown.tolerance',
    'spec.behavior.scaleUp.tolerance',
  ],
  pods: ['status.extendedResourceClaimStatus'],
  replicasets: ['status.terminatingReplicas'],
  resourceclaims: [
    'status.allocation.allocationTimestamp',
    'status.allocation.devices.results.bindingConditions',
    'status.allocation.devices.results.bindingFailureConditions',
    'status.allocation.devices.results.consumedCapacity',
    'status.allocation.devices.results.shareID',
    'status.devices.shareID',
  ],
  resourceslices: [
    'spec.devices.allNodes',
    'spec.devices.allowMultipleAllocations',
    'spec.devices.bindingConditions',
    'spec.devices.bindingFailureConditions',
    'spec.devices.bindsToNode',
    'spec.devices.consumesCounters',
    'spec.devices.nodeName',
    'spec.devices.nodeSelector',
    'spec.devices.taints',
    'spec.perDeviceNodeSelection',
    'spec.sharedCounters',
  ],
  statefulsets: ['spec.updateStrategy.rollingUpdate.maxUnavailable'],
  volumeattachments: ['status.attachError.errorCode', 'status.detachError.errorCode'],
};

/**
 * Removes the fields of disabled features from an object, unless the stored one already uses them.
 * Upstream: kubernetes pkg/api/pod/util.go, dropDisabledFields.
 */
export function dropDisabledFields(
  resource: string,
  object: Unstructured,
  old?: Unstructured,
): Unstructured {
  return listDisabledFields(resource, object).reduce((result, [field, replace]) => {
    const path = field.split('.');
    return hasPath(old, path) ? result : (replaceAt(result, path, replace) as Unstructured);
  }, object);
}

/** Returns the paths of the fields that `dropDisabledFields` removes, other than from the status. */
export function findDroppedFields(
  resource: string,
  object: Unstructured,
  old?: Unstructured,
): string[] {
  return listDisabledFields(resource, object)
    .filter(([field]) => !field.startsWith('status.') && !hasPath(old, field.split('.')))
    .filter(([field, replace]) => !deepEqual(replaceAt(object, field.split('.'), replace), object))
    .map(([field]) => field);
}

function listDisabledFields(resource: string, object: Unstructured): DisabledField[] {
  const template = findTemplate(resource, object);
  const podFields =
    template &&
    disabledPodFields.map(
      ([path, replace]): DisabledField => [`${template.prefix}spec.${path}`, replace],
    );
  const paths = disabledPathsByResource[resource] ?? [];
  return [...(podFields ?? []), ...paths.map((path): DisabledField => [path, remove])];
}

function hasPath(value: unknown, path: readonly string[]): boolean {
  if (path.length === 0) return value !== undefined;
  if (Array.isArray(value)) return value.some((each) => hasPath(each, path));
  return isObject(value) && hasPath(value[path[0]!], path.slice(1));
}

function replaceAt(value: unknown, path: readonly string[], replace: Replacer): unknown {
  if (!hasPath(value, path)) return value;
  if (path.length === 0) return replace(value);
  if (Array.isArray(value)) return value.map((each) => replaceAt(each, path, replace));
  const { [path[0]!]: child, ...otherFields } = value as Unstructured;
  const newValue = replaceAt(child, path.slice(1), replace);
  return newValue === undefined
    ? otherFields
    : { ...(value as Unstructured), [path[0]!]: newValue };
}
