import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

function resizeTo(memory: string): GoalAttempt {
  const amounts = { cpu: '100m', memory };
  const containers = [{ name: 'show', resources: { requests: amounts, limits: amounts } }];
  return async (cluster) => {
    const url = `/api/v1/namespaces/${cluster.namespace}/pods/projector/resize`;
    await cluster.request({ method: 'PATCH', url, body: { spec: { containers } } });
  };
}

export const solution: GoalAttempt = resizeTo('256Mi');

/** The apiserver accepts the wrong unit, but no node is that large. */
export const nearMiss: GoalAttempt = resizeTo('256Gi');
