import { asOtherUser, getPersistentUid, nextSandboxUid } from '../../../grader/hosting.ts';
import { imageFolder } from '../images/image-files.ts';
import type { Place } from '../shim/rootfs/place.ts';
import { bindShell } from './bind-shell.ts';
import { bindDisk, type Disk, diskInside, showDisk } from './disk.ts';
import { findNode, listNodeLibraries } from './node-files.ts';
import { systemFolders } from './system-folders.ts';

/** The descriptor on which node hands over its channel, and the one on which our program comes. */
const [channelFd, programFd] = [3, 4];

/**
 * Capabilities inside the Pod's own namespaces. With them its keeper makes the containers' rooms,
 * and a container can listen on any port. The kernel wants SETFCAP for a room with another user.
 */
const capabilities = ['SYS_ADMIN', 'SYS_CHROOT', 'SETPCAP', 'SETFCAP', 'NET_BIND_SERVICE'];

/** How node runs our program: a small program needs a small heap. */
export function ourProgram(node: string, program: string, what: string, options: object): string[] {
  const lean = ['--max-semi-space-size=1', '--max-old-space-size=64', '--no-warnings'];
  return [node, ...lean, program, what, JSON.stringify(options)];
}

/** The command line that starts a Pod's keeper, alone in its network. */
export function walledPodCommand(hostname: string, disk?: Disk): string[] {
  const { node, program } = supplied;
  const { bound, links } = systemFolders();
  const real = findNode();
  const libraries = listNodeLibraries([...bound, ...Object.keys(links)]);
  // A Node with libraries of its own finds them by its own path.
  const ofNode = libraries.length > 0 ? [real, ...libraries] : [];
  const place: Place = {
    home: '/pod',
    system: { bound: [...bound, ...ofNode], links, supplied: supplied.folder },
    ...(disk && { disk: diskInside }),
  };
  const command = ourProgram(node, program, 'keep', place);
  const extra = [
    '--setenv',
    'NODE_CHANNEL_FD',
    String(channelFd),
    ...ofNode.flatMap((path) => ['--ro-bind', path, path]),
    ofNode.length > 0 ? '--symlink' : '--ro-bind',
    real,
    node,
    '--ro-bind-data',
    String(programFd),
    program,
  ];
  if (!disk) return behindWalls(hostname, command, extra);
  return showDisk(
    disk,
    behindWalls(hostname, command, [...bindDisk(disk), ...extra], getPersistentUid()),
  );
}

/** A command in namespaces of its own: it sees this computer's programs, and neither its files nor its network. */
export function behindWalls(
  hostname: string,
  command: readonly string[],
  extra: readonly string[] = [],
  user = nextSandboxUid(),
): string[] {
  const { bound, links } = systemFolders();
  const walls = [
    'bwrap',
    '--unshare-all',
    '--unshare-user',
    '--uid',
    '0',
    '--gid',
    '0',
    '--cap-drop',
    'ALL',
    ...capabilities.flatMap((name) => ['--cap-add', `CAP_${name}`]),
    '--die-with-parent',
    '--new-session',
    '--hostname',
    hostname,
    '--clearenv',
    '--setenv',
    'PATH',
    searchPath,
    ...bound.flatMap((path) => ['--ro-bind', path, path]),
    ...Object.entries(links).flatMap(([path, to]) => ['--symlink', to, path]),
    ...bindShell(),
    '--proc',
    '/proc',
    '--dev',
    '/dev',
    '--tmpfs',
    '/tmp',
    '--dir',
    '/pod',
    '--dir',
    supplied.folder,
    ...extra,
    '--',
    ...command,
  ];
  return asOtherUser(walls, user);
}

/** Where containers find what we supply. */
export const supplied = {
  folder: '/opt/supplied',
  node: '/opt/supplied/node',
  program: '/opt/supplied/program.cjs',
};

/** Where programs are looked for in a container. */
export const searchPath = `/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:${supplied.folder}:${imageFolder}`;
