// Another computer inside this one: namespaces in which an ordinary user sees other programs, a home and a network of their own.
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
import type { Computer } from './computers.ts';

/** What is copied to the computer. */
export interface Programs {
  /** The program itself. */
  readonly node: string;
  /** The folder of the package. */
  readonly npm: string;
  readonly kubectl: string;
}

/** How commands are run on a computer. */
export interface Login {
  /** The user's home, as it is seen from here. */
  readonly home: string;
  /** What stands before a command that is to run there. Only one with `online` reaches the registry. */
  command(options?: { readonly online?: boolean }): string[];
  /** The path there of a program of this computer, also if that computer lacks it. */
  borrow(program: string): string;
  /** Called when the course is installed in this folder. */
  adapt(installed: string): void;
}

const homeInside = '/home/learner';
/** Where the imitation keeps the programs of this computer. It is below /usr, because a Pod sees nothing else. */
const hiddenPrograms = '/usr/src';
/** Where a Mac has what Linux tells in /proc, for `ps` and /dev/fd. It has as many letters as /proc. */
const hiddenProc = '/mnt/';
const nobody = 65534;

/** Prepares the computer in an empty folder. Needs Linux with a working bubblewrap, `unshare` and `ip`. */
export function imitateComputer(computer: Computer, programs: Programs, folder: string): Login {
  for (const name of ['home', 'tmp', 'bin', 'opt/bin'])
    mkdirSync(join(folder, name), { recursive: true });
  linkSystemPrograms(computer, join(folder, 'bin'));
  copyPrograms(programs, join(folder, 'opt'), computer.isMac === true);
  if (computer.isMac) copyPs(join(folder, 'opt'));
  const isRoot = process.getuid!() === 0;
  if (isRoot) execFileSync('chown', ['-R', `${nobody}:${nobody}`, folder]);
  const [uid, gid] = isRoot ? [nobody, nobody] : [process.getuid!(), process.getgid!()];
  const asUser = isRoot ? ['setpriv', `--reuid=${uid}`, `--regid=${gid}`, '--clear-groups'] : [];
  return {
    home: join(folder, 'home'),
    command: ({ online } = {}) => [
      ...asUser,
      ...(online ? [] : ownNetwork(computer)),
      ...['bwrap', '--unshare-user', '--uid', `${uid}`, '--gid', `${gid}`, '--cap-drop', 'ALL'],
      ...['--unshare-pid', '--die-with-parent', '--chdir', homeInside],
      ...mounts(folder),
      ...environment(),
      ...(computer.isMac && !online ? withoutProc : ['--proc', '/proc', '--']),
    ],
    borrow: (program) => join(hiddenPrograms, program),
    adapt: (installed) => computer.isMac && takeMacBranches(installed),
  };
}

function linkSystemPrograms({ has, scripts, isMac }: Computer, bin: string): void {
  const own = { ...scripts, ...(isMac && { ps: 'LD_LIBRARY_PATH=/opt exec /opt/ps "$@"' }) };
  const replaced = ['node', 'npm', 'npx', 'kubectl', ...Object.keys(own)];
  for (const name of readdirSync('/usr/bin')) {
    if (!has(name) || replaced.includes(name)) continue;
    const path = join('/usr/bin', name);
    const target = lstatSync(path).isSymbolicLink()
      ? readlinkSync(path)
      : join(hiddenPrograms, name);
    symlinkSync(target, join(bin, name));
  }
  for (const [name, text] of Object.entries(own)) writeScript(join(bin, name), text);
}

function copyPrograms({ node, npm, kubectl }: Programs, opt: string, isMac: boolean): void {
  cpSync(node, join(opt, 'node'));
  cpSync(npm, join(opt, 'npm'), { recursive: true });
  cpSync(kubectl, join(opt, 'bin', 'kubectl'));
  for (const name of ['npm', 'npx'])
    symlinkSync(`/opt/npm/bin/${name}-cli.js`, join(opt, 'bin', name));
  // Without /proc, Node knows its own path only if it is started by it.
  if (isMac) writeScript(join(opt, 'bin', 'node'), 'exec /opt/node "$@"');
  else symlinkSync('/opt/node', join(opt, 'bin', 'node'));
}

function writeScript(path: string, text: string): void {
  writeFileSync(path, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
}

function ownNetwork({ isMac }: Computer): string[] {
  const oneAddress = 'ip address del 127.0.0.1/8 dev lo && ip address add 127.0.0.1/32 dev lo';
  const steps = ['ip link set lo up', ...(isMac ? [oneAddress] : []), 'exec "$@"'];
  return ['unshare', '--map-root-user', '--net', 'sh', '-c', steps.join(' && '), 'sh'];
}

function mounts(folder: string): string[] {
  return [
    ...['--ro-bind', '/', '/', '--dev', '/dev', '--tmpfs', '/usr/local'],
    ...['--ro-bind', '/usr/bin', hiddenPrograms, '--ro-bind', join(folder, 'bin'), '/usr/bin'],
    ...['--ro-bind', join(folder, 'opt'), '/opt', '--bind', join(folder, 'tmp'), '/tmp'],
    ...['--tmpfs', '/home', '--bind', join(folder, 'home'), homeInside],
  ];
}

function environment(): string[] {
  const variables = {
    HOME: homeInside,
    PATH: '/opt/bin:/usr/bin:/bin',
    SHELL: '/bin/bash',
    TERM: 'xterm-256color',
    LANG: 'C.UTF-8',
  };
  return ['--clearenv', ...Object.entries(variables).flatMap((pair) => ['--setenv', ...pair])];
}

/** A Mac's `ps` needs no /proc. This is Linux's with its library, in which the name of that folder is replaced. */
function copyPs(opt: string): void {
  const [library] = /\S*\/libproc\S*/.exec(execFileSync('ldd', ['/usr/bin/ps']).toString())!;
  for (const path of ['/usr/bin/ps', library]) {
    const changed = readFileSync(path, 'latin1').replaceAll('/proc', hiddenProc);
    writeFileSync(join(opt, basename(path)), changed, { encoding: 'latin1', mode: 0o755 });
  }
}

const linkDescriptors = ['stdin', 'stdout', 'stderr']
  .map((name, descriptor) => `ln -sfn fd/${descriptor} /dev/${name}`)
  .join(' && ');

const withoutProc = [
  ...['--proc', hiddenProc, '--tmpfs', '/proc', '--remount-ro', '/proc', '--', 'sh', '-c'],
  `ln -sfn ${hiddenProc}self/fd /dev/fd && ${linkDescriptors} && exec "$@"`,
  'sh',
];

/** Only the course's own programs. Node, npm and the native programs stay those for Linux. */
function takeMacBranches(installed: string): void {
  const dist = join(installed, 'dist');
  for (const name of readdirSync(dist, { recursive: true, encoding: 'utf8' })) {
    if (!/\.c?js$/.test(name)) continue;
    const text = readFileSync(join(dist, name), 'utf8');
    writeFileSync(join(dist, name), text.replace(/(?<![\w.])process\.platform\b/g, '"darwin"'));
  }
}
