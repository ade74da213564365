import { mkdirSync } from 'node:fs';
import { asOtherUser, getPersistentUid, nextSandboxUid } from '../../../grader/hosting.ts';
import { imageFolder } from '../images/image-files.ts';
import { bindSystemFolders, imagePaths, type PodLayout } from '../shim/rootfs/pod-layout.ts';
import { type Disk, diskMountPath, prepareDisk } from './disk.ts';
import { bindHostFolders, type HostFolder, stageHostFolders } from './host-folders.ts';
import { findNodeExecutable, isInside, listNodeLibraries } from './node-files.ts';
import { findSystemFolders, listConfigFiles } from './system-folders.ts';

// The file descriptors of Node's IPC channel and of the bundled Pod program. Those of
// `listConfigFiles` follow.
const channelFd = 3;
const programFd = 4;

/**
 * The shim's capabilities within the Pod's own namespaces. The kernel requires SETFCAP for a
 * container's user namespace, DAC_OVERRIDE for an overlay, and NET_ADMIN for redirecting ports. A
 * container keeps none.
 */
const capabilities = [
  'SYS_ADMIN',
  'SYS_CHROOT',
  'SETPCAP',
  'SETFCAP',
  'DAC_OVERRIDE',
  'NET_ADMIN',
  'NET_BIND_SERVICE',
];

/** The shim's directory for containers' files and the Pod's volumes, which is in memory. */
export const isolatedHome = '/pod';
/** A Pod is evicted if that directory and its `emptyDir` volumes together hold more than this. */
export const maxPodFilesMiB = 512;

/**
 * The size of each tmpfs that a Pod can write to, which would otherwise be half of the host's
 * memory. `/dev` includes `/dev/shm`, which has the same size in a real container.
 */
const tmpfsMiB = { [isolatedHome]: maxPodFilesMiB + 16, '/dev': 64 };
/** Even an empty file takes about a kilobyte of memory. */
export const filesPerMiB = 400;

/** Sets those sizes, then runs its arguments. Bubblewrap's `--size` doesn't apply to `/dev`. */
const limitTmpfsScript = [
  ...Object.entries(tmpfsMiB).map(
    ([path, size]) =>
      `mount -n -t tmpfs -o remount,nosuid,nodev,size=${size}m,nr_inodes=${size * filesPerMiB} tmpfs ${path} 2>/dev/null`,
  ),
  'exec "$@"',
].join('\n');

/** The host directories that a Pod uses. */
export interface PodStorage {
  readonly disk?: Disk | undefined;
  /** The `emptyDir` volumes that are on disk. */
  readonly volumes?: readonly HostFolder[];
  /** The unpacked images, and a directory of the Pod's own for what its containers write. */
  readonly images?: { readonly roots: string; readonly scratch: string } | undefined;
}

/**
 * Builds the command line that runs the bundled Pod program (`shim/main.ts`) in the given mode,
 * with a small heap.
 */
export function buildNodeCommand(
  node: string,
  program: string,
  mode: string,
  options: object,
): string[] {
  const nodeFlags = ['--max-semi-space-size=1', '--max-old-space-size=64', '--no-warnings'];
  return [node, ...nodeFlags, program, mode, JSON.stringify(options)];
}

/** Builds the command line that starts a Pod's shim in its own namespaces. */
export function buildIsolatedShimCommand(
  hostname: string,
  { disk, volumes = [], images }: PodStorage = {},
): string[] {
  const { node, program } = builtInPaths;
  const { bound, links } = findSystemFolders();
  const configFiles = listConfigFiles();
  const nodeMounts = mountNode([...bound, ...Object.keys(links)]);
  const layout: PodLayout = {
    home: isolatedHome,
    system: {
      bound: [...bound, ...configFiles],
      links: { ...links, ...nodeMounts.links },
      supplied: builtInPaths.folder,
    },
    ...(disk && { disk: diskMountPath }),
  };
  const shim = buildNodeCommand(node, program, 'keep', layout);
  const command = ['/bin/sh', '-c', limitTmpfsScript, 'sh', ...shim];
  const extra = [
    '--setenv',
    'NODE_CHANNEL_FD',
    String(channelFd),
    ...nodeMounts.args,
    ...configFiles.flatMap((path, index) => [
      '--perms',
      '0644',
      '--file',
      String(programFd + 1 + index),
      path,
    ]),
    '--ro-bind-data',
    String(programFd),
    program,
  ];
  const folders = [
    ...(disk ? prepareDisk(disk) : []),
    ...volumes,
    ...(images ? prepareImages(images) : []),
  ];
  const mounts = [...bindHostFolders(folders), ...extra, '--remount-ro', '/'];
  if (folders.length === 0) return wrapInBubblewrap(hostname, command, mounts);
  return stageHostFolders(folders, wrapInBubblewrap(hostname, command, mounts, getPersistentUid()));
}

/**
 * Returns the bubblewrap arguments that mount Node.js, and the symlinks that containers need for it.
 * Every mount is inside our own directory. Containers can mount that as a whole even after an
 * upgrade has deleted the files, but they couldn't mount a deleted file on its own.
 */
function mountNode(systemFolders: readonly string[]): {
  args: string[];
  links: Record<string, string>;
} {
  const { folder, node } = builtInPaths;
  const realNode = findNodeExecutable();
  const libraries = listNodeLibraries(systemFolders);
  if (libraries.length === 0) return { args: ['--ro-bind', realNode, node], links: {} };
  // A build with its own libraries looks for them at their real paths, or relative to its own.
  const files = [realNode, ...libraries].filter((path) => !isInside(path, systemFolders));
  const links = Object.fromEntries(files.map((path) => [path, `${folder}/host${path}`]));
  const mounts = Object.entries(links).flatMap(([path, target]) => [
    ...['--ro-bind', path, target],
    ...['--symlink', target, path],
  ]);
  return { args: [...mounts, '--symlink', realNode, node], links };
}

function prepareImages({ roots, scratch }: NonNullable<PodStorage['images']>): HostFolder[] {
  mkdirSync(scratch, { recursive: true });
  return [
    { source: roots, target: imagePaths.roots, isReadOnly: true },
    { source: scratch, target: imagePaths.scratch },
  ];
}

/**
 * Wraps a command in bubblewrap. It can see the host's programs, but not its other files or its
 * network.
 */
export function wrapInBubblewrap(
  hostname: string,
  command: readonly string[],
  extra: readonly string[] = listConfigFiles().flatMap((path) => ['--ro-bind', path, path]),
  user = nextSandboxUid(),
): string[] {
  const bwrap = [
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
    ...bindSystemFolders(findSystemFolders()),
    '--proc',
    '/proc',
    '--dev',
    '/dev',
    // Only a mount point, which each container's bubblewrap needs.
    '--dir',
    '/tmp',
    '--tmpfs',
    isolatedHome,
    '--dir',
    builtInPaths.folder,
    ...extra,
    '--',
    ...command,
  ];
  return asOtherUser(bwrap, user);
}

/** Where containers find Node.js and the bundled Pod program. */
export const builtInPaths = {
  folder: '/opt/supplied',
  node: '/opt/supplied/node',
  program: '/opt/supplied/program.cjs',
};

/** A container's PATH. */
export const searchPath = `/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:${builtInPaths.folder}:${imageFolder}`;
