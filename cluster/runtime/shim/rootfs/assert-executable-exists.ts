import { join } from 'node:path';
import { canRun } from '../../images/has-program.ts';
import type { Command, Rootfs } from '../messages.ts';
import { getMountedFilesPath, getRootfsPath, type PodLayout } from './pod-layout.ts';
import { resolveVolumeMounts } from './volume.ts';

/**
 * Throws a container runtime's error if the command's executable doesn't exist in the container.
 */
export function assertExecutableExists(
  layout: PodLayout,
  rootfs: Rootfs,
  { command, env, folder }: Command,
): void {
  const [name = ''] = command;
  const folders = name.includes('/') ? [''] : (env.PATH ?? '').split(':');
  const paths = folders.map((each) =>
    each || name.startsWith('/') ? join(each, name) : join(folder, name),
  );
  // Host programs have the same path for the shim as for its containers.
  if (paths.some((path) => canRun(toShimPath(layout, rootfs, path)) || canRun(path))) return;
  const reason = name.includes('/')
    ? 'no such file or directory'
    : 'executable file not found in $PATH';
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
