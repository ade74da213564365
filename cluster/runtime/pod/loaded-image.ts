// Combines a container's spec with its image's configuration, as containerd does.
// Upstream: containerd internal/cri/opts/spec_opts.go, WithProcessArgs.
import { constants } from 'node:os';
import { join } from 'node:path';
import { keepsCapability } from '#kubernetes-logic';
import type { ClusterImages, RootLease } from '../image-store/cluster-images.ts';
import type { ImageConfig } from '../image-store/image-config.ts';
import type { LoadedImage } from '../image-store/image-store.ts';
import { expandVariables } from '../images/expand-variables.ts';
import type { FakedCapability } from '../shim/messages.ts';
import type { ContainerImage, ContainerPlan, ImageContext } from './container-image.ts';
import { explainOtherUser, guessUser, resolveImageUser } from './image-user.ts';
import { awaitListeningPorts } from './listening-ports.ts';
import type { PodProcess } from './pod-process.ts';

const defaultPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const fakeable: readonly FakedCapability[] = ['CHOWN', 'SETGID', 'SETUID'];
/** The first and the last real-time signal, as container runtimes number them. */
const realTimeSignals = { RTMIN: 34, RTMAX: 64 };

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
  const user = resolveImageUser(rootPath, config.User, securityContext);
  const fakedCapabilities = fakeable.filter(
    (name) => user.uid === 0 && keepsCapability(securityContext, name),
  );
  // Without these capabilities, the switch should fail, as it does in a real container.
  const canSwitch = fakedCapabilities.includes('SETUID') && fakedCapabilities.includes('SETGID');
  const guess = (command: readonly string[]) =>
    canSwitch && securityContext.runAsUser === undefined
      ? guessUser(rootPath, { command, env, folder }, securityContext)
      : undefined;
  return {
    command: argv,
    folder,
    image: { root, volumes: config.Volumes, fakedCapabilities },
    user,
    getIdentity(command) {
      const { uid, gid, home } = guess(command) ?? user;
      return { user: { uid, gid }, env: { HOME: home, ...env } };
    },
    files: [{ path: '/etc/hostname', text: `${hostname}\n` }],
    stopSignal: parseSignal(config.StopSignal),
    notice: guess(argv)?.notice ?? explainOtherUser(rootPath, config.User, securityContext),
  };
}

function parseEnv(entries: readonly string[]): Record<string, string> {
  const pairs = entries.map((entry) => /^([^=]+)=(.*)$/s.exec(entry)?.slice(1));
  return Object.fromEntries(pairs.filter((pair) => pair !== undefined));
}

/** Accepts `SIGQUIT`, `QUIT`, `3` and `SIGRTMIN+3`. */
function parseSignal(text: string): number | undefined {
  const name = `SIG${text.toUpperCase().replace(/^SIG/, '')}`;
  const [, base, offset = 0] = /^SIG(RTMIN|RTMAX)([+-]\d+)?$/.exec(name) ?? [];
  if (base) return realTimeSignals[base as keyof typeof realTimeSignals] + Number(offset);
  return constants.signals[name as NodeJS.Signals] ?? (Number(text) || undefined);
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
