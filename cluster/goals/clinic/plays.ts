import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setReadinessProbe =
  (readinessProbe: object | null): GoalAttempt =>
  (cluster) =>
    cluster.patch('deployments', 'clinic', {
      spec: {
        template: {
          spec: {
            containers: [
              {
                name: 'doctor',
                image: 'web:1',
                ports: [{ containerPort: 8080 }],
                ...(readinessProbe && { readinessProbe }),
              },
            ],
          },
        },
      },
    });

export const solution = setReadinessProbe({ httpGet: { path: '/', port: 8080 }, periodSeconds: 1 });

/** The Pods become ready only because the probe is gone. */
export const nearMiss = setReadinessProbe(null);
