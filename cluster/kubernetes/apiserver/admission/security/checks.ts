import type { PodSpec, Volume } from 'course/kit';
import {
  type Context,
  findSetters,
  findUnset,
  listContainers,
  many,
  quoteAll,
  tellContainers,
} from './setters.ts';

/** A rule of the Pod Security Standards. */
export interface SecurityCheck {
  /** A check of `baseline` alone is one that a stricter check replaces. */
  readonly levels: readonly string[];
  readonly title: string;
  /** What is wrong with a Pod, in the words of the real server; empty: nothing. */
  find(spec: PodSpec): string;
}

const [both, baseline, restricted] = [['baseline', 'restricted'], ['baseline'], ['restricted']];

/** Capabilities that a container may add below `restricted`. */
const usualCapabilities = [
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

const harmlessVolumes = [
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

const harmlessSysctls = [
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
 * In the order in which the real server tells them. Left out are Windows and the old annotations for AppArmor.
 * Upstream: pod-security-admission v0.32, policy/.
 */
export const securityChecks: readonly SecurityCheck[] = [
  {
    levels: both,
    title: 'forbidden AppArmor profile',
    find: (spec) => findUnconfined(spec, 'appArmorProfile', 'AppArmor profile type'),
  },
  {
    levels: baseline,
    title: 'non-default capabilities',
    find: (spec) => findAdded(spec, usualCapabilities),
  },
  {
    levels: both,
    title: 'host namespaces',
    find: ({ hostNetwork, hostPID, hostIPC }) =>
      Object.entries({ hostNetwork, hostPID, hostIPC })
        .filter(([, value]) => value)
        .map(([name]) => `${name}=true`)
        .join(', '),
  },
  {
    levels: baseline,
    title: 'hostPath volumes',
    find: ({ volumes = [] }) => tellVolumes(volumes.filter(({ hostPath }) => hostPath)),
  },
  { levels: both, title: 'hostPort', find: findHostPorts },
  {
    levels: both,
    title: 'privileged',
    find: (spec) =>
      findSetters(
        spec,
        ({ privileged }) => privileged,
        'must not set securityContext.privileged=true',
      ),
  },
  {
    levels: both,
    title: 'procMount',
    find: (spec) =>
      findSetters(
        spec,
        ({ procMount }) => procMount === 'Unmasked',
        'must not set securityContext.procMount to "Unmasked"',
      ),
  },
  { levels: both, title: 'seLinuxOptions', find: findSeLinuxOptions },
  { levels: baseline, title: 'seccompProfile', find: findUnconfinedCalls },
  {
    levels: both,
    title: 'forbidden sysctls',
    find: ({ securityContext }) =>
      (securityContext?.sysctls ?? [])
        .map(({ name }) => name)
        .filter((name) => !harmlessSysctls.includes(name))
        .join(', '),
  },
  {
    levels: restricted,
    title: 'allowPrivilegeEscalation != false',
    find: (spec) =>
      tellContainers(
        spec,
        (each) => each.allowPrivilegeEscalation !== false,
        'must set securityContext.allowPrivilegeEscalation=false',
      ),
  },
  {
    levels: restricted,
    title: 'unrestricted capabilities',
    find: (spec) =>
      [
        tellContainers(
          spec,
          ({ capabilities }) => !capabilities?.drop?.includes('ALL'),
          'must set securityContext.capabilities.drop=["ALL"]',
        ),
        findAdded(spec, ['NET_BIND_SERVICE']),
      ]
        .filter(Boolean)
        .join('; '),
  },
  { levels: restricted, title: 'restricted volume types', find: findRestrictedVolumes },
  {
    levels: restricted,
    title: 'runAsNonRoot != true',
    find: (spec) =>
      findSetters(
        spec,
        ({ runAsNonRoot }) => runAsNonRoot === false,
        'must not set securityContext.runAsNonRoot=false',
      ) || findUnset(spec, 'runAsNonRoot', 'must set securityContext.runAsNonRoot=true'),
  },
  {
    levels: restricted,
    title: 'runAsUser=0',
    find: (spec) =>
      findSetters(spec, ({ runAsUser }) => runAsUser === 0, 'must not set runAsUser=0'),
  },
  {
    levels: restricted,
    title: 'seccompProfile',
    find: (spec) =>
      findUnconfinedCalls(spec) ||
      findUnset(
        spec,
        'seccompProfile',
        'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"',
      ),
  },
];

function findUnconfined(
  spec: PodSpec,
  profile: 'appArmorProfile' | 'seccompProfile',
  what: string,
): string {
  return findSetters(
    spec,
    (each) => each[profile]?.type === 'Unconfined',
    `must not set ${what} to "Unconfined"`,
  );
}

function findUnconfinedCalls(spec: PodSpec): string {
  return findUnconfined(spec, 'seccompProfile', 'securityContext.seccompProfile.type');
}

function findAdded(spec: PodSpec, allowed: readonly string[]): string {
  const addedBy = ({ capabilities }: Context) =>
    (capabilities?.add ?? []).filter((each) => !allowed.includes(each));
  const added = distinct(
    listContainers(spec).flatMap(({ securityContext = {} }) => addedBy(securityContext)),
  );
  const text = `must not include ${quoteAll(added)} in securityContext.capabilities.add`;
  return tellContainers(spec, (each) => addedBy(each).length > 0, text);
}

function findHostPorts(spec: PodSpec): string {
  const users = listContainers(spec).filter(({ ports = [] }) =>
    ports.some((each) => each.hostPort),
  );
  if (users.length === 0) return '';
  const ports = distinct(
    users
      .flatMap((each) => each.ports ?? [])
      .flatMap(({ hostPort }) => (hostPort ? String(hostPort) : [])),
  );
  const names = users.map(({ name }) => name);
  return `${many('container', names)} ${quoteAll(names)} ${names[1] ? 'use' : 'uses'} ${many('hostPort', ports)} ${ports.join(', ')}`;
}

function findSeLinuxOptions(spec: PodSpec): string {
  const isForbidden = (type = '') => !/^(container_(init_|kvm_|engine_)?t)?$/.test(type);
  const all = [spec, ...listContainers(spec)].map(
    (each) => (each.securityContext as Context)?.seLinuxOptions ?? {},
  );
  const types = distinct(all.flatMap(({ type = '' }) => (isForbidden(type) ? type : [])));
  const texts = [
    ...(types.length > 0 ? [`${many('type', types)} ${quoteAll(types)}`] : []),
    ...(['user', 'role'] as const)
      .filter((name) => all.some((each) => each[name]))
      .map((name) => `${name} may not be set`),
  ];
  const isBad = ({ seLinuxOptions: { type, user, role } = {} }: Context) =>
    isForbidden(type) || user || role;
  return findSetters(
    spec,
    isBad,
    `set forbidden securityContext.seLinuxOptions: ${texts.join('; ')}`,
  );
}

function findRestrictedVolumes({ volumes = [] }: PodSpec): string {
  const bad = volumes.filter((volume) => !harmlessVolumes.includes(typeOf(volume)));
  if (bad.length === 0) return '';
  const types = distinct(bad.map(typeOf));
  return `${tellVolumes(bad)} ${bad[1] ? 'use' : 'uses'} ${many('restricted volume type', types)} ${quoteAll(types)}`;
}

function tellVolumes(volumes: readonly Volume[]): string {
  const names = volumes.map(({ name }) => name);
  return names.length > 0 ? `${many('volume', names)} ${quoteAll(names)}` : '';
}

function typeOf(volume: Volume): string {
  return Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
}

function distinct(texts: readonly string[]): string[] {
  return [...new Set(texts)].sort();
}
