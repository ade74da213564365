import { join } from 'node:path';
import type { EnvVar } from 'course/kit';
import type { MountedFile } from '#kubernetes-logic';
import { createFilterScripts } from '../images/filter-scripts.ts';
import { hasProgram, hostSearchPath } from '../images/has-program.ts';
import type { BuiltInTool, Image } from '../images/image.ts';
import { imageFolder, wrapperFolder } from '../images/image-files.ts';
import { createWrapperScripts } from '../images/wrapper-scripts.ts';
import type { PodLayout } from '../shim/rootfs/pod-layout.ts';
import type { WebOptions } from '../shim/web/serve-web.ts';
import { findRunnableNode } from './node-files.ts';
import {
  buildIsolatedShimCommand,
  buildNodeCommand,
  builtInPaths,
  type PodStorage,
  searchPath,
} from './pod-command.ts';
import type { ProgramPaths } from './pod-programs.ts';
import { listConfigFiles } from './system-folders.ts';

/**
 * The options of a built-in program that don't depend on where it runs. Built-in programs are our
 * substitutes for the software in real images, such as nginx or curl.
 */
export type BuiltInOptions = Pick<WebOptions, 'image'> &
  Partial<Omit<WebOptions, 'hosts' | 'sockets' | 'root'>>;

/** Identifies the container that a built-in program runs in. */
export interface ContainerContext {
  readonly container: string;
  /** The Pod's IP address, or '' if it uses the host network. */
  readonly ip: string;
}

/**
 * Hides the differences between a Pod isolated by bubblewrap and a Pod made of plain host
 * processes.
 */
export interface PodEnvironment {
  /**
   * The command line that starts the Pod's shim, the process that holds its sandbox and runs its
   * containers.
   */
  readonly shimCommand: readonly string[];
  /** The host files that the command reads from its descriptors, after the bundled program. */
  readonly shimFiles: readonly string[];
  /** How a container's scripts start Node.js. They may run long after it was upgraded. */
  readonly nodeLauncher: string;
  /**
   * Where our built-in curl and similar clients are installed. They come after the host's in PATH,
   * or before them if only ours can reach Services.
   */
  readonly clientFolder: string;
  /** Returns true if containers can find this host program. */
  hasProgram(name: string): boolean;
  /** Returns the wrapper scripts that a container needs in addition to its image's files. */
  createWrappers(image: Image, ip: string): MountedFile[];
  /** Returns the environment variables of a container's processes. */
  getEnv(container: string, containerEnv: readonly EnvVar[]): Record<string, string>;
  /** Builds the command line of a built-in program, which listens on the Pod's own addresses. */
  getBuiltInCommand(
    program: 'web' | 'client' | BuiltInTool,
    options: BuiltInOptions,
    context: ContainerContext,
  ): string[];
}

/** Creates the environment of a Pod with its own network and file system. */
export function createIsolatedEnvironment(
  hostname: string,
  storage: PodStorage = {},
): PodEnvironment {
  return {
    clientFolder: imageFolder,
    shimCommand: buildIsolatedShimCommand(hostname, storage),
    shimFiles: listConfigFiles(),
    nodeLauncher: builtInPaths.node,
    hasProgram: (name) => hasProgram(name),
    createWrappers: (_, ip) => createFilterScripts(ip, (name) => hasProgram(name)),
    getEnv: (_, containerEnv) => ({
      PATH: `${wrapperFolder}:${searchPath}`,
      HOSTNAME: hostname,
      HOME: '/root',
      ...toEnvRecord(containerEnv),
    }),
    // Don't bind all addresses: Service IPs are also in this network and use the same ports.
    getBuiltInCommand: (program, options, { ip }) =>
      buildNodeCommand(builtInPaths.node, builtInPaths.program, program, {
        ...options,
        hosts: ['127.0.0.1', ...(ip ? [ip] : [])],
      }),
  };
}

/**
 * Creates the environment of a Pod made of plain processes. Its files live under `home`, and web
 * servers listen on Unix sockets so that several Pods can use the same port.
 */
export function createHostEnvironment(
  hostname: string,
  layout: Omit<PodLayout, 'system'>,
  { program, nodeLauncher }: ProgramPaths,
): PodEnvironment {
  const { home } = layout;
  return {
    shimCommand: buildNodeCommand(findRunnableNode(), program, 'keep', {
      ...layout,
      system: null,
    }),
    shimFiles: [],
    nodeLauncher,
    clientFolder: wrapperFolder,
    hasProgram: (name) => hasProgram(name, hostSearchPath()),
    createWrappers: (image) =>
      createWrapperScripts(
        image,
        hostSearchPath(),
        buildNodeCommand(nodeLauncher, program, 'lease-port', {}),
      ),
    getEnv: (container, containerEnv) => {
      const folder = join(home, 'rooms', container);
      const { PATH = hostSearchPath().join(':'), ...otherEnv } = toEnvRecord(containerEnv);
      return {
        HOSTNAME: hostname,
        HOME: folder,
        TMPDIR: join(folder, 'tmp'),
        ...otherEnv,
        PATH: [join(folder, wrapperFolder), PATH, join(folder, imageFolder)].join(':'),
        POD_FILES: folder,
      };
    },
    getBuiltInCommand: (mode, options, { container }) =>
      buildNodeCommand(findRunnableNode(), program, mode, {
        ...options,
        // Relative to the container's directory, because the full path may be too long for a Unix
        // socket.
        sockets: '../..',
        root: join(home, 'rooms', container),
      }),
  };
}

function toEnvRecord(env: readonly EnvVar[]): Record<string, string> {
  return Object.fromEntries(env.map(({ name, value = '' }) => [name, value]));
}
