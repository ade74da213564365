// Emulates another machine using Linux namespaces, in which an unprivileged user gets a different
// set of binaries, a home directory and a private network.
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import type { HostProfile } from './host-profiles.ts';

/** Paths of the tools to copy to the emulated host. */
export interface ToolPaths {
  /** The Node binary. */
  readonly node: string;
  /** The npm package directory. */
  readonly npm: string;
  readonly kubectl: string;
}

/** Describes how to run commands on a host. */
export interface HostAccess {
  /** The user's home directory, as seen from the test process. */
  readonly home: string;
  /**
   * Returns the argv prefix that runs a command on the host. The npm registry is only reachable
   * with `online`.
   */
  commandPrefix(options?: { readonly online?: boolean }): string[];
  /**
   * Returns the path, inside the host, of one of the real machine's binaries, even if the host's
   * profile omits it.
   */
  getRealBinaryPath(program: string): string;
  /** Called after the course has been installed in the given directory. */
  afterInstall(installed: string): void;
}

const homeInside = '/home/learner';
/**
 * Where the real machine's binaries are mounted. It's under /usr because that's all a Pod can see.
 */
const realBinDir = '/usr/src';
/**
 * Where procfs is mounted on the emulated Mac, for `ps` and /dev/fd. It must have the same length
 * as "/proc".
 */
const hiddenProc = '/mnt/';
const nobodyId = 65534;

/**
 * Sets up the emulated host in an empty directory. Requires Linux with a working bubblewrap,
 * `unshare` and `ip`.
 */
export function emulateHost(profile: HostProfile, tools: ToolPaths, folder: string): HostAccess {
  for (const name of ['home', 'tmp', 'bin', 'opt/bin'])
    mkdirSync(join(folder, name), { recursive: true });
  linkSystemBinaries(profile, join(folder, 'bin'));
  copyTools(tools, join(folder, 'opt'), profile.isMac === true);
  if (profile.isMac) copyPs(join(folder, 'opt'));
  const isRoot = process.getuid!() === 0;
  if (isRoot) execFileSync('chown', ['-R', `${nobodyId}:${nobodyId}`, folder]);
  const [uid, gid] = isRoot ? [nobodyId, nobodyId] : [process.getuid!(), process.getgid!()];
  const asUser = isRoot ? ['setpriv', `--reuid=${uid}`, `--regid=${gid}`, '--clear-groups'] : [];
  return {
    home: join(folder, 'home'),
    commandPrefix: ({ online } = {}) => [
      ...asUser,
      ...(online ? [] : privateNetworkArgs(profile)),
      ...['bwrap', '--unshare-user', '--uid', `${uid}`, '--gid', `${gid}`, '--cap-drop', 'ALL'],
      ...['--unshare-pid', '--die-with-parent', '--chdir', homeInside],
      ...mountArgs(folder),
      ...environmentArgs(),
      ...(profile.isMac && !online ? withoutProcArgs : ['--proc', '/proc', '--']),
    ],
    getRealBinaryPath: (program) => join(realBinDir, program),
    afterInstall: (installed) => profile.isMac && patchPlatformToDarwin(installed),
  };
}

function linkSystemBinaries({ has, scripts, isMac }: HostProfile, bin: string): void {
  const replacementScripts = {
    ...scripts,
    ...(isMac && { ps: 'LD_LIBRARY_PATH=/opt exec /opt/ps "$@"' }),
  };
  const replaced = ['node', 'npm', 'npx', 'kubectl', ...Object.keys(replacementScripts)];
  for (const name of readdirSync('/usr/bin')) {
    if (!has(name) || replaced.includes(name)) continue;
    const path = join('/usr/bin', name);
    const target = lstatSync(path).isSymbolicLink() ? readlinkSync(path) : join(realBinDir, name);
    symlinkSync(target, join(bin, name));
  }
  for (const [name, text] of Object.entries(replacementScripts)) writeScript(join(bin, name), text);
}

function copyTools({ node, npm, kubectl }: ToolPaths, opt: string, isMac: boolean): void {
  cpSync(node, join(opt, 'node'));
  cpSync(npm, join(opt, 'npm'), { recursive: true });
  cpSync(kubectl, join(opt, 'bin', 'kubectl'));
  for (const name of ['npm', 'npx'])
    symlinkSync(`/opt/npm/bin/${name}-cli.js`, join(opt, 'bin', name));
  // Without /proc, Node can only find its own path if it's started by that path.
  if (isMac) writeScript(join(opt, 'bin', 'node'), 'exec /opt/node "$@"');
  else symlinkSync('/opt/node', join(opt, 'bin', 'node'));
}

function writeScript(path: string, text: string): void {
  writeFileSync(path, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
}

function privateNetworkArgs({ isMac }: HostProfile): string[] {
  const oneAddress = 'ip address del 127.0.0.1/8 dev lo && ip address add 127.0.0.1/32 dev lo';
  const steps = ['ip link set lo up', ...(isMac ? [oneAddress] : []), 'exec "$@"'];
  return ['unshare', '--map-root-user', '--net', 'sh', '-c', steps.join(' && '), 'sh'];
}

function mountArgs(folder: string): string[] {
  return [
    ...['--ro-bind', '/', '/', '--dev', '/dev', '--tmpfs', '/usr/local'],
    ...['--ro-bind', '/usr/bin', realBinDir, '--ro-bind', join(folder, 'bin'), '/usr/bin'],
    ...['--ro-bind', join(folder, 'opt'), '/opt', '--bind', join(folder, 'tmp'), '/tmp'],
    ...['--tmpfs', '/home', '--bind', join(folder, 'home'), homeInside],
  ];
}

function environmentArgs(): string[] {
  const variables = {
    HOME: homeInside,
    PATH: '/opt/bin:/usr/bin:/bin',
    SHELL: '/bin/bash',
    TERM: 'xterm-256color',
    LANG: 'C.UTF-8',
  };
  return ['--clearenv', ...Object.entries(variables).flatMap((pair) => ['--setenv', ...pair])];
}

/**
 * Copies Linux's `ps` and its library with "/proc" patched to the hidden mount, because `ps` on
 * macOS works without /proc.
 */
function copyPs(opt: string): void {
  const [library] = /\S*\/libproc\S*/.exec(execFileSync('ldd', ['/usr/bin/ps']).toString())!;
  for (const path of ['/usr/bin/ps', library]) {
    const patched = readFileSync(path, 'latin1').replaceAll('/proc', hiddenProc);
    writeFileSync(join(opt, basename(path)), patched, { encoding: 'latin1', mode: 0o755 });
  }
}

const linkDescriptors = ['stdin', 'stdout', 'stderr']
  .map((name, descriptor) => `ln -sfn fd/${descriptor} /dev/${name}`)
  .join(' && ');

const withoutProcArgs = [
  ...['--proc', hiddenProc, '--tmpfs', '/proc', '--remount-ro', '/proc', '--', 'sh', '-c'],
  `ln -sfn ${hiddenProc}self/fd /dev/fd && ${linkDescriptors} && exec "$@"`,
  'sh',
];

/**
 * Replaces `process.platform` with "darwin" in the course's own bundles. Node, npm and native
 * binaries remain the Linux ones.
 */
function patchPlatformToDarwin(installed: string): void {
  const dist = join(installed, 'dist');
  for (const name of readdirSync(dist, { recursive: true, encoding: 'utf8' })) {
    if (!/\.c?js$/.test(name)) continue;
    const text = readFileSync(join(dist, name), 'utf8');
    writeFileSync(join(dist, name), text.replace(/(?<![\w.])process\.platform\b/g, '"darwin"'));
  }
}
