// The command line of a project's sandbox. Unlike an exercise, a project is any program, so it gets
// the computer's programs and a small writable directory.
import { existsSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname } from 'node:path';
import {
  getHardLimit,
  getIsolationFlags,
  getLibraryMounts,
  getSandboxReport,
  hasOldBubblewrap,
  toMountArgs,
  writableLink,
} from '../../../../grader/hosting.ts';
import { courseRoot } from '../../../../grader/index.ts';
import { isInside } from '../../../runtime/isolation/node-files.ts';
import { findSystemFolders } from '../../../runtime/isolation/system-folders.ts';
import { bindSystemFolders } from '../../../runtime/shim/rootfs/pod-layout.ts';

/** The descriptors on which bubblewrap reads the seccomp filter and the launcher's code. */
export const inputFds = { filter: 4, launcher: 5 } as const;

const projectDir = '/tmp/concierge';
const launcherPath = '/launcher.cjs';
const env = {
  // With .venv first, `python3` finds the packages without `activate`, which has the teacher's path.
  PATH: `${projectDir}/.venv/bin:/opt/bin:/usr/local/bin:/usr/bin:/bin`,
  HOME: '/tmp',
  LANG: 'C.UTF-8',
  KUBECONFIG: '/tmp/kubeconfig',
  PYTHONUNBUFFERED: '1',
  NODE_CHANNEL_FD: '3',
  NODE_CHANNEL_SERIALIZATION_MODE: 'advanced',
};

/** Each limit's flag for `prlimit`, its name in /proc/self/limits, and its value. */
const processLimits = [
  // Inside the user namespace, this only counts the sandbox's own threads.
  ['nproc', 'processes', 256],
  ['nofile', 'open files', 512],
  // Twice the watchdog's limit, because memory that's only reserved counts too.
  ['data', 'data size', 2 * 2 ** 30],
  ['stack', 'stack size', 8 * 2 ** 20],
  ['sigpending', 'pending signals', 1024],
  ['core', 'core file size', 0],
  ['msgqueue', 'msgqueue size', 0],
  ['memlock', 'locked memory', 0],
] as const;

interface CommandOptions {
  /** Where each package directory is on the host, by its name in the project. */
  readonly packages: ReadonlyMap<string, string>;
  readonly packagesDir: string;
  readonly diskMiB: number;
}

export function buildProjectCommand({ packages, packagesDir, diskMiB }: CommandOptions): string[] {
  // The probe finds out which flags this version of bubblewrap has.
  getSandboxReport();
  const node = realpathSync(process.execPath);
  return [
    ['bwrap', ...getIsolationFlags(), '--seccomp', String(inputFds.filter)],
    Object.entries(env).flatMap(([name, value]) => ['--setenv', name, value]),
    hasOldBubblewrap() ? [] : ['--size', String(diskMiB * 2 ** 20)],
    ['--tmpfs', '/tmp', '--dir', projectDir, '--symlink', 'tmp', writableLink],
    mountPrograms([courseRoot, process.cwd(), homedir(), dirname(packagesDir), '/usr/src']),
    ['--ro-bind', node, node, '--symlink', node, '/opt/bin/node'],
    [...packages].flatMap(([name, path]) => ['--ro-bind', path, `${projectDir}/${name}`]),
    mountDevices(),
    // If /proc were writable, a project could take over PID 1, and so outlive the judge.
    ['--proc', '/proc', '--remount-ro', '/proc'],
    ['--ro-bind-data', String(inputFds.launcher), launcherPath],
    ['--remount-ro', '/', '--chdir', projectDir, '--', 'prlimit'],
    processLimits.map(([flag, name, value]) => `--${flag}=${Math.min(value, getHardLimit(name))}`),
    [node, launcherPath],
  ].flat();
}

/** Mounts the system's programs and Node's libraries, but hides these directories among them. */
function mountPrograms(privateDirs: readonly string[]): string[] {
  const { bound, links } = findSystemFolders();
  // The sandbox needs no certificates, and private keys are kept next to them.
  const folders = bound.filter((path) => !['/etc/ssl', '/etc/pki'].includes(path));
  const system = [...folders, ...Object.keys(links)];
  const libraries = getLibraryMounts().filter((mount) => {
    const path = 'bind' in mount ? mount.bind : 'link' in mount ? mount.link : mount.empty;
    return !system.includes(path) && !isInside(path, system);
  });
  const visible = new Set(
    privateDirs
      .filter((path) => existsSync(path))
      .map((path) => realpathSync(path))
      .filter((path) => isInside(path, folders)),
  );
  const hidden = [...visible].filter((path) => !isInside(path, [...visible]));
  return [
    ...bindSystemFolders({ bound: folders, links }),
    ...[...libraries, ...hidden.map((empty) => ({ empty }))].flatMap(toMountArgs),
  ];
}

/** There are no terminals, which the whole computer has a limited number of. */
function mountDevices(): string[] {
  const links = {
    // This reads zeros too, but can't be mapped as shared memory, which nothing would count.
    zero: 'full',
    shm: '/tmp',
    fd: '/proc/self/fd',
    stdin: 'fd/0',
    stdout: 'fd/1',
    stderr: 'fd/2',
  };
  const devices = ['null', 'full', 'random', 'urandom'].map((name) => `/dev/${name}`);
  return [
    ...devices.flatMap((path) => ['--dev-bind', path, path]),
    ...Object.entries(links).flatMap(([name, target]) => ['--symlink', target, `/dev/${name}`]),
  ];
}
