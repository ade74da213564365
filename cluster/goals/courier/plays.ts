import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = (cluster) => {
  const spec = {
    type: 'ExternalName',
    externalName: 'parcels.courier-office.svc.cluster.local',
  } as const;
  return cluster.create('services', { metadata: { name: 'parcels' }, spec });
};

/** The name now resolves, but a Service only selects Pods in its own namespace. */
export const nearMiss: GoalAttempt = (cluster) => {
  const spec = { selector: { app: 'parcels' }, ports: [{ port: 8080 }] };
  return cluster.create('services', { metadata: { name: 'parcels' }, spec });
};
