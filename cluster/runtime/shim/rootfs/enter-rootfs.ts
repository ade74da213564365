// A command enters its container through two bubblewraps. The outer one builds a stage, which has
// only the host's programs and this container's own files. The inner one starts from there.
//
// One wouldn't do. Until just before it runs the command, bubblewrap holds a descriptor for the file
// system that it started from, and by then the container's other processes may inspect it.
import { locateProgram } from '../../images/has-program.ts';
import type { Command, User } from '../messages.ts';
import { withTerminal } from '../terminal.ts';
import { bindShell } from './bind-shell.ts';
import { listContainerMounts } from './container-mounts.ts';
import type { ContainerRoot } from './create-rootfs.ts';
import { createFakeRootFilter } from './fake-root-filter.ts';
import type { BindMount } from './image-root.ts';
import { bindSystemFolders } from './pod-layout.ts';

/** The descriptors that the shim passes to bubblewrap. */
export const fds = {
  stageOptions: 3,
  containerOptions: 4,
  filter: 5,
  /** Bubblewrap reads a byte from this once it has set up the mounts. */
  gate: 6,
  /** The PID namespace to join. If there's none, bubblewrap names a new one's PID 1 here. */
  pidNamespace: 7,
  userNamespace: 8,
};

/** How the shim starts a command in an isolated container. */
export interface Invocation {
  readonly argv: readonly string[];
  /** How many processes there are above the one that gets the stop signal. */
  readonly depth: number;
  /** What bubblewrap reads from the descriptors after stderr, in order. */
  readonly inputs: readonly (string | Buffer | undefined)[];
}

/** What differs between the ways to enter a container. */
interface Entry {
  readonly stage: readonly string[];
  readonly container: readonly string[];
  /** The command that runs on the stage. */
  readonly argv: readonly string[];
  readonly depth: number;
}

/** Bubblewrap is a supplied image's init, and `ps` shows it under this name. */
const initPath = '/init';
const enterContainer = [initPath, '--args', `${fds.containerOptions}`];
const awaitGate = ['--block-fd', `${fds.gate}`];
const createPids = ['--unshare-pid', '--die-with-parent', '--info-fd', `${fds.pidNamespace}`];
const joinPids = ['--pidns', `${fds.pidNamespace}`];
/** Bubblewrap would leave this descriptor open for the command, but closes its `--block-fd`. */
const closePids = ['--block-fd', `${fds.pidNamespace}`];

/**
 * Ctrl+C also kills the bubblewrap between a terminal and its command. The command may survive it,
 * as `psql` does, so this shell keeps the terminal open until the process that bubblewrap reported
 * has exited. That may stay a zombie, because the container's PID 1 inherits it.
 */
const outliveBubblewrap = `
trap : INT QUIT
exec 8>&1
info=$(trap : INT QUIT; "$@" 9>&1 1>&8 8>&-)
status=$?
pid=\${info#*'"child-pid": '}
while [ "$status" -gt 128 ] && grep -qs '^State:.[^Z]' "/proc/\${pid%%,*}/status"; do sleep 0.1; done
exit "$status"`;

/** Whether a command's terminal has to be opened on the stage, because its image has no `script`. */
export function hasStagedTerminal({ root }: ContainerRoot, { terminal }: Command): boolean {
  return terminal && !root.hasHostPrograms;
}

/** Prepares to run a command in a container, either in a new PID namespace or by joining one. */
export function enterRootfs(
  container: ContainerRoot,
  command: Command,
  isJoining: boolean,
): Invocation {
  const { layout, rootfs, root } = container;
  const entry = hasStagedTerminal(container, command)
    ? enterWithStagedTerminal(container, command, isJoining)
    : enterDirectly(container, command, isJoining);
  const mounts = stageMounts(container);
  const { fakedCapabilities } = root;
  const filter = fakedCapabilities.length > 0 ? createFakeRootFilter(fakedCapabilities) : undefined;
  const stageOptions = [
    ...bindSystemFolders(layout.system!),
    ...bindShell(),
    ...aliasProgram('bwrap', initPath),
    ...['--proc', '/proc', '--dev-bind', '/dev', '/dev', '--dir', '/tmp'],
    ...mounts.stage.flatMap(bind),
    ...entry.stage,
  ];
  const containerOptions = [
    ...listEnvOptions(command.env),
    ...['--cap-drop', 'ALL'],
    ...(filter ? ['--seccomp', `${fds.filter}`] : []),
    ...mounts.container.flatMap(bind),
    ...entry.container,
    ...['--ro-bind', '/proc/sys', root.resolve('/proc/sys')],
    // Container runtimes create the working directory if the image lacks it.
    ...['--dir', root.resolve(command.folder), '--chdir', command.folder],
    ...(rootfs.isReadOnly ? ['--remount-ro', '/'] : []),
  ];
  return {
    argv: ['bwrap', '--args', `${fds.stageOptions}`, '--', ...entry.argv],
    depth: entry.depth,
    inputs: [formatOptions(stageOptions), formatOptions(containerOptions), filter],
  };
}

/**
 * Splits each of a container's mounts into two steps: onto the stage, and from there into the
 * container. The stage numbers them, because the container could redirect its own paths with symlinks.
 */
function stageMounts(container: ContainerRoot): { stage: BindMount[]; container: BindMount[] } {
  const alreadyStaged = ['/dev', ...container.layout.system!.bound];
  const steps = listContainerMounts(container).map((mount, index) => {
    if (alreadyStaged.includes(mount.source)) return { stage: [], container: mount };
    const path = `/mounts/${index}`;
    return { stage: [{ ...mount, target: path }], container: { ...mount, source: path } };
  });
  return {
    stage: steps.flatMap((step) => step.stage),
    container: steps.map((step) => step.container),
  };
}

/** Only the command enters the PID namespace, so the container can't see either bubblewrap. */
function enterDirectly({ root }: ContainerRoot, command: Command, isJoining: boolean): Entry {
  const program = command.terminal ? withTerminal(command.command) : command.command;
  const argv = [...enterContainer, '--', ...program];
  const options = ['--new-session', '--proc', root.resolve('/proc')];
  // Unlike --userns, --userns2 switches only after joining the PID namespace and mounting its /proc.
  if (isJoining) {
    const container = [...options, ...joinPids, ...closePids, '--userns2', `${fds.userNamespace}`];
    return { stage: awaitGate, container, argv, depth: 2 };
  }
  const container = [...options, ...createPids, ...awaitGate, ...createUser(command.user)];
  return root.runsAsPidOne
    ? { stage: [], container: [...container, '--as-pid-1'], argv, depth: 2 }
    : { stage: [], container, argv, depth: 3 };
}

/**
 * Shells can only control jobs if their terminal's session started inside their PID namespace, so
 * the whole stage enters it. The command gets a user namespace of its own, because sharing one with
 * the inner bubblewrap would let the container look at the stage through that process.
 */
function enterWithStagedTerminal(
  { root }: ContainerRoot,
  { command, user }: Command,
  isJoining: boolean,
): Entry {
  const bubblewrap = [...enterContainer, '--info-fd', '9', '--', ...command];
  const argv = withTerminal(['sh', '-c', outliveBubblewrap, 'sh', ...bubblewrap]);
  const container = [...createUser(user), '--bind', '/proc', root.resolve('/proc')];
  return isJoining
    ? {
        stage: [...joinPids, ...awaitGate],
        container: [...container, ...closePids],
        argv,
        depth: 5,
      }
    : { stage: [...createPids, ...awaitGate], container, argv, depth: 6 };
}

/** Returns the options for a user namespace in which the Pod's root appears as this user. */
export function createUser({ uid, gid }: User): string[] {
  return ['--unshare-user', '--uid', `${uid}`, '--gid', `${gid}`];
}

/** Returns the options that give one of the host's programs another path, and so another name. */
export function aliasProgram(name: string, path: string): string[] {
  return ['--symlink', locateProgram(name, process.env.PATH!.split(':'))!, path];
}

/** A mount keeps its source's restrictions, so `--dev-bind` only allows devices in `/dev`. */
function bind({ source, target, isReadOnly }: BindMount): string[] {
  return [isReadOnly ? '--ro-bind' : '--dev-bind', source, target];
}

/**
 * Lists the options that set a container's environment. It mustn't be bubblewrap's own, where
 * `LD_PRELOAD` would run code with the shim's capabilities, nor on its command line, where every
 * user of the host could read the secrets.
 */
function listEnvOptions(env: Command['env']): string[] {
  const variables = Object.entries(env);
  const [invalid] = variables.find((each) => each.join('').includes('\0')) ?? [];
  if (invalid !== undefined)
    throw new Error(`invalid environment variable ${JSON.stringify(invalid)}: contains nul byte`);
  return ['--clearenv', ...variables.flatMap((each) => ['--setenv', ...each])];
}

/** A null byte would end an argument, and turn the rest of it into further options. */
function formatOptions(options: readonly string[]): string {
  const invalid = options.find((each) => each.includes('\0'));
  if (invalid) throw new Error(`invalid path ${JSON.stringify(invalid)}: contains nul byte`);
  return options.map((each) => `${each}\0`).join('');
}
