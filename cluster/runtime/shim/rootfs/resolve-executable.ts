import { existsSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { canRun } from '../../images/has-program.ts';
import type { Command, Rootfs } from '../messages.ts';
import { explainDeletedFolders } from './deleted-folders.ts';
import type { ImageRoot } from './image-root.ts';
import { getMountedFilesPath, type PodLayout } from './pod-layout.ts';
import { resolveVolumeMounts } from './volume.ts';

/** A command's program. */
export interface Executable {
  /** The name to run it by. */
  readonly name: string;
  /** Its path in the container. */
  readonly path: string;
}

/** Looks for a command's program as `execvp` does. Throws a container runtime's error. */
export function resolveExecutable(
  layout: PodLayout,
  root: ImageRoot,
  { command, env, folder }: Command,
): Executable {
  const [given = ''] = command;
  const candidates = root.listProgramNames(given).flatMap((name) => {
    const folders = name.includes('/') ? [''] : (env.PATH ?? '').split(':');
    return folders.map((each) => ({ name, path: resolve(folder, each, name) }));
  });
  const found = candidates.find(({ path }) => isProgram(root.locate(path)));
  if (found) return found;
  const hint =
    layout.system && root.hasHostPrograms ? explainDeletedFolders(layout.system.bound) : '';
  if (!given.includes('/'))
    throw new Error(`exec: "${given}": executable file not found in $PATH${hint}`);
  const exists = existsSync(root.locate(resolve(folder, given)));
  throw new Error(
    `exec: "${given}": ${exists ? 'permission denied' : `no such file or directory${hint}`}`,
  );
}

function isProgram(path: string): boolean {
  return canRun(path) && statSync(path).isFile();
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
