import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules } from '../engine/goal.ts';
import { findMountedVolumes } from '../engine/mounted-volumes.ts';

/** A class that a player has created is theirs and stays. So the claim names one that is still missing. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  let storageClassName = 'gp2';
  for (let number = 3; await cluster.get('storageclasses', storageClassName); number++)
    storageClassName = `gp${number}`;
  const resources = { requests: { storage: '1Gi' } };
  await cluster.create('persistentvolumeclaims', {
    metadata: { name: 'grain' },
    spec: { storageClassName, accessModes: ['ReadWriteOnce'], resources },
  });
};

export const check: GoalRules['check'] = async (cluster) => {
  const problem = await checkReplicas(cluster, 'granary', 1);
  if (problem) return problem;
  const volumes = await findMountedVolumes(cluster, 'granary', '/data');
  return volumes.length > 0
    ? undefined
    : "`/data` isn't on a PersistentVolume that outlives the Pod.";
};
