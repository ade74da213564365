import type { Container, PodSpec, SecurityContext, Volume } from 'course/kit';

/** A rule of the Pod Security Standards. */
export interface SecurityCheck {
  readonly level: 'baseline' | 'restricted';
  readonly title: string;
  /** What is wrong with a Pod, in the words of the real server; empty: nothing. */
  find(spec: PodSpec): string;
}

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
 * In the order in which the real server tells them. Left out are AppArmor, SELinux and Windows, which this cluster does not have.
 * Settled by pod-security-admission v0.32, policy/.
 */
export const securityChecks: readonly SecurityCheck[] = [
  {
    level: 'baseline',
    title: 'non-default capabilities',
    find: (spec) =>
      forContainers(spec, ({ capabilities }) => {
        const added = (capabilities?.add ?? []).filter((each) => !usualCapabilities.includes(each));
        return (
          added.length > 0 &&
          `must not include ${quoteAll(added)} in securityContext.capabilities.add`
        );
      }),
  },
  {
    level: 'baseline',
    title: 'host namespaces',
    find: ({ hostNetwork, hostPID, hostIPC }) =>
      Object.entries({ hostNetwork, hostPID, hostIPC })
        .filter(([, value]) => value)
        .map(([name]) => `${name}=true`)
        .join(', '),
  },
  {
    level: 'baseline',
    title: 'hostPath volumes',
    find: ({ volumes = [] }) => {
      const names = volumes.filter(({ hostPath }) => hostPath).map(({ name }) => name);
      return names.length > 0 ? `${many('volume', names)} ${quoteAll(names)}` : '';
    },
  },
  {
    level: 'baseline',
    title: 'hostPort',
    find(spec) {
      const users = containersOf(spec).filter(({ ports = [] }) =>
        ports.some((each) => each.hostPort),
      );
      if (users.length === 0) return '';
      const ports = users
        .flatMap((each) => each.ports ?? [])
        .flatMap(({ hostPort }) => hostPort ?? []);
      const names = users.map(({ name }) => name);
      const [verb, noun] = [names[1] ? 'use' : 'uses', ports[1] ? 'hostPorts' : 'hostPort'];
      return `${many('container', names)} ${quoteAll(names)} ${verb} ${noun} ${ports.join(', ')}`;
    },
  },
  {
    level: 'baseline',
    title: 'privileged',
    find: (spec) =>
      forContainers(
        spec,
        ({ privileged }) => privileged && 'must not set securityContext.privileged=true',
      ),
  },
  {
    level: 'baseline',
    title: 'forbidden sysctls',
    find: ({ securityContext }) =>
      (securityContext?.sysctls ?? [])
        .map(({ name }) => name)
        .filter((name) => !harmlessSysctls.includes(name))
        .join(', '),
  },
  {
    level: 'restricted',
    title: 'allowPrivilegeEscalation != false',
    find: (spec) =>
      forContainers(
        spec,
        ({ allowPrivilegeEscalation }) =>
          allowPrivilegeEscalation !== false &&
          'must set securityContext.allowPrivilegeEscalation=false',
      ),
  },
  {
    level: 'restricted',
    title: 'unrestricted capabilities',
    find: (spec) =>
      forContainers(
        spec,
        ({ capabilities }) =>
          !capabilities?.drop?.includes('ALL') &&
          'must set securityContext.capabilities.drop=["ALL"]',
      ),
  },
  {
    level: 'restricted',
    title: 'restricted volume types',
    find: ({ volumes = [] }) =>
      volumes
        .map((volume) => [volume.name, typeOf(volume)] as const)
        .filter(([, type]) => !harmlessVolumes.includes(type))
        .map(([name, type]) => `volume "${name}" uses restricted volume type "${type}"`)
        .join(', '),
  },
  {
    level: 'restricted',
    title: 'runAsNonRoot != true',
    find: (spec) =>
      forPodOrContainers(
        spec,
        ({ runAsNonRoot }) => runAsNonRoot,
        'must set securityContext.runAsNonRoot=true',
      ),
  },
  {
    level: 'restricted',
    title: 'runAsUser=0',
    find: (spec) =>
      spec.securityContext?.runAsUser === 0
        ? 'pod must not set runAsUser=0'
        : forContainers(spec, ({ runAsUser }) => runAsUser === 0 && 'must not set runAsUser=0'),
  },
  {
    level: 'restricted',
    title: 'seccompProfile',
    find: (spec) =>
      forPodOrContainers(
        spec,
        ({ seccompProfile }) =>
          seccompProfile && ['RuntimeDefault', 'Localhost'].includes(seccompProfile.type),
        'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"',
      ),
  },
];

/** `container "a" must ...`, or `containers "a", "b" must ...` */
function forContainers(
  spec: PodSpec,
  judge: (context: SecurityContext) => string | false | undefined,
): string {
  const bad = containersOf(spec).map((each) => [each.name, judge(each.securityContext ?? {})]);
  const texts = new Set(bad.flatMap(([, text]) => text || []));
  return [...texts]
    .map((text) => {
      const names = bad.flatMap(([name, each]) => (each === text ? String(name) : []));
      return `${many('container', names)} ${quoteAll(names)} ${text}`;
    })
    .join('; ');
}

/** What can be said once for the Pod, or in each container. */
function forPodOrContainers(
  { securityContext, ...spec }: PodSpec,
  holds: (context: SecurityContext) => unknown,
  text: string,
): string {
  const ofPod = Boolean(holds((securityContext ?? {}) as SecurityContext));
  const names = containersOf(spec)
    .filter(({ securityContext: own = {} }) => !holds({ ...securityContext, ...own } as never))
    .map(({ name }) => name);
  if (names.length === 0) return '';
  const who = `${many('container', names)} ${quoteAll(names)}`;
  return ofPod ? `${who} ${text}` : `pod or ${who} ${text}`;
}

function containersOf({ initContainers = [], containers }: PodSpec): Container[] {
  return [...initContainers, ...containers];
}

function typeOf(volume: Volume): string {
  return Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
}

function many(noun: string, names: readonly string[]): string {
  return names.length > 1 ? `${noun}s` : noun;
}

function quoteAll(names: readonly string[]): string {
  return names.map((name) => JSON.stringify(name)).join(', ');
}
