import { basename, dirname, join, resolve } from 'node:path';
import { canRun } from '../../images/has-program.ts';
import type { Command, Rootfs } from '../messages.ts';
import { getMountedFilesPath, getRootfsPath, type PodLayout } from './pod-layout.ts';
import { resolveVolumeMounts } from './volume.ts';

const standardFolder = /^(\/usr(\/local)?)?\/s?bin$/;

/**
 * Returns the name to run a command's program by. An image can't add programs to the host's
 * directories, so a missing `/bin/ash` or `/usr/sbin/nginx` is looked up in PATH. Throws a container
 * runtime's error if the program doesn't exist in the container.
 */
export function resolveExecutable(
  layout: PodLayout,
  rootfs: Rootfs,
  { command: [name = ''], env, folder }: Command,
): string {
  // Host programs have the same path for the shim as for its containers.
  const exists = (path: string) => canRun(toShimPath(layout, rootfs, path)) || canRun(path);
  const hasFolder = name.includes('/');
  if (hasFolder && exists(resolve(folder, name))) return name;
  const usesPath = !hasFolder || standardFolder.test(dirname(name));
  const folders = usesPath ? (env.PATH ?? '').split(':') : [];
  if (folders.some((each) => exists(resolve(folder, each, basename(name))))) return basename(name);
  const reason = hasFolder ? 'no such file or directory' : 'executable file not found in $PATH';
  throw new Error(`exec: "${name}": ${reason}`);
}

/** Translates a path in a container to the path that the shim sees. */
function toShimPath(layout: PodLayout, rootfs: Rootfs, path: string): string {
  const mount = resolveVolumeMounts(layout, rootfs).findLast((each) =>
    path.startsWith(`${each.path}/`),
  );
  if (mount) return join(mount.folder, path.slice(mount.path.length));
  const isMounted = rootfs.folders?.some((each) => path.startsWith(`${each}/`));
  return join(
    isMounted
      ? getMountedFilesPath(layout, rootfs.container)
      : getRootfsPath(layout, rootfs.container),
    path,
  );
}
