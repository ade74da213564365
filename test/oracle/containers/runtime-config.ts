// runc knows nothing about images or Pods, so this derives its config.json as containerd does.
// Upstream: containerd's pkg/oci/spec.go and mounts.go, and the kubelet's pkg/securitycontext.
import type { Container } from 'course/kit';
import { images } from './images.ts';

/** What a container gets from its Pod. */
export interface Sandbox {
  readonly hostname: string;
  /** The namespaces to join, as paths by type. The container gets new ones of the other types. */
  readonly namespaces: Readonly<Record<string, string>>;
  /** The host's files and directories, by their paths in the container. */
  readonly binds: Readonly<Record<string, string>>;
}

const defaultCapabilities = [
  ...['AUDIT_WRITE', 'CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'FSETID', 'KILL', 'MKNOD'],
  ...['NET_BIND_SERVICE', 'NET_RAW', 'SETFCAP', 'SETGID', 'SETPCAP', 'SETUID', 'SYS_CHROOT'],
];

const defaultMounts = [
  { destination: '/proc', type: 'proc' },
  { destination: '/dev', type: 'tmpfs', options: ['mode=755', 'size=65536k'] },
  { destination: '/dev/pts', type: 'devpts', options: ['newinstance', 'ptmxmode=0666', 'gid=5'] },
  { destination: '/dev/shm', type: 'tmpfs', options: ['mode=1777', 'size=65536k'] },
  { destination: '/dev/mqueue', type: 'mqueue' },
  { destination: '/sys', type: 'sysfs', options: ['ro'] },
];

const namespaceTypes = ['pid', 'mount', 'network', 'ipc', 'uts'];

/** The id of `app` in the images' /etc/passwd. */
const appId = 1000;

export function buildRuntimeConfig(container: Container, { hostname, namespaces, binds }: Sandbox) {
  const bindMounts = Object.entries(binds).map(([destination, source]) => ({
    destination,
    source,
    options: ['bind'],
  }));
  return {
    ociVersion: '1.0.2',
    root: { path: 'rootfs', readonly: container.securityContext?.readOnlyRootFilesystem },
    ...(!namespaces.uts && { hostname }),
    process: buildProcess(container, hostname),
    mounts: [...defaultMounts.map((each) => ({ source: each.type, ...each })), ...bindMounts],
    linux: {
      namespaces: namespaceTypes.map((type) => ({ type, path: namespaces[type] })),
      resources: buildResources(container),
      maskedPaths: ['/proc/acpi', '/proc/kcore', '/proc/keys', '/proc/timer_list', '/sys/firmware'],
      readonlyPaths: ['/proc/bus', '/proc/fs', '/proc/irq', '/proc/sys', '/proc/sysrq-trigger'],
    },
  };
}

function buildProcess(container: Container, hostname: string) {
  const { command, env = [], workingDir, tty, securityContext = {} } = container;
  const image = images[container.image!]!;
  const imageId = image.User ? appId : 0;
  const uid = securityContext.runAsUser ?? imageId;
  const { add = [], drop = [] } = securityContext.capabilities ?? {};
  const kept = defaultCapabilities.filter((name) => !drop.includes(name) && !drop.includes('ALL'));
  const capabilities = [...kept, ...add].map((name) => `CAP_${name}`);
  return {
    args: command,
    env: [
      ...image.Env,
      `HOSTNAME=${hostname}`,
      ...env.map(({ name, value }) => `${name}=${value}`),
    ],
    cwd: workingDir ?? image.WorkingDir ?? '/',
    terminal: tty,
    user: { uid, gid: securityContext.runAsGroup ?? (uid === appId ? appId : 0) },
    capabilities: { bounding: capabilities, effective: capabilities, permitted: capabilities },
    noNewPrivileges: securityContext.allowPrivilegeEscalation === false,
  };
}

/** Only supports a memory limit in `Mi`. */
function buildResources({ resources }: Container) {
  if (!resources?.limits?.memory) return undefined;
  const limit = Number.parseInt(String(resources.limits.memory), 10) * 2 ** 20;
  return { memory: { limit, swap: limit } };
}
