import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = async (cluster) => {
  const { spec } = (await cluster.get('statefulsets', 'truck'))!;
  await cluster.delete('statefulsets', 'truck');
  await cluster.waitFor(async () => (await cluster.list('pods')).length === 0);
  await cluster.create('statefulsets', {
    metadata: { name: 'truck' },
    spec: { ...spec!, serviceName: 'radio' },
  });
};

/** The Pods now have DNS names, but not the ones that they use to call each other. */
export const nearMiss: GoalAttempt = (cluster) => {
  const spec = { clusterIP: 'None', selector: { app: 'truck' }, ports: [{ port: 8080 }] };
  return cluster.create('services', { metadata: { name: 'convoy' }, spec });
};
