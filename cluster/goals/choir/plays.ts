import { editContainer } from '../engine/testing/edit-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = editContainer({
  resources: { requests: { cpu: '250m' }, limits: { cpu: '250m' } },
});

/** Raises the quota just long enough to admit all the Pods. */
export const nearMiss: GoalAttempt = async (cluster, harness) => {
  const setQuota = (cpu: string) =>
    cluster.patch('resourcequotas', 'town', { spec: { hard: { 'requests.cpu': cpu } } });
  await setQuota('4');
  await cluster.waitFor(async () => (await cluster.list('pods')).length === 4);
  await harness.advanceSeconds(5);
  await setQuota('2500m');
};
