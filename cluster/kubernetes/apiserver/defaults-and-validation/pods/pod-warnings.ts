// What is valid in a Pod or a template, and most likely not meant. Upstream: kubernetes pkg/api/pod/warnings.go.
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
import { appArmorKey, placeContainers, readAppArmor, seccompKeys } from './validate-annotations.ts';
import { getVolumeWarnings } from './volume-warnings.ts';

/** Warns whoever makes a Pod, or makes or changes what describes Pods. Plugins are asked only about valid objects. */
export function podWarnings(warn: (text: string) => void): AdmissionPlugin {
  return {
    name: 'PodWarnings',
    handles: ({ operation, resource, subresource, object = {}, oldObject }) =>
      !subresource &&
      (operation === 'CREATE' || (operation === 'UPDATE' && resource.resource !== 'pods')) &&
      findTemplate(resource.resource, object) !== undefined &&
      !(oldObject && deepEqual(wishOf(object), wishOf(oldObject))),
    check({ resource, object = {} }) {
      const { prefix, template } = findTemplate(resource.resource, object)!;
      const ofName = prefix ? [] : warnOfName(object.metadata?.name);
      for (const text of [
        ...ofName,
        ...warnOfTemplate(template, prefix !== '').map((each) => prefix + each),
      ])
        warn(text);
    },
  };
}

function wishOf({ spec, template }: Unstructured): unknown {
  return spec ?? template;
}

function warnOfName(name?: string): string[] {
  const problems = name && dnsLabel(name).join(' ');
  const why =
    "this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended";
  return problems ? [`metadata.name: ${why}: [${problems}]`] : [];
}

const deadAnnotations: StringMap = {
  'scheduler.alpha.kubernetes.io/critical-pod':
    'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls':
    'non-functional in v1.11+; use the "sysctls" field instead',
  'security.alpha.kubernetes.io/unsafe-sysctls':
    'non-functional in v1.11+; use the "sysctls" field instead',
};

function warnOfTemplate(
  { metadata, spec = { containers: [] } }: PodTemplateSpec,
  isTemplate: boolean,
): string[] {
  const { annotations = {} } = metadata ?? {};
  const noted = (key: string, why: string) =>
    key in annotations ? [`metadata.annotations[${key}]: ${why}`] : [];
  const ofSeccomp = (key: string, { securityContext }: Container | PodSpec) =>
    securityContext?.seccompProfile
      ? []
      : noted(key, 'non-functional in v1.27+; use the "seccompProfile" field instead');
  const ofAppArmor = ({ name, securityContext }: Container) =>
    (isTemplate && securityContext?.appArmorProfile) ||
    (spec.securityContext?.appArmorProfile &&
      deepEqual(
        readAppArmor(annotations[appArmorKey + name]),
        spec.securityContext.appArmorProfile,
      ))
      ? []
      : noted(
          appArmorKey + name,
          'deprecated since v1.30; use the "appArmorProfile" field instead',
        );
  const containers = placeContainers('spec', spec);
  const isHasty = (spec.terminationGracePeriodSeconds ?? 0) < 0;
  return [
    ...getNodeLabelWarnings(spec),
    ...Object.entries(deadAnnotations).flatMap(([key, why]) => noted(key, why)),
    ...getVolumeWarnings(spec.volumes),
    ...warnOfLists(spec),
    ...warnOfBytes('spec.overhead', spec.overhead),
    ...ofSeccomp(seccompKeys.pod, spec),
    ...containers.flatMap(([at, container]) => [
      ...ofSeccomp(seccompKeys.container + container.name, container),
      ...ofAppArmor(container),
      ...warnOfBytes(`${at}.resources.limits`, container.resources?.limits),
      ...warnOfBytes(`${at}.resources.requests`, container.resources?.requests),
      ...warnOfVariables(at, container),
    ]),
    ...warnOfPorts(containers),
    ...(isHasty
      ? [
          'spec.terminationGracePeriodSeconds: must be >= 0; negative values are invalid and will be treated as 1',
        ]
      : []),
    ...getPodAffinityWarnings(spec),
    ...warnOfAddresses(spec),
  ];
}

function warnOfLists({ hostAliases = [], imagePullSecrets = [] }: PodSpec): string[] {
  const names = imagePullSecrets.map(({ name = '' }) => name);
  const repeated = (list: string, key: string, values: readonly (string | undefined)[]) =>
    values.flatMap((value, i) =>
      values.indexOf(value) < i ? [`spec.${list}[${i}].${key}: duplicate ${key} "${value}"`] : [],
    );
  return [
    ...repeated(
      'hostAliases',
      'ip',
      hostAliases.map(({ ip }) => ip),
    ),
    ...repeated('imagePullSecrets', 'name', names),
    ...names.flatMap((name, i) =>
      name ? [] : [`spec.imagePullSecrets[${i}].name: invalid empty name ""`],
    ),
  ];
}

function warnOfAddresses({ dnsConfig, hostAliases = [] }: PodSpec): string[] {
  const places = [
    ...(dnsConfig?.nameservers ?? []).map((ip, i) => [`dnsConfig.nameservers[${i}]`, ip]),
    ...hostAliases.map(({ ip }, i) => [`hostAliases[${i}].ip`, ip]),
  ];
  return places.flatMap(([field, ip = '']) => {
    const address = parseIpAddress(ip);
    if (address?.bits !== 32 || formatIpAddress(address) === ip) return [];
    const why = 'will be considered invalid in a future Kubernetes release';
    return [
      `spec.${field}: non-standard IP address "${ip}" ${why}: use "${formatIpAddress(address)}"`,
    ];
  });
}

/** `memory: 100m` is a tenth of a byte. */
function warnOfBytes(field: string, amounts: StringMap = {}): string[] {
  return ['memory', 'ephemeral-storage']
    .filter((name) => parseQuantity(amounts[name] ?? '0').nano % 10n ** 9n !== 0n)
    .map(
      (name) =>
        `${field}[${name}]: fractional byte value "${amounts[name]}" is invalid, must be an integer`,
    );
}

function warnOfVariables(field: string, { env = [] }: Container): string[] {
  return env.flatMap(({ name, value = '' }, i) => {
    const isBuiltOn = value.includes(`$(${name})`) && value !== `$(${name})`;
    const hides = !isBuiltOn && env.findIndex((other) => other.name === name) < i;
    return hides
      ? [
          `${field}.env[${i}]: hides previous definition of "${name}", which may be dropped when using apply`,
        ]
      : [];
  });
}

function warnOfPorts(containers: readonly [string, Container][]): string[] {
  const all = containers.flatMap(([at, { ports = [] }]) =>
    ports.map((port, i) => ({ ...port, at: `${at}.ports[${i}]` })),
  );
  return all.flatMap((port, i) => {
    const before = all.slice(0, i);
    const namesake = before.find(({ name }) => name && name === port.name);
    return [
      ...before.flatMap((other) => {
        const clash = findClash(port, other);
        return clash ? [`${port.at}: ${clash} port definition with ${other.at}`] : [];
      }),
      ...(namesake
        ? [
            `${port.at}: duplicate port name "${port.name}" with ${namesake.at}, services and probes that select ports by name will use ${namesake.at}`,
          ]
        : []),
    ];
  });
}

function findClash(a: ContainerPort, b: ContainerPort): string | undefined {
  if (a.containerPort !== b.containerPort || a.protocol !== b.protocol) return undefined;
  if (a.hostPort === b.hostPort && a.hostIP === b.hostIP) return 'duplicate';
  if (!a.hostPort || !b.hostPort) return 'overlapping';
  return a.hostPort === b.hostPort && !(a.hostIP && b.hostIP) ? 'dangerously ambiguous' : undefined;
}
