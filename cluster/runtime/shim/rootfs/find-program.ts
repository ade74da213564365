import { join } from 'node:path';
import { canRun } from '../../images/has-program.ts';
import type { Command, Rootfs } from '../messages.ts';
import { ownFolder, type Place, roomFolder } from './place.ts';
import { openVolumes } from './volume.ts';

/** Throws, in the words of a container runtime, when a container has no such program. */
export function findProgram(place: Place, room: Rootfs, { command, env, folder }: Command): void {
  const [name = ''] = command;
  const folders = name.includes('/') ? [''] : (env.PATH ?? '').split(':');
  const paths = folders.map((each) =>
    each || name.startsWith('/') ? join(each, name) : join(folder, name),
  );
  // This computer's programs lie at the same place for the keeper as for its containers.
  if (paths.some((path) => canRun(outsidePath(place, room, path)) || canRun(path))) return;
  const reason = name.includes('/')
    ? 'no such file or directory'
    : 'executable file not found in $PATH';
  throw new Error(`exec: "${name}": ${reason}`);
}

/** Where a file of a container lies for its Pod's keeper. */
function outsidePath(place: Place, room: Rootfs, path: string): string {
  const mount = openVolumes(place, room).findLast((each) => path.startsWith(`${each.path}/`));
  if (mount) return join(mount.folder, path.slice(mount.path.length));
  const given = room.folders?.some((each) => path.startsWith(`${each}/`));
  return join(given ? ownFolder(place, room.container) : roomFolder(place, room.container), path);
}
