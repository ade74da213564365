import { join, resolve } from 'node:path';
import type { Command, Rootfs } from '../messages.ts';
import { getMountedFilesPath, type PodLayout } from './pod-layout.ts';
import { resolveVolumeMounts } from './volume.ts';

/** Looks for a program as `execvp` does. `exists` receives paths in the container. */
export function hasExecutable(
  name: string,
  { env, folder }: Command,
  exists: (path: string) => boolean,
): boolean {
  const folders = name.includes('/') ? [''] : (env.PATH ?? '').split(':');
  return folders.some((each) => exists(resolve(folder, each, name)));
}

/** Creates the error that a container runtime reports for a program that doesn't exist. */
export function missingExecutableError(name: string): Error {
  const hasFolder = name.includes('/');
  const reason = hasFolder ? 'no such file or directory' : 'executable file not found in $PATH';
  return new Error(`exec: "${name}": ${reason}`);
}

/** If a path in a container is in a volume, returns the path that the shim sees. */
export function findInVolumes(layout: PodLayout, rootfs: Rootfs, path: string): string | undefined {
  const mount = resolveVolumeMounts(layout, rootfs).findLast((each) =>
    path.startsWith(`${each.path}/`),
  );
  if (mount) return join(mount.folder, path.slice(mount.path.length));
  const isMounted = rootfs.folders?.some((each) => path.startsWith(`${each}/`));
  return isMounted ? join(getMountedFilesPath(layout, rootfs.container), path) : undefined;
}
