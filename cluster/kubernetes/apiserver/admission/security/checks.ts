import type { Container, PodSpec, SecurityContext, Volume } from 'course/kit';
import {
  describeContainerViolations,
  describeMissingField,
  describePodViolations,
  listContainers,
  pluralize,
  quoteAll,
} from './describe-violations.ts';

/** One check of the Pod Security Standards. */
export interface SecurityCheck {
  /**
   * The levels that run this check. A check listed only under `baseline` is superseded by a
   * stricter one in `restricted`.
   */
  readonly levels: readonly string[];
  /** The minor version that added the check. A namespace that pins an older one is exempt. */
  readonly since?: number;
  readonly title: string;
  /** Describes the violation in the real apiserver's wording, or returns '' if the Pod passes. */
  findViolation(spec: PodSpec): string;
}

const both = ['baseline', 'restricted'];
const baseline = ['baseline'];
const restricted = ['restricted'];

/** Capabilities that a container may add at the `baseline` level. */
const baselineCapabilities = [
  'AUDIT_WRITE',
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'FSETID',
  'KILL',
  'MKNOD',
  'NET_BIND_SERVICE',
  'SETFCAP',
  'SETGID',
  'SETPCAP',
  'SETUID',
  'SYS_CHROOT',
];

const allowedVolumeTypes = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
];

const safeSysctls = [
  'kernel.shm_rmid_forced',
  'net.ipv4.ip_local_port_range',
  'net.ipv4.ip_local_reserved_ports',
  'net.ipv4.ip_unprivileged_port_start',
  'net.ipv4.ping_group_range',
  'net.ipv4.tcp_fin_timeout',
  'net.ipv4.tcp_keepalive_intvl',
  'net.ipv4.tcp_keepalive_probes',
  'net.ipv4.tcp_keepalive_time',
  'net.ipv4.tcp_rmem',
  'net.ipv4.tcp_syncookies',
  'net.ipv4.tcp_wmem',
];

/**
 * The checks, in the order that the real apiserver reports them. Windows options and the legacy
 * AppArmor annotations aren't checked.
 * Upstream: pod-security-admission v0.34, policy/.
 */
export const securityChecks: readonly SecurityCheck[] = [
  {
    levels: both,
    title: 'forbidden AppArmor profile',
    findViolation: (spec) => findUnconfined(spec, 'appArmorProfile', 'AppArmor profile type'),
  },
  {
    levels: baseline,
    title: 'non-default capabilities',
    findViolation: (spec) => findAddedCapabilities(spec, baselineCapabilities),
  },
  {
    levels: both,
    title: 'host namespaces',
    findViolation: ({ hostNetwork, hostPID, hostIPC }) =>
      Object.entries({ hostNetwork, hostPID, hostIPC })
        .filter(([, value]) => value)
        .map(([name]) => `${name}=true`)
        .join(', '),
  },
  {
    levels: baseline,
    title: 'hostPath volumes',
    findViolation: ({ volumes = [] }) => formatVolumes(volumes.filter(({ hostPath }) => hostPath)),
  },
  {
    levels: both,
    title: 'hostPort',
    findViolation: (spec) => findUses(spec, 'hostPort', listHostPorts),
  },
  {
    levels: both,
    since: 34,
    title: 'probe or lifecycle host',
    findViolation: (spec) => findUses(spec, 'probe or lifecycle host', listProbeHosts),
  },
  {
    levels: both,
    title: 'privileged',
    findViolation: (spec) =>
      describePodViolations(
        spec,
        ({ privileged }) => privileged,
        'must not set securityContext.privileged=true',
      ),
  },
  {
    levels: both,
    title: 'procMount',
    findViolation: (spec) =>
      describePodViolations(
        spec,
        ({ procMount }) => procMount === 'Unmasked',
        'must not set securityContext.procMount to "Unmasked"',
      ),
  },
  { levels: both, title: 'seLinuxOptions', findViolation: findSeLinuxOptions },
  { levels: baseline, title: 'seccompProfile', findViolation: findUnconfinedSeccomp },
  {
    levels: both,
    title: 'forbidden sysctls',
    findViolation: ({ securityContext }) =>
      (securityContext?.sysctls ?? [])
        .map(({ name }) => name)
        .filter((name) => !safeSysctls.includes(name))
        .join(', '),
  },
  {
    levels: restricted,
    title: 'allowPrivilegeEscalation != false',
    findViolation: (spec) =>
      describeContainerViolations(
        spec,
        (each) => each.allowPrivilegeEscalation !== false,
        'must set securityContext.allowPrivilegeEscalation=false',
      ),
  },
  {
    levels: restricted,
    title: 'unrestricted capabilities',
    findViolation: (spec) =>
      [
        describeContainerViolations(
          spec,
          ({ capabilities }) => !capabilities?.drop?.includes('ALL'),
          'must set securityContext.capabilities.drop=["ALL"]',
        ),
        findAddedCapabilities(spec, ['NET_BIND_SERVICE']),
      ]
        .filter(Boolean)
        .join('; '),
  },
  { levels: restricted, title: 'restricted volume types', findViolation: findRestrictedVolumes },
  {
    levels: restricted,
    title: 'runAsNonRoot != true',
    findViolation: (spec) =>
      describePodViolations(
        spec,
        ({ runAsNonRoot }) => runAsNonRoot === false,
        'must not set securityContext.runAsNonRoot=false',
      ) || describeMissingField(spec, 'runAsNonRoot', 'must set securityContext.runAsNonRoot=true'),
  },
  {
    levels: restricted,
    title: 'runAsUser=0',
    findViolation: (spec) =>
      describePodViolations(spec, ({ runAsUser }) => runAsUser === 0, 'must not set runAsUser=0'),
  },
  {
    levels: restricted,
    title: 'seccompProfile',
    findViolation: (spec) =>
      findUnconfinedSeccomp(spec) ||
      describeMissingField(
        spec,
        'seccompProfile',
        'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"',
      ),
  },
];

function findUnconfined(
  spec: PodSpec,
  profile: 'appArmorProfile' | 'seccompProfile',
  fieldLabel: string,
): string {
  return describePodViolations(
    spec,
    (each) => each[profile]?.type === 'Unconfined',
    `must not set ${fieldLabel} to "Unconfined"`,
  );
}

function findUnconfinedSeccomp(spec: PodSpec): string {
  return findUnconfined(spec, 'seccompProfile', 'securityContext.seccompProfile.type');
}

function findAddedCapabilities(spec: PodSpec, allowed: readonly string[]): string {
  const addedBy = ({ capabilities }: SecurityContext) =>
    (capabilities?.add ?? []).filter((each) => !allowed.includes(each));
  const added = sortedUnique(
    listContainers(spec).flatMap(({ securityContext = {} }) => addedBy(securityContext)),
  );
  const message = `must not include ${quoteAll(added)} in securityContext.capabilities.add`;
  return describeContainerViolations(spec, (each) => addedBy(each).length > 0, message);
}

/** Describes the forbidden values that containers use: `container "web" uses hostPorts 80, 81`. */
function findUses(
  spec: PodSpec,
  noun: string,
  listValues: (container: Container) => string[],
): string {
  const containers = listContainers(spec).filter((each) => listValues(each).length > 0);
  if (containers.length === 0) return '';
  const values = sortedUnique(containers.flatMap(listValues));
  const names = containers.map(({ name }) => name);
  return `${pluralize('container', names)} ${quoteAll(names)} ${names[1] ? 'use' : 'uses'} ${pluralize(noun, values)} ${values.join(', ')}`;
}

function listHostPorts({ ports = [] }: Container): string[] {
  return ports.flatMap(({ hostPort }) => (hostPort ? String(hostPort) : []));
}

function listProbeHosts(container: Container): string[] {
  const { livenessProbe, readinessProbe, startupProbe, lifecycle } = container;
  return [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop]
    .flatMap((handler) => handler?.httpGet?.host ?? handler?.tcpSocket?.host ?? [])
    .map((host) => `"${host}"`);
}

function findSeLinuxOptions(spec: PodSpec): string {
  const isForbidden = (type = '') => !/^(container_(init_|kvm_|engine_)?t)?$/.test(type);
  const allOptions = [spec, ...listContainers(spec)].map(
    (each) => each.securityContext?.seLinuxOptions ?? {},
  );
  const types = sortedUnique(
    allOptions.flatMap(({ type = '' }) => (isForbidden(type) ? type : [])),
  );
  const details = [
    ...(types.length > 0 ? [`${pluralize('type', types)} ${quoteAll(types)}`] : []),
    ...(['user', 'role'] as const)
      .filter((name) => allOptions.some((each) => each[name]))
      .map((name) => `${name} may not be set`),
  ];
  const violates = ({ seLinuxOptions: { type, user, role } = {} }: SecurityContext) =>
    isForbidden(type) || user || role;
  return describePodViolations(
    spec,
    violates,
    `set forbidden securityContext.seLinuxOptions: ${details.join('; ')}`,
  );
}

function findRestrictedVolumes({ volumes = [] }: PodSpec): string {
  const forbiddenVolumes = volumes.filter(
    (volume) => !allowedVolumeTypes.includes(getVolumeType(volume)),
  );
  if (forbiddenVolumes.length === 0) return '';
  const types = sortedUnique(forbiddenVolumes.map(getVolumeType));
  return `${formatVolumes(forbiddenVolumes)} ${forbiddenVolumes[1] ? 'use' : 'uses'} ${pluralize('restricted volume type', types)} ${quoteAll(types)}`;
}

function formatVolumes(volumes: readonly Volume[]): string {
  const names = volumes.map(({ name }) => name);
  return names.length > 0 ? `${pluralize('volume', names)} ${quoteAll(names)}` : '';
}

function getVolumeType(volume: Volume): string {
  return Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
}

function sortedUnique(values: readonly string[]): string[] {
  return [...new Set(values)].sort();
}
