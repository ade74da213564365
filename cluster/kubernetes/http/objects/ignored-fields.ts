import { isObject, type Unstructured } from 'course/kit';
import { findPodSpec } from '../../objects/find-pod-spec.ts';

/** What a real cluster does for Pods and this one does not, by its place in their spec. */
const ofPods = [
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

/** The same for other objects. */
const ofObjects: Readonly<Record<string, readonly string[]>> = {
  cronjobs: ['spec.timeZone'],
  ingresses: ['spec.tls'],
  jobs: ['spec.backoffLimitPerIndex', 'spec.successPolicy'],
  services: ['spec.externalIPs', 'spec.loadBalancerSourceRanges'],
  statefulsets: ['spec.persistentVolumeClaimRetentionPolicy'],
};

/** The fields of an object that say something on which nothing here acts. */
export function findIgnoredFields(resource: string, object: Unstructured): string[] {
  const pods = findPodSpec(resource, object);
  return [
    ...(ofObjects[resource] ?? []).filter((path) => hasValue(object, path.split('.'))),
    ...(pods ? ofPods.filter((path) => hasValue(pods.spec, path.split('.'))) : []).map(
      (path) => `${pods!.path}.${path}`,
    ),
  ];
}

/** What is false, empty or 0 asks for nothing. */
export function hasValue(value: unknown, [key, ...rest]: readonly string[]): boolean {
  if (Array.isArray(value))
    return key === undefined
      ? value.length > 0
      : value.some((each) => hasValue(each, [key, ...rest]));
  if (key === undefined) return Boolean(value);
  return isObject(value) && Object.hasOwn(value, key) && hasValue(value[key], rest);
}
