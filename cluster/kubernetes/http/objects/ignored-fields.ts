import { deepEqual, isObject, type Unstructured } from 'course/kit';
import { findPodSpec } from '../../objects/find-pod-spec.ts';

/** Paths of the Pod spec fields that a real cluster implements and this one ignores. */
const ignoredPodFields = [
  'hostIPC',
  'hostNetwork',
  'hostPID',
  'runtimeClassName',
  'setHostnameAsFQDN',
  'securityContext.seLinuxOptions',
  'securityContext.supplementalGroups',
  'securityContext.sysctls',
  'volumes.image',
  ...['containers', 'initContainers'].flatMap((list) =>
    ['securityContext.capabilities.add', 'securityContext.privileged', 'volumeDevices'].map(
      (path) => `${list}.${path}`,
    ),
  ),
];

/** Paths of the ignored fields in other objects, by resource. */
const ignoredFieldsByResource: Readonly<Record<string, readonly string[]>> = {
  cronjobs: ['backoffLimitPerIndex', 'successPolicy'].map(
    (field) => `spec.jobTemplate.spec.${field}`,
  ),
  jobs: ['spec.backoffLimitPerIndex', 'spec.successPolicy'],
  prioritylevelconfigurations: [
    'spec.exempt.lendablePercent',
    'spec.exempt.nominalConcurrencyShares',
    'spec.limited.borrowingLimitPercent',
    'spec.limited.lendablePercent',
  ],
  services: ['spec.externalIPs', 'spec.loadBalancerSourceRanges'],
  statefulsets: ['spec.persistentVolumeClaimRetentionPolicy'],
};

/** Returns the ignored fields that the object sets, except those unchanged since `before`. */
export function findIgnoredFields(
  resource: string,
  object: Unstructured,
  before?: Unstructured,
): string[] {
  const podSpec = findPodSpec(resource, object);
  const paths = [
    ...(ignoredFieldsByResource[resource] ?? []),
    ...(podSpec ? ignoredPodFields.map((path) => `${podSpec.path}.${path}`) : []),
  ];
  return paths.filter((path) => hasNewValue(object, before, path));
}

/** Returns true if the object adds or changes a value at the path, compared with `before`. */
export function hasNewValue(object: unknown, before: unknown, path: string): boolean {
  const keys = path.split('.');
  const [values, oldValues] = [listValues(object, keys), listValues(before, keys)];
  const isOld = (value: unknown) => oldValues.some((each) => deepEqual(each, value));
  return values.length > oldValues.length || !values.every(isOld);
}

/** Returns true if the object sets a value at the path. */
export function hasValue(value: unknown, keys: readonly string[]): boolean {
  return listValues(value, keys).length > 0;
}

/**
 * Collects the values at a path. False, empty and 0 count as unset. The exception is
 * `borrowingLimitPercent`, where 0 forbids borrowing and unset means no limit.
 */
function listValues(value: unknown, keys: readonly string[]): unknown[] {
  const [key, ...rest] = keys;
  if (Array.isArray(value)) return value.flatMap((each) => listValues(each, keys));
  if (key === 'borrowingLimitPercent' && isObject(value) && value[key] === 0) return [0];
  if (key !== undefined)
    return isObject(value) && Object.hasOwn(value, key) ? listValues(value[key], rest) : [];
  return (isObject(value) ? Object.keys(value).length > 0 : value) ? [value] : [];
}
