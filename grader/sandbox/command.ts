// Builds the command line of the sandbox that runs a learner's code. It nests up to four programs:
// `setpriv` (drops privileges), `prlimit` (limits resources), `bwrap` (isolates files and network)
// and Node. The grader talks to the sandbox over a pair of file descriptors, the channel.
import type { StdioOptions } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { findOnPath, getHardLimit, hasSetpriv, isRoot, nextSandboxUid } from './host.ts';
import { getLibraryMounts } from './libraries.ts';
import { codeRangeMb, getNodeFlags, getPermissionFlags } from './node-flags.ts';

/**
 * How well the learner's code is isolated, strongest first: in bubblewrap, as a separate
 * unprivileged user, or in a plain child process.
 */
export type SandboxStrength = 'bubblewrap' | 'user' | 'process';

/**
 * The channel's descriptors inside the sandbox: it reads requests from one and writes responses to
 * the other. With a single socket, the kernel would wake the writer on every read.
 */
export const channelFds = { requests: 3, responses: 5 } as const;
/** The descriptor that debuggers use to reach a debuggable sandbox. */
export const debugFd = 6;
/**
 * The program is passed as a descriptor, because the sandbox's user may not have access to its
 * path.
 */
const programFd = 4;

/**
 * Returns the `stdio` option for spawning a sandbox. The learner's console output goes through the
 * channel.
 */
export function createSandboxStdio(
  stderr: 'pipe' | 'ignore',
  program: number,
  isDebuggable: boolean,
  channel: 'pipe' | number = 'pipe',
): StdioOptions {
  return [
    'ignore',
    'ignore',
    stderr,
    channel,
    program,
    channel,
    ...(isDebuggable ? ['pipe' as const] : []),
  ];
}

/**
 * Returns a minimal environment, so nothing leaks and no extra certificates slow down Node's
 * startup. Bubblewrap hides the host's time zone, and TZ gives the same result without it.
 */
export function createSandboxEnv(): NodeJS.ProcessEnv {
  return { PATH: process.env.PATH, TZ: 'UTC' };
}

/**
 * A sandbox's memory limit. It applies to the data size rather than the address space, which Node
 * reserves generously.
 */
const dataMb = 1024;
/** The usual size. Each thread's stack counts as data, so we can't inherit a larger one. */
const stackMb = 8;
/**
 * The per-user thread limit. A Node process has about 11 threads, so a sandbox with a dedicated
 * user needs few. If it shares our user, all our other processes count too, and a low limit would
 * prevent it from starting.
 */
const maxThreads = { dedicatedUser: 128, sharedUser: 4096 };
/** The program's path inside bubblewrap. */
const innerProgramPath = '/box.cjs';

export interface SandboxCommandOptions {
  readonly strength: SandboxStrength;
  /**
   * The CPU time after which the kernel kills the sandbox, as a last resort if the watchdog fails.
   */
  readonly cpuSeconds: number | 'unlimited';
  /** The heap limit in megabytes, if the default is too small. */
  readonly heapMb?: number;
  /**
   * Lets debuggers attach: `awaited` holds the learner's file until one does, and `welcome` doesn't
   * wait. Turns off Node's permission model, which forbids debuggers.
   */
  readonly debuggers?: 'awaited' | 'welcome' | undefined;
}

/** Builds the command line that starts a sandbox. The program is read from `programFd`. */
export function buildSandboxCommand({
  strength,
  cpuSeconds,
  heapMb,
  debuggers,
}: SandboxCommandOptions): string[] {
  const node = realpathSync(process.execPath);
  // A second thread serves the debuggers.
  const limited = buildLimitCommand(cpuSeconds, debuggers ? 2 : 1);
  const flags = (file: string) => [
    ...(debuggers ? [] : getPermissionFlags(file)),
    ...getNodeFlags(heapMb),
  ];
  const programArgs = debuggers ? [debuggers] : [];
  if (strength === 'bubblewrap') {
    const innerCommand = [node, ...flags(innerProgramPath), innerProgramPath, ...programArgs];
    const program = ['--ro-bind-data', String(programFd), innerProgramPath];
    return asOtherUser([...limited, ...buildBubblewrapCommand(innerCommand, program)]);
  }
  const program =
    process.platform === 'linux' ? `/proc/self/fd/${programFd}` : `/dev/fd/${programFd}`;
  const plainCommand = [
    node,
    '--preserve-symlinks-main',
    ...flags(program),
    program,
    ...programArgs,
  ];
  return asOtherUser([...limited, ...plainCommand]);
}

/**
 * Builds the `prlimit` prefix that sets resource limits, or [] if prlimit isn't installed.
 * `isolates` is the number of threads that run JavaScript.
 */
export function buildLimitCommand(
  cpuSeconds: SandboxCommandOptions['cpuSeconds'],
  isolates = 1,
): string[] {
  if (!findOnPath('prlimit')) return [];
  const limits = [
    ['data', 'data size', getDataBytes(isolates)],
    ['as', 'address space', Infinity],
    ['stack', 'stack size', stackMb * 2 ** 20],
    ['fsize', 'file size', 2 ** 20],
    ['nofile', 'open files', 64],
    ['nproc', 'processes', isRoot() ? maxThreads.dedicatedUser : maxThreads.sharedUser],
    ['cpu', 'cpu time', cpuSeconds === 'unlimited' ? Infinity : cpuSeconds],
  ] as const;
  // Shared hosts have lower hard limits, which only root can raise.
  const flags = limits.map(([flag, name, wanted]) => {
    const value = Math.min(wanted, getHardLimit(name));
    return `--${flag}=${value === Infinity ? 'unlimited' : value}`;
  });
  return ['prlimit', ...flags, '--core=0', '--msgqueue=0', '--memlock=0'];
}

/** Returns the memory that a sandbox may use. */
export function getDataBytes(isolates = 1): number {
  return (dataMb + isolates * codeRangeMb) * 2 ** 20;
}

/** Before 0.8, as on Ubuntu 22.04, bubblewrap has no option to forbid nested user namespaces. */
let isOldBubblewrap = false;

/** Omits the flags that an older bubblewrap lacks from now on. */
export function switchToOldFlags(): void {
  isOldBubblewrap = true;
}

export function hasOldBubblewrap(): boolean {
  return isOldBubblewrap;
}

/** Returns the flags that give a sandbox its own namespaces, and no privileges or environment. */
export function getIsolationFlags(): string[] {
  return [
    '--unshare-all',
    '--unshare-user',
    '--cap-drop',
    'ALL',
    ...(isOldBubblewrap ? [] : ['--disable-userns']),
    '--die-with-parent',
    '--new-session',
    '--clearenv',
    '--hostname',
    'box',
  ];
}

/**
 * Wraps a command in bubblewrap: separate namespaces, no network, nothing writable, and nothing
 * readable except Node and its libraries.
 */
export function buildBubblewrapCommand(
  command: readonly string[],
  extra: readonly string[] = [],
): string[] {
  const node = realpathSync(process.execPath);
  return [
    'bwrap',
    ...getIsolationFlags(),
    ...getLibraryMounts().flatMap(toMountArgs),
    '--ro-bind',
    node,
    node,
    '--proc',
    '/proc',
    '--dev',
    '/dev',
    '--remount-ro',
    '/dev',
    '--dir',
    '/tmp',
    ...extra,
    '--remount-ro',
    '/',
    '--chdir',
    '/tmp',
    '--',
    ...command,
  ];
}

export function toMountArgs(folder: ReturnType<typeof getLibraryMounts>[number]): string[] {
  if ('bind' in folder) return ['--ro-bind', folder.bind, folder.bind];
  if ('link' in folder) return ['--symlink', folder.to, folder.link];
  return ['--tmpfs', folder.empty, '--remount-ro', folder.empty];
}

/**
 * Wraps a command in `setpriv`, if available. The command runs as the sandbox's user if we are
 * root, can't gain privileges, and is killed by the kernel when we exit, even if we are killed
 * ourselves.
 */
export function asOtherUser(command: readonly string[], user = nextSandboxUid()): string[] {
  if (!hasSetpriv()) return [...command];
  const switchUser = user === null ? [] : [`--reuid=${user}`, `--regid=${user}`, '--clear-groups'];
  return ['setpriv', ...switchUser, '--no-new-privs', '--pdeathsig', 'KILL', ...command];
}
