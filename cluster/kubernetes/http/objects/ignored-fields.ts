import { deepEqual, isObject, type Unstructured } from 'course/kit';
import { nginxAnnotations } from '../../components/ingress-router/path-patterns.ts';
import { findPodSpec } from '../../objects/find-pod-spec.ts';

/** Paths of the Pod spec fields that a real cluster implements and this one ignores. */
const ignoredPodFields = [
  'hostIPC',
  'hostNetwork',
  'hostPID',
  'hostUsers',
  'runtimeClassName',
  'setHostnameAsFQDN',
  'securityContext.seLinuxChangePolicy',
  'securityContext.seLinuxOptions',
  'securityContext.supplementalGroups',
  'securityContext.supplementalGroupsPolicy',
  'securityContext.sysctls',
  'topologySpreadConstraints.nodeAffinityPolicy',
  'topologySpreadConstraints.nodeTaintsPolicy',
  ...['containers', 'initContainers'].flatMap((list) =>
    [
      'securityContext.capabilities.add',
      'securityContext.privileged',
      'securityContext.procMount',
      'volumeDevices',
    ].map((path) => `${list}.${path}`),
  ),
];

/** Paths of the ignored fields in other objects, by resource. */
const ignoredFieldsByResource: Readonly<Record<string, readonly string[]>> = {
  endpointslices: ['endpoints.hints'],
  persistentvolumeclaims: [
    'spec.dataSource',
    'spec.dataSourceRef',
    'spec.volumeAttributesClassName',
  ],
  persistentvolumes: ['spec.volumeAttributesClassName'],
  prioritylevelconfigurations: [
    'spec.exempt.lendablePercent',
    'spec.exempt.nominalConcurrencyShares',
    'spec.limited.borrowingLimitPercent',
    'spec.limited.lendablePercent',
  ],
  services: ['spec.externalIPs', 'spec.loadBalancerSourceRanges', 'spec.trafficDistribution'],
  statefulsets: [
    'spec.persistentVolumeClaimRetentionPolicy',
    'spec.volumeClaimTemplates.spec.volumeAttributesClassName',
  ],
};

/**
 * The value that this cluster assumes, for fields where that isn't false, empty or 0. For example, a
 * `borrowingLimitPercent` of 0 forbids borrowing.
 */
const unusualDefaults = new Map<string, unknown>([
  ['borrowingLimitPercent', undefined],
  ['hostUsers', true],
  ['nodeAffinityPolicy', 'Ignore'],
  ['nodeTaintsPolicy', 'Ignore'],
  ['procMount', 'Default'],
]);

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
  const annotations = resource === 'ingresses' ? findIgnoredAnnotations(object, before) : [];
  return [...annotations, ...paths.filter((path) => hasNewValue(object, before, path))];
}

/** An annotation that turns a feature off, such as `ssl-redirect: "false"`, needs no warning. */
function findIgnoredAnnotations({ metadata }: Unstructured, before?: Unstructured): string[] {
  return Object.entries(metadata?.annotations ?? {})
    .filter(([name]) => /^((nginx\.)?ingress\.kubernetes\.io|nginx\.(org|com))\//.test(name))
    .filter(([name]) => !Object.values(nginxAnnotations).includes(name))
    .filter(([name, value]) => value !== 'false' && value !== before?.metadata?.annotations?.[name])
    .map(([name]) => `metadata.annotations[${name}]`);
}

/** Returns true if the object adds or changes a value at the path, compared with `before`. */
export function hasNewValue(object: unknown, before: unknown, path: string): boolean {
  const keys = path.split('.');
  const values = listValues(object, keys);
  const oldValues = listValues(before, keys);
  const isOld = (value: unknown) => oldValues.some((each) => deepEqual(each, value));
  return values.length > oldValues.length || !values.every(isOld);
}

/** Returns true if the object sets a value at the path. */
export function hasValue(value: unknown, keys: readonly string[]): boolean {
  return listValues(value, keys).length > 0;
}

/** Collects the values at a path that differ from the default, which is usually false, empty or 0. */
function listValues(value: unknown, keys: readonly string[]): unknown[] {
  const [key, ...rest] = keys;
  if (Array.isArray(value)) return value.flatMap((each) => listValues(each, keys));
  if (key === undefined)
    return (isObject(value) ? Object.keys(value).length > 0 : value) ? [value] : [];
  if (!isObject(value) || !Object.hasOwn(value, key)) return [];
  if (!unusualDefaults.has(key)) return listValues(value[key], rest);
  return value[key] === unusualDefaults.get(key) ? [] : [value[key]];
}
