import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { waitForPods } from '../engine/wait-for-pods.ts';

const createHours =
  (data: Record<string, string>): GoalAttempt =>
  (cluster) =>
    cluster.create('configmaps', { metadata: { name: 'hours' }, data });

export const solution = createHours({ open: '10:00' });

/** The Pod starts with the wrong value, and keeps it after the ConfigMap is fixed. */
export const nearMiss: GoalAttempt = async (cluster, harness) => {
  await createHours({ open: '11:00' })(cluster, harness);
  await waitForPods(cluster, 'museum', 1);
  await cluster.patch('configmaps', 'hours', { data: { open: '10:00' } });
};
