// Looks inside the images that the learner has loaded.
import { readFileSync } from 'node:fs';
import type { Pod } from 'course/kit';
import { ImageStore, type LoadedImage } from '../../runtime/image-store/image-store.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { password } from './project.ts';

/** Lists the loaded images that a Pod's containers started from, whatever their tags mean now. */
export function listImages({ status }: Pod, cluster: GoalCluster): LoadedImage[] {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return openStore(cluster)
    .list()
    .filter(({ digest }) => statuses.some(({ imageID }) => imageID?.endsWith(`@${digest}`)));
}

/** Searches an image's configuration and every file of every layer, including hidden ones. */
export function containsPassword(image: LoadedImage, cluster: GoalCluster): Promise<boolean> {
  const store = openStore(cluster);
  return cacheTrial(
    cluster,
    ['password', image.digest],
    async () =>
      JSON.stringify(image.config).includes(password) ||
      image.layers.some(({ digest }) => layerContainsPassword(store, digest)),
  );
}

function layerContainsPassword(store: ImageStore, digest: string): boolean {
  return store.readLayer(digest).some((entry) => {
    if (entry.type !== 'file') return false;
    const contents = readFileSync(store.locateFile(digest, entry));
    // Changing the password doesn't help if the new one is in the image instead.
    const hasNewPassword = entry.path.endsWith('/.env') && /^PASSWORD=\S/m.test(String(contents));
    return hasNewPassword || contents.includes(password);
  });
}

function openStore({ connection }: GoalCluster): ImageStore {
  return new ImageStore(connection.workspace!);
}
