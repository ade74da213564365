import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { PersistentVolume, Pod, Stored } from 'course/kit';
import { removeTree } from '../../platform/index.ts';
import type { EmptyDirs } from '../runtime/isolation/empty-dirs.ts';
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

/**
 * Removes the `emptyDir` volumes that a crash left without a Pod. The kubelet takes care of those
 * in `kubeletPods`, but the crash may have cost it its records, so the apiserver decides the rest.
 */
export async function reclaimEmptyDirs(
  client: Pick<AdminClient, 'get'>,
  emptyDirs: EmptyDirs,
  kubeletPods: readonly string[],
): Promise<void> {
  const unknown = emptyDirs.listPods().filter((uid) => !kubeletPods.includes(uid));
  if (unknown.length === 0) return;
  const pods = await client.get<{ items?: Stored<Pod>[] }>('/api/v1/pods').catch(() => undefined);
  if (!pods?.items) return;
  for (const uid of unknown) {
    if (!pods.items.some(({ metadata }) => metadata.uid === uid)) emptyDirs.removePod(uid);
  }
}

/** A Pod with a `hostPath` volume can replace any directory under `host/` with a symlink. */
function existsWithoutSymlinks(disk: string, path: string): boolean {
  const fullPath = join(disk, path);
  return existsSync(fullPath) && realpathSync(fullPath) === join(realpathSync(disk), path);
}
