import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules } from '../engine/goal.ts';
import { findMountedVolumes } from '../engine/mounted-volumes.ts';

/**
 * StorageClasses that the learner created in earlier attempts aren't cleaned up, so pick a class
 * name that doesn't exist yet.
 */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  let storageClassName = 'gp2';
  for (let suffix = 3; await cluster.get('storageclasses', storageClassName); suffix++)
    storageClassName = `gp${suffix}`;
  const resources = { requests: { storage: '1Gi' } };
  await cluster.create('persistentvolumeclaims', {
    metadata: { name: 'grain' },
    spec: { storageClassName, accessModes: ['ReadWriteOnce'], resources },
  });
};

/** The learner must get the pending `granary` Pod ready, with `/data` on a PersistentVolume. */
export const check: GoalRules['check'] = async (cluster) => {
  const problem = await checkReplicas(cluster, 'granary', 1);
  if (problem) return problem;
  const volumes = await findMountedVolumes(cluster, 'granary', '/data');
  return volumes.length > 0
    ? undefined
    : t("`/data` isn't on a PersistentVolume that outlives the Pod.");
};
