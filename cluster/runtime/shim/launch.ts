import type { IOType } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { Command } from './messages.ts';
import { type Namespaces, readChildPid } from './namespaces.ts';
import type { ContainerRoot } from './rootfs/create-rootfs.ts';
import { enterRootfs, fds, hasStagedTerminal } from './rootfs/enter-rootfs.ts';
import { predictExecError } from './rootfs/predict-exec-error.ts';
import { resolveExecutable } from './rootfs/resolve-executable.ts';
import { withTerminal } from './terminal.ts';

/** How the shim spawns a command. */
export interface Launch {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly cwd: string;
  /** How many processes, such as bubblewrap, there are above the command's own. */
  readonly depth: number;
  /** The process's descriptors after stderr. */
  readonly stdio: readonly (IOType | number)[];
  /**
   * To be called with the spawned process's streams. Resolves once it has entered the container,
   * and rejects if it has failed to, with the reason in its output.
   */
  enter(streams: readonly Duplex[]): Promise<void>;
}

/** The exit code of runc when Linux rejects a container's program. */
const execErrorExitCode = 255;
const plainProcess = {
  env: { PATH: process.env.PATH },
  cwd: '/',
  depth: 0,
  stdio: [],
  async enter() {},
};

/**
 * Works out how to run a command in a container. `namespaces` is absent if the Pod isn't isolated.
 * Rejects with a container runtime's error if the container has no such program.
 */
export async function planLaunch(
  container: ContainerRoot,
  given: Command,
  namespaces: Namespaces | undefined,
): Promise<Launch> {
  const { layout, root } = container;
  const { name, path } = resolveExecutable(layout, root, given);
  const command = { ...given, command: given.command.with(0, name) };
  if (!namespaces) {
    const argv = command.terminal ? withTerminal(command.command) : command.command;
    return { ...plainProcess, argv, env: command.env, cwd: root.path };
  }
  const execError = predictExecError(root, path, command.folder);
  if (!execError) return planIsolatedLaunch(container, command, namespaces);
  // This isn't a StartError: runc has started by the time it finds out, so it logs the error.
  const script = `printf '%s\\n' "$0" >&2; exit ${execErrorExitCode}`;
  return { ...plainProcess, argv: ['sh', '-c', script, `exec ${path}: ${execError}`] };
}

async function planIsolatedLaunch(
  container: ContainerRoot,
  command: Command,
  namespaces: Namespaces,
): Promise<Launch> {
  const joined = await namespaces.find(container.rootfs, command);
  const { argv, depth, inputs } = enterRootfs(container, command, joined !== undefined);
  const isStaged = hasStagedTerminal(container, command);
  const paths = joined ? [joined.pid, ...(isStaged ? [] : [joined.user])] : [];
  const opened = paths.map((path) => openSync(path, 'r'));
  // In the order of `fds`.
  const stdio: Launch['stdio'] = [
    ...inputs.map((input) => (input ? 'pipe' : 'ignore')),
    'pipe',
    ...(joined ? opened : ['pipe' as const]),
  ];

  async function enter(streams: readonly Duplex[]): Promise<void> {
    for (const fd of opened) closeSync(fd);
    for (const [index, input] of inputs.entries())
      streams[fds.stageOptions + index]?.on('error', () => {}).end(input);
    const [initPid] = await Promise.all([
      joined ? undefined : readChildPid(streams[fds.pidNamespace]!),
      // If bubblewrap exits without reading this byte, Linux resets the connection.
      text(streams[fds.gate]!.end('.')),
    ]);
    const user = isStaged ? undefined : command.user;
    if (initPid !== undefined) namespaces.add(command.container, { pid: initPid, user });
  }

  return { ...plainProcess, argv, depth, stdio, enter };
}
