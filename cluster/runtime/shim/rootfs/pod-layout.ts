import { join } from 'node:path';
import type { Rootfs } from '../messages.ts';
import { listDeletedFolders } from './deleted-folders.ts';

type TerminationMessageLocation = Pick<Rootfs, 'container' | 'terminationMessagePath'>;

/** Where a Pod's files are stored, and whether its containers are isolated. */
export interface PodLayout {
  /** The Pod's directory, which holds each container's rootfs and the Pod's volumes. */
  readonly home: string;
  /** The machine's disk, if the Pod has access to it. */
  readonly disk?: string;
  /**
   * The host directories that each container sees, read-only. Null without isolation, where every
   * process sees everything.
   */
  readonly system: HostMounts | null;
}

/** Host directories, and the symlinks among them: on most systems, `/bin` points to `usr/bin`. */
export interface SystemFolders {
  readonly bound: readonly string[];
  readonly links: Readonly<Record<string, string>>;
}

/** Returns the bubblewrap arguments that make the host's programs available. */
export function bindSystemFolders({ bound, links }: SystemFolders): string[] {
  const deleted = listDeletedFolders(bound);
  return [
    ...bound.filter((path) => !deleted.includes(path)).flatMap((path) => ['--ro-bind', path, path]),
    ...Object.entries(links).flatMap(([path, to]) => ['--symlink', to, path]),
  ];
}

/** Everything that a container sees of the host. */
export interface HostMounts extends SystemFolders {
  /** The directory with our built-in programs. */
  readonly supplied: string;
}

/**
 * Where the shim sees the roots of loaded images, and the directory on disk for their containers'
 * writable layers.
 */
export const imagePaths = {
  roots: '/images/roots',
  scratch: '/images/scratch',
};

/** Returns the directory that a container with a supplied image sees as `/`. */
export function getRootfsPath({ home }: PodLayout, container: string): string {
  return join(home, 'rooms', container);
}

/** Returns the directory for the files that are mounted into only this container. */
export function getMountedFilesPath({ home }: PodLayout, container: string): string {
  return join(home, 'own', container);
}

/** Returns the directory of a volume that lasts as long as the Pod. */
export function getVolumePath({ home }: Pick<PodLayout, 'home'>, volume: string): string {
  return join(home, 'volumes', volume);
}

/** Returns the file that holds a container's termination message. */
export function getTerminationMessagePath(
  layout: PodLayout,
  { container, terminationMessagePath }: TerminationMessageLocation,
): string {
  // Without isolation, the container's path is relative to its rootfs directory.
  return layout.system
    ? join(layout.home, 'last-words', container)
    : join(getRootfsPath(layout, container), join('/', terminationMessagePath));
}

/** Returns the Pod's /etc/hosts, which all of its containers share. */
export function getHostsPath({ home }: PodLayout): string {
  return join(home, 'hosts');
}

/** Returns the Pod's /etc/resolv.conf, which all of its containers share. */
export function getResolvConfPath({ home }: PodLayout): string {
  return join(home, 'resolv.conf');
}
