import type { GoalRules } from '../engine/goal.ts';
import { tellMissingPods } from '../engine/missing-pods.ts';
import { findMountedVolumes } from '../engine/mounted-volumes.ts';

export const check: GoalRules['check'] = async (cluster) => {
  const missing = await tellMissingPods(cluster, 'dairy', 1);
  if (missing) return missing;
  const volumes = await findMountedVolumes(cluster, 'dairy', '/data');
  if (volumes.some(({ spec }) => spec?.hostPath?.path === '/goals/dairy')) return undefined;
  return "`/data` isn't mounted from the volume `dairy-cold-room`.";
};
