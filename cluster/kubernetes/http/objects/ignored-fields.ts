import { deepEqual, isObject, type LabelSelector, type Unstructured } from 'course/kit';
import { nginxAnnotations } from '../../components/ingress-router/path-patterns.ts';
import { findPodSpec } from '../../objects/find-pod-spec.ts';

/** Paths of the Pod spec fields that a real cluster implements and this one ignores. */
const ignoredPodFields = [
  'hostIPC',
  'hostNetwork',
  'hostPID',
  'hostUsers',
  'os',
  'runtimeClassName',
  'setHostnameAsFQDN',
  'securityContext.appArmorProfile.localhostProfile',
  'securityContext.seccompProfile.localhostProfile',
  'securityContext.seLinuxChangePolicy',
  'securityContext.seLinuxOptions',
  'securityContext.supplementalGroups',
  'securityContext.supplementalGroupsPolicy',
  'securityContext.sysctls',
  'topologySpreadConstraints.nodeAffinityPolicy',
  'topologySpreadConstraints.nodeTaintsPolicy',
  'topologySpreadConstraints.whenUnsatisfiable',
  ...['podAffinity', 'podAntiAffinity'].flatMap((kind) => [
    `affinity.${kind}.preferredDuringSchedulingIgnoredDuringExecution`,
    `affinity.${kind}.requiredDuringSchedulingIgnoredDuringExecution.namespaceSelector`,
  ]),
  ...['containers', 'initContainers'].flatMap((list) =>
    [
      'resources.limits.ephemeral-storage',
      'securityContext.appArmorProfile.localhostProfile',
      'securityContext.capabilities.add',
      'securityContext.privileged',
      'securityContext.procMount',
      'securityContext.seccompProfile.localhostProfile',
      'securityContext.seLinuxOptions',
      'volumeDevices',
      'volumeMounts.mountPropagation',
    ].map((path) => `${list}.${path}`),
  ),
];

/** Paths of the ignored fields in other objects, by resource. */
const ignoredFieldsByResource: Readonly<Record<string, readonly string[]>> = {
  clusterroles: ['aggregationRule'],
  daemonsets: ['spec.updateStrategy.rollingUpdate.maxSurge'],
  endpointslices: ['endpoints.hints'],
  persistentvolumeclaims: [
    'spec.dataSource',
    'spec.dataSourceRef',
    'spec.volumeAttributesClassName',
  ],
  persistentvolumes: ['spec.volumeAttributesClassName'],
  poddisruptionbudgets: ['spec.unhealthyPodEvictionPolicy'],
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

/** The capabilities that a container here can act as if it had. */
const imitatedCapabilities = /^(CHOWN|DAC_OVERRIDE|FOWNER|NET_BIND_SERVICE|SETGID|SETUID)$/i;

/**
 * Recognizes the values that this cluster honors, for fields where those aren't just false, empty
 * or 0. For example, a `borrowingLimitPercent` of 0 forbids borrowing.
 */
const honoredValues = new Map<string, (value: unknown) => boolean>([
  ['add', (names) => (names as string[]).every((name) => imitatedCapabilities.test(name))],
  ['borrowingLimitPercent', () => false],
  ['hostUsers', (value) => value === true],
  ['maxSurge', (value) => value === 0 || value === '0%'],
  ['mountPropagation', (value) => value === 'None'],
  ['namespaceSelector', (selector) => selectsByName(selector as LabelSelector)],
  ['nodeAffinityPolicy', (value) => value === 'Ignore'],
  ['nodeTaintsPolicy', (value) => value === 'Ignore'],
  ['os', (value) => deepEqual(value, { name: 'linux' })],
  ['procMount', (value) => value === 'Default'],
  ['unhealthyPodEvictionPolicy', (value) => value === 'AlwaysAllow'],
  ['whenUnsatisfiable', (value) => value === 'DoNotSchedule'],
]);

/** The scheduler knows no label of a namespace but its name. */
function selectsByName({ matchLabels = {}, matchExpressions = [] }: LabelSelector): boolean {
  const keys = [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)];
  return keys.every((key) => key === 'kubernetes.io/metadata.name');
}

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
  const fields = paths
    .filter((path) => hasNewValue(object, before, path))
    // The whole constraint is ignored, not just the field that makes it optional.
    .map((path) => path.replace(/\.whenUnsatisfiable$/, ' with ScheduleAnyway'));
  return [...annotations, ...fields];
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
  if (!isObject(value) || value[key] === undefined || value[key] === null) return [];
  const isHonored = honoredValues.get(key);
  if (!isHonored) return listValues(value[key], rest);
  return isHonored(value[key]) ? [] : [value[key]];
}
