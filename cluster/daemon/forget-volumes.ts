import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { PersistentVolume, Stored } from 'course/kit';
import type { AdminClient } from '../supervisor/admin-client.ts';

/** Deletes what was in persistent volumes that are deleted, if they say so. In a real cluster, their provisioner does it. */
export async function forgetVolumes(
  client: AdminClient,
  isClosed: () => boolean,
  disk: string,
): Promise<void> {
  const volumes = client.watch<Stored<PersistentVolume>>('/api/v1/persistentvolumes', isClosed);
  for await (const { type, object } of volumes) {
    if (type !== 'DELETED' || object.spec?.persistentVolumeReclaimPolicy !== 'Delete') continue;
    rmSync(join(disk, 'volumes', object.metadata.name), { recursive: true, force: true });
  }
}
