import { chmodSync, existsSync, mkdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { Rootfs } from '../messages.ts';
import { checkHostPathType } from './check-host-path-type.ts';
import { getVolumePath, type PodLayout } from './pod-layout.ts';

/** A volume mounted in a container. */
export interface Mount {
  /** The path in the container. */
  readonly path: string;
  /** The directory that backs it. */
  readonly folder: string;
}

/**
 * Resolves a container's volume mounts, outermost first, and creates missing directories. Throws if
 * a subPath escapes its volume through a symlink, which another container may have created.
 * Upstream: kubernetes pkg/volume/util/subpath/subpath_linux.go.
 */
export function resolveVolumeMounts(
  layout: PodLayout,
  { container, shared, hostPathChecks = [] }: Rootfs,
): Mount[] {
  for (const requirement of hostPathChecks) {
    if (layout.disk) checkHostPathType(layout.disk, requirement);
  }
  return Object.keys(shared)
    .sort()
    .map((path) => {
      if (path === '/') throw new Error("invalid volume specification: destination can't be '/'");
      const [volume = '', ...subPath] = shared[path]!.split('/');
      const base = volume ? getVolumePath(layout, volume) : (layout.disk ?? '/no-disk');
      const folder = resolveSubPath(base, subPath, volume && layout.system ? 0o777 : 0o755);
      if (folder) return { path, folder };
      throw new Error(
        `failed to prepare subPath for volumeMount "${volume}" of container "${container}"`,
      );
    });
}

/**
 * Resolves a path under `base`, creating missing directories with this mode. Returns undefined if
 * it leads outside.
 */
function resolveSubPath(
  base: string,
  segments: readonly string[],
  mode: number,
): string | undefined {
  if (!existsSync(base)) createFolder(base, mode);
  const root = realpathSync(base);
  let current = root;
  for (const name of segments) {
    const next = join(current, name);
    try {
      if (!existsSync(next)) createFolder(next, mode);
      current = realpathSync(next);
    } catch {
      return undefined;
    }
    if (current !== root && !current.startsWith(`${root}/`)) return undefined;
  }
  return current;
}

function createFolder(path: string, mode: number): void {
  mkdirSync(path, { recursive: true });
  // Set the mode regardless of the umask.
  chmodSync(path, mode);
}

/** Lists a container's mount points: its volumes and its directories of mounted files. */
export function listMounts({ shared, folders = [] }: Rootfs): string[] {
  return [...Object.keys(shared), ...folders];
}
