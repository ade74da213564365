// Warnings for Pods and Pod templates that are valid but probably not what the user intended.
// Upstream: kubernetes pkg/api/pod/warnings.go.
import {
  type AdmissionPlugin,
  type Container,
  type ContainerPort,
  deepEqual,
  type PodSpec,
  type PodTemplateSpec,
  parseQuantity,
  type StringMap,
  type Unstructured,
} from 'course/kit';
import { dnsLabel } from '../fields/text-formats.ts';
import { formatIpAddress, parseIpAddress } from '../network/ip-addresses.ts';
import { findTemplate } from './find-template.ts';
import { getNodeLabelWarnings, getPodAffinityWarnings } from './placement-warnings.ts';
import {
  appArmorKeyPrefix,
  listContainersWithPaths,
  parseAppArmorAnnotation,
  seccompKeys,
} from './validate-annotations.ts';
import { getVolumeWarnings } from './volume-warnings.ts';

/**
 * Creates the plugin that sends these warnings when a Pod is created, or a workload is created or
 * changed. It only sees objects that passed validation.
 */
export function podWarnings(warn: (text: string) => void): AdmissionPlugin {
  return {
    name: 'PodWarnings',
    handles: ({ operation, resource, subresource, object = {}, oldObject }) =>
      !subresource &&
      (operation === 'CREATE' || (operation === 'UPDATE' && resource.resource !== 'pods')) &&
      findTemplate(resource.resource, object) !== undefined &&
      !(oldObject && deepEqual(specOf(object), specOf(oldObject))),
    check({ resource, object = {} }) {
      const { prefix, template } = findTemplate(resource.resource, object)!;
      const nameWarnings = prefix ? [] : getNameWarnings(object.metadata?.name);
      for (const text of [
        ...nameWarnings,
        ...getTemplateWarnings(template, prefix !== '').map((each) => prefix + each),
      ])
        warn(text);
    },
  };
}

function specOf({ spec, template }: Unstructured): unknown {
  return spec ?? template;
}

function getNameWarnings(name?: string): string[] {
  const problems = name && dnsLabel(name).join(' ');
  const message =
    "this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended";
  return problems ? [`metadata.name: ${message}: [${problems}]`] : [];
}

const obsoleteAnnotations: StringMap = {
  'scheduler.alpha.kubernetes.io/critical-pod':
    'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls':
    'non-functional in v1.11+; use the "sysctls" field instead',
  'security.alpha.kubernetes.io/unsafe-sysctls':
    'non-functional in v1.11+; use the "sysctls" field instead',
};

function getTemplateWarnings(
  { metadata, spec = { containers: [] } }: PodTemplateSpec,
  isTemplate: boolean,
): string[] {
  const { annotations = {} } = metadata ?? {};
  const annotationWarning = (key: string, message: string) =>
    key in annotations ? [`metadata.annotations[${key}]: ${message}`] : [];
  const seccompWarning = (key: string, { securityContext }: Container | PodSpec) =>
    securityContext?.seccompProfile
      ? []
      : annotationWarning(key, 'non-functional in v1.27+; use the "seccompProfile" field instead');
  const appArmorWarning = ({ name, securityContext }: Container) =>
    (isTemplate && securityContext?.appArmorProfile) ||
    (spec.securityContext?.appArmorProfile &&
      deepEqual(
        parseAppArmorAnnotation(annotations[appArmorKeyPrefix + name]),
        spec.securityContext.appArmorProfile,
      ))
      ? []
      : annotationWarning(
          appArmorKeyPrefix + name,
          'deprecated since v1.30; use the "appArmorProfile" field instead',
        );
  const containers = listContainersWithPaths('spec', spec);
  const hasNegativeGracePeriod = (spec.terminationGracePeriodSeconds ?? 0) < 0;
  return [
    ...getNodeLabelWarnings(spec),
    ...Object.entries(obsoleteAnnotations).flatMap(([key, message]) =>
      annotationWarning(key, message),
    ),
    ...getVolumeWarnings(spec.volumes),
    ...getListWarnings(spec),
    ...getFractionalByteWarnings('spec.overhead', spec.overhead),
    ...seccompWarning(seccompKeys.pod, spec),
    ...containers.flatMap(([containerPath, container]) => [
      ...seccompWarning(seccompKeys.container + container.name, container),
      ...appArmorWarning(container),
      ...getFractionalByteWarnings(
        `${containerPath}.resources.limits`,
        container.resources?.limits,
      ),
      ...getFractionalByteWarnings(
        `${containerPath}.resources.requests`,
        container.resources?.requests,
      ),
      ...getEnvWarnings(containerPath, container),
    ]),
    ...getPortWarnings(containers),
    ...(hasNegativeGracePeriod
      ? [
          'spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1',
        ]
      : []),
    ...getPodAffinityWarnings(spec),
    ...getIpWarnings(spec),
  ];
}

function getListWarnings({ hostAliases = [], imagePullSecrets = [] }: PodSpec): string[] {
  const names = imagePullSecrets.map(({ name = '' }) => name);
  const duplicates = (list: string, key: string, values: readonly (string | undefined)[]) =>
    values.flatMap((value, i) =>
      values.indexOf(value) < i ? [`spec.${list}[${i}].${key}: duplicate ${key} "${value}"`] : [],
    );
  return [
    ...duplicates(
      'hostAliases',
      'ip',
      hostAliases.map(({ ip }) => ip),
    ),
    ...duplicates('imagePullSecrets', 'name', names),
    ...names.flatMap((name, i) =>
      name ? [] : [`spec.imagePullSecrets[${i}].name: invalid empty name ""`],
    ),
  ];
}

function getIpWarnings({ dnsConfig, hostAliases = [] }: PodSpec): string[] {
  const entries = [
    ...(dnsConfig?.nameservers ?? []).map((ip, i) => [`dnsConfig.nameservers[${i}]`, ip]),
    ...hostAliases.map(({ ip }, i) => [`hostAliases[${i}].ip`, ip]),
  ];
  return entries.flatMap(([path, ip = '']) => {
    const address = parseIpAddress(ip);
    if (address?.bits !== 32 || formatIpAddress(address) === ip) return [];
    const message = 'will be considered invalid in a future Kubernetes release';
    return [
      `spec.${path}: non-standard IP address "${ip}" ${message}: use "${formatIpAddress(address)}"`,
    ];
  });
}

/** Warns about fractional bytes: `memory: 100m` is a tenth of a byte. */
function getFractionalByteWarnings(path: string, amounts: StringMap = {}): string[] {
  return ['memory', 'ephemeral-storage']
    .filter((name) => parseQuantity(amounts[name] ?? '0').nano % 10n ** 9n !== 0n)
    .map(
      (name) =>
        `${path}[${name}]: fractional byte value "${amounts[name]}" is invalid, must be an integer`,
    );
}

function getEnvWarnings(path: string, { env = [] }: Container): string[] {
  return env.flatMap(({ name, value = '' }, i) => {
    const extendsPrevious = value.includes(`$(${name})`) && value !== `$(${name})`;
    const hides = !extendsPrevious && env.findIndex((other) => other.name === name) < i;
    return hides
      ? [
          `${path}.env[${i}]: hides previous definition of "${name}", which may be dropped when using apply`,
        ]
      : [];
  });
}

function getPortWarnings(containers: readonly [string, Container][]): string[] {
  const allPorts = containers.flatMap(([containerPath, { ports = [] }]) =>
    ports.map((port, i) => ({ ...port, path: `${containerPath}.ports[${i}]` })),
  );
  return allPorts.flatMap((port, i) => {
    const earlier = allPorts.slice(0, i);
    const sameName = earlier.find(({ name }) => name && name === port.name);
    return [
      ...earlier.flatMap((other) => {
        const conflict = findPortConflict(port, other);
        return conflict ? [`${port.path}: ${conflict} port definition with ${other.path}`] : [];
      }),
      ...(sameName
        ? [
            `${port.path}: duplicate port name "${port.name}" with ${sameName.path}, services and probes that select ports by name will use ${sameName.path}`,
          ]
        : []),
    ];
  });
}

function findPortConflict(a: ContainerPort, b: ContainerPort): string | undefined {
  if (a.containerPort !== b.containerPort || a.protocol !== b.protocol) return undefined;
  if (a.hostPort === b.hostPort && a.hostIP === b.hostIP) return 'duplicate';
  if (!a.hostPort || !b.hostPort) return 'overlapping';
  return a.hostPort === b.hostPort && !(a.hostIP && b.hostIP) ? 'dangerously ambiguous' : undefined;
}
