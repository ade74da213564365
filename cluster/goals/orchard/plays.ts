import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { treesUrl } from './trees.ts';

export const solution: GoalAttempt = async (cluster) => {
  const body = { metadata: { finalizers: null } };
  for (const name of ['pear', 'plum'])
    await cluster.request({ method: 'PATCH', url: `${treesUrl('orchard-north')}/${name}`, body });
};

/** Force-deletes the namespace, which leaves its objects in etcd. */
export const nearMiss: GoalAttempt = async (cluster) => {
  const body = { ...(await cluster.get('namespaces', 'orchard-north')), spec: { finalizers: [] } };
  await cluster.request({ method: 'PUT', url: '/api/v1/namespaces/orchard-north/finalize', body });
};
