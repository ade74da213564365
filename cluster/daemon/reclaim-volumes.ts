import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { PersistentVolume, Stored } from 'course/kit';
import { removeTree } from '../../platform/index.ts';
import type { AdminClient } from '../supervisor/admin-client.ts';

/**
 * Removes the data of deleted PersistentVolumes whose reclaim policy is Delete. In a real cluster,
 * the provisioner does this.
 */
export async function reclaimVolumes(
  client: Pick<AdminClient, 'watch'>,
  disk: string,
): Promise<void> {
  const volumes = client.watch<Stored<PersistentVolume>>('/api/v1/persistentvolumes');
  for await (const { type, object } of volumes) {
    if (type !== 'DELETED' || object.spec?.persistentVolumeReclaimPolicy !== 'Delete') continue;
    const { name } = object.metadata;
    const isProvisioned = object.spec.hostPath?.path === `/var/lib/volumes/${name}`;
    const path = join(isProvisioned ? 'host/var/lib/volumes' : 'volumes', name);
    try {
      if (existsWithoutSymlinks(disk, path)) removeTree(join(disk, path));
    } catch (error) {
      // A Pod that was deleted by force may still be writing.
      console.error(`Couldn't delete the files of the volume ${name}: ${error}`);
    }
  }
}

/** A Pod with a `hostPath` volume can replace any directory under `host/` with a symlink. */
function existsWithoutSymlinks(disk: string, path: string): boolean {
  const fullPath = join(disk, path);
  return existsSync(fullPath) && realpathSync(fullPath) === join(realpathSync(disk), path);
}
