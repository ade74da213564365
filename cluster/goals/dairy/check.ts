import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules } from '../engine/goal.ts';
import { findMountedVolumes } from '../engine/mounted-volumes.ts';

/**
 * The learner must get the pending `dairy` Pod ready, with the volume `dairy-cold-room` mounted at
 * `/data`.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const problem = await checkReplicas(cluster, 'dairy', 1);
  if (problem) return problem;
  const volumes = await findMountedVolumes(cluster, 'dairy', '/data');
  if (volumes.some(({ spec }) => spec?.hostPath?.path === '/goals/dairy')) return undefined;
  return t("`/data` isn't mounted from the volume `dairy-cold-room`.");
};
