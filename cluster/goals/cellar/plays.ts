import type { Play } from '../engine/testing/play.ts';
import { replaceClaim } from '../engine/testing/replace-claim.ts';

export const solution: Play = async (cluster, village) => {
  await cluster.patch('persistentvolumes', 'cellar-shelf', { spec: { claimRef: { uid: null } } });
  await nearMiss(cluster, village);
};

/** The new claim names the volume, but the volume is still bound to the old claim. */
export const nearMiss: Play = async (cluster) => {
  await cluster.patch('deployments', 'cellar', { spec: { replicas: 0 } });
  const specChanges = { storageClassName: 'cellar-shelves', volumeName: 'cellar-shelf' };
  await replaceClaim(cluster, 'wine', specChanges);
  await cluster.patch('deployments', 'cellar', { spec: { replicas: 1 } });
};
