import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) =>
  cluster.interfere({ do: 'start-component', component: 'node-2' });

/** Deleting the Pods doesn't help, because only a kubelet can stop or start them. */
export const nearMiss: GoalAttempt = async (cluster) => {
  for (const { metadata } of await cluster.list('pods'))
    await cluster.delete('pods', metadata.name);
};
