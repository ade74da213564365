import { join } from 'node:path';
import type { PersistentVolume, Stored } from 'course/kit';
import { removeTree } from '../../platform/index.ts';
import type { AdminClient } from '../supervisor/admin-client.ts';

/**
 * Removes the data of deleted PersistentVolumes whose reclaim policy is Delete. In a real cluster,
 * the provisioner does this.
 */
export async function reclaimVolumes(client: AdminClient, disk: string): Promise<void> {
  const volumes = client.watch<Stored<PersistentVolume>>('/api/v1/persistentvolumes');
  for await (const { type, object } of volumes) {
    if (type !== 'DELETED' || object.spec?.persistentVolumeReclaimPolicy !== 'Delete') continue;
    removeTree(join(disk, 'volumes', object.metadata.name));
  }
}
