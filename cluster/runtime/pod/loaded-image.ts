// Combines a container's spec with its image's configuration, as containerd does.
// Upstream: containerd internal/cri/opts/spec_opts.go, WithProcessArgs.
import { constants } from 'node:os';
import { join } from 'node:path';
import type { ClusterImages, RootLease } from '../image-store/cluster-images.ts';
import type { ImageConfig } from '../image-store/image-config.ts';
import type { LoadedImage } from '../image-store/image-store.ts';
import { expandVariables } from '../images/expand-variables.ts';
import type { ContainerImage, ContainerPlan, ImageContext } from './container-image.ts';
import { resolveImageUser } from './image-user.ts';
import { awaitListeningPorts } from './listening-ports.ts';
import type { PodProcess } from './pod-process.ts';

const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Runs a real image with its own files. */
export function createLoadedImage(
  image: LoadedImage,
  context: ImageContext,
  images: ClusterImages,
): ContainerImage {
  let lease: RootLease | undefined;
  const tcp = listPorts(image.config, context, 'TCP');
  // Other Pods can only connect to ports that we know of, and many manifests name none.
  const discoverPorts = async (pod: PodProcess) => {
    tcp.push(...(await awaitListeningPorts(pod)));
    if (tcp.length > 0) context.onPortsChange();
  };
  return {
    ports: { tcp, udp: listPorts(image.config, context, 'UDP'), wildcard: [] },
    async prepare(pod) {
      lease = await images.acquire(image).catch((cause: Error) => {
        const reference = context.container.image;
        throw new Error(`failed to unpack image "${reference}": ${cause.message}`, { cause });
      });
      await pod.redirectPeers(context.ip);
      if (tcp.length === 0) void discoverPorts(pod);
      return planContainer(image.config, context, lease.name, join(images.folder, lease.name));
    },
    explainStartError: (message) => message,
    release: () => lease?.release(),
  };
}

/** `root` is the name of the image's unpacked root, and `rootPath` is where that is on the host. */
export function planContainer(
  config: ImageConfig,
  { container, hostname }: ImageContext,
  root: string,
  rootPath: string,
): ContainerPlan {
  const { command = [], args = [], env: variables = [], securityContext = {} } = container;
  const podEnv = Object.fromEntries(variables.map(({ name, value = '' }) => [name, value]));
  const given = [...command, ...args].map((word) => expandVariables(word, podEnv));
  const entrypoint = command.length > 0 ? [] : config.Entrypoint.filter(Boolean);
  const argv = [...entrypoint, ...(given.length > 0 ? given : config.Cmd)];
  if (argv.length === 0) throw new Error('no command specified');
  const env = {
    PATH: defaultPath,
    HOSTNAME: hostname,
    ...(container.tty && { TERM: 'xterm' }),
    ...parseEnv(config.Env),
    ...podEnv,
  };
  const folder = join('/', container.workingDir || config.WorkingDir);
  const start = { command: argv, env, folder };
  const { uid, gid, home, fakesRoot, notice } = resolveImageUser(rootPath, {
    imageUser: config.User,
    securityContext,
    start,
  });
  return {
    ...start,
    env: { HOME: home, ...env },
    image: { root, volumes: config.Volumes, fakesRoot },
    // Even root gets a user namespace of its own, which keeps it away from the shim's files.
    user: { uid, gid },
    files: [{ path: '/etc/hostname', text: `${hostname}\n` }],
    stopSignal: parseSignal(config.StopSignal),
    notice,
  };
}

function parseEnv(entries: readonly string[]): Record<string, string> {
  const pairs = entries.map((entry) => /^([^=]+)=(.*)$/s.exec(entry)?.slice(1));
  return Object.fromEntries(pairs.filter((pair) => pair !== undefined));
}

/** Accepts `SIGQUIT`, `QUIT` and `3`. */
function parseSignal(text: string): number | undefined {
  const name = `SIG${text.toUpperCase().replace(/^SIG/, '')}` as NodeJS.Signals;
  return constants.signals[name] ?? (Number(text) || undefined);
}

function listPorts(
  { ExposedPorts }: ImageConfig,
  { container }: ImageContext,
  wanted: 'TCP' | 'UDP',
): number[] {
  const exposed = ExposedPorts.map((each) => each.toUpperCase().split('/')).map(
    ([port, protocol]) => ({ containerPort: Number(port), protocol }),
  );
  return [...exposed, ...(container.ports ?? [])]
    .filter(({ protocol = 'TCP' }) => protocol === wanted)
    .map(({ containerPort }) => containerPort)
    .filter((port) => Number.isInteger(port) && port > 0 && port < 2 ** 16);
}
