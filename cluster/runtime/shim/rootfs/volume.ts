import { chmodSync, existsSync, mkdirSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { Rootfs } from '../messages.ts';
import { checkDisk } from './check-disk.ts';
import type { Place } from './place.ts';

/** A volume as a container sees it. */
export interface Mount {
  /** Where the container sees it. */
  readonly path: string;
  /** What it sees there. */
  readonly folder: string;
}

/**
 * Where a container's volumes are, outer ones first. Folders that are missing are made. Throws if a part of a volume is a link that
 * leads out of it: another container can have put it there. Upstream: kubernetes pkg/volume/util/subpath/subpath_linux.go.
 */
export function openVolumes(place: Place, { container, shared, demands = [] }: Rootfs): Mount[] {
  for (const demand of demands) if (place.disk) checkDisk(place.disk, demand);
  return Object.keys(shared)
    .sort()
    .map((path) => {
      if (path === '/') throw new Error("invalid volume specification: destination can't be '/'");
      const [volume = '', ...part] = shared[path]!.split('/');
      const base = volume ? join(place.home, 'volumes', volume) : (place.disk ?? '/no-disk');
      const folder = findInside(base, part, volume && place.system ? 0o777 : 0o755);
      if (folder) return { path, folder };
      throw new Error(
        `failed to prepare subPath for volumeMount "${volume}" of container "${container}"`,
      );
    });
}

/** Undefined: it is elsewhere. New folders get this mode. */
function findInside(base: string, names: readonly string[], mode: number): string | undefined {
  if (!existsSync(base)) makeFolder(base, mode);
  const root = realpathSync(base);
  let at = root;
  for (const name of names) {
    const next = join(at, name);
    try {
      if (!existsSync(next)) makeFolder(next, mode);
      at = realpathSync(next);
    } catch {
      return undefined;
    }
    if (at !== root && !at.startsWith(`${root}/`)) return undefined;
  }
  return at;
}

function makeFolder(path: string, mode: number): void {
  mkdirSync(path, { recursive: true });
  // Whatever the umask says.
  chmodSync(path, mode);
}

/** Where something is mounted: a volume, or a folder with given files. */
export function listMounts({ shared, folders = [] }: Rootfs): string[] {
  return [...Object.keys(shared), ...folders];
}
