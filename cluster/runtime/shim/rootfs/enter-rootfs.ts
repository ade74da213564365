import type { Command } from '../messages.ts';
import { bindVolumes } from './bind-volumes.ts';
import type { ContainerRoot } from './create-rootfs.ts';
import { createFakeRootFilter } from './fake-root-filter.ts';
import type { EnterRoot, Launch } from './image-root.ts';
import { getHostsPath, getResolvConfPath, getTerminationMessagePath } from './pod-layout.ts';

/** How the shim starts a command in a container. */
export interface Invocation extends Launch {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly cwd: string;
  /** What bubblewrap reads from the file descriptors after stderr, in order. */
  readonly inputs: readonly (string | Buffer)[];
}

const envFd = 3;
const filterFd = 4;

/**
 * Prepares to run a command inside a container's rootfs. Later commands see the same files. All
 * containers share the Pod's network and PID namespace.
 */
export function enterRootfs(container: ContainerRoot, options: Command): Invocation {
  const { layout, root } = container;
  const command = options.command.with(0, root.resolveExecutable(options));
  const enter: EnterRoot = (inner, flags = ['--die-with-parent']) =>
    layout.system ? ['bwrap', ...flags, ...listOptions(container, options), ...inner] : [...inner];
  const launch = options.terminal
    ? root.withTerminal(command, enter)
    : { argv: enter(command), depth: 1 };
  if (!layout.system)
    return { argv: launch.argv, depth: 0, env: options.env, cwd: root.path, inputs: [] };
  const inputs = [formatEnv(options.env), ...(root.fakesRoot ? [createFakeRootFilter()] : [])];
  return { ...launch, env: { PATH: process.env.PATH }, cwd: '/', inputs };
}

function listOptions(container: ContainerRoot, { folder }: Command): string[] {
  const { layout, rootfs, root } = container;
  const { user, isReadOnly } = rootfs;
  const dnsMounts = [
    { source: getHostsPath(layout), path: '/etc/hosts' },
    { source: getResolvConfPath(layout), path: '/etc/resolv.conf' },
  ]
    // Skip a path where a volume mounts its own file.
    .filter(({ path }) => !rootfs.files.some((file) => file.path === path))
    .flatMap(({ source, path }) => ['--ro-bind', source, root.resolve(path)]);
  const messageFile = getTerminationMessagePath(layout, rootfs);
  return [
    ...['--args', String(envFd)],
    ...(root.fakesRoot ? ['--seccomp', String(filterFd)] : []),
    ...['--cap-drop', 'ALL'],
    ...(user
      ? ['--unshare-user', '--uid', String(user.uid), '--gid', String(user.gid)]
      : ['--cap-add', 'CAP_NET_BIND_SERVICE']),
    ...['--bind', root.path, '/'],
    ...root.listMounts(),
    ...['--bind', '/proc', root.resolve('/proc')],
    ...['--dev-bind', '/dev', root.resolve('/dev')],
    ...dnsMounts,
    ...['--bind', messageFile, root.resolve(rootfs.terminationMessagePath)],
    ...bindVolumes(container),
    // Container runtimes create the working directory if the image lacks it.
    ...['--dir', root.resolve(folder)],
    ...(isReadOnly ? ['--remount-ro', '/'] : []),
    ...['--chdir', folder],
    '--',
  ];
}

/**
 * Formats the arguments that set a container's environment. It mustn't be bubblewrap's own, where
 * `LD_PRELOAD` would run code with the shim's capabilities, nor on its command line, where every
 * user of the host could read the secrets.
 */
function formatEnv(env: Command['env']): string {
  const variables = Object.entries(env);
  // A null byte would end the argument, and turn the rest into further options.
  const [invalid] = variables.find((each) => each.join('').includes('\0')) ?? [];
  if (invalid !== undefined)
    throw new Error(`invalid environment variable ${JSON.stringify(invalid)}: contains nul byte`);
  const args = ['--clearenv', ...variables.flatMap((each) => ['--setenv', ...each])];
  return args.map((arg) => `${arg}\0`).join('');
}
