import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const request =
  (memory: string): GoalAttempt =>
  (cluster) =>
    cluster.patch('deployments', 'observatory', {
      spec: {
        template: {
          spec: {
            containers: [
              { name: 'telescope', image: 'web:1', resources: { requests: { memory } } },
            ],
          },
        },
      },
    });

export const solution = request('64Mi');

/** The Pod finds a node, but the node keeps no memory for it. */
export const nearMiss = request('0');
