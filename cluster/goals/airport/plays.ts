import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const podSelector = { matchLabels: { uniform: 'pilot' } };

const allowPilotsFrom =
  (namespaceSelector: object): GoalAttempt =>
  (cluster) => {
    const ingress = [{ from: [{ namespaceSelector, podSelector }], ports: [{ port: 8080 }] }];
    return cluster.patch('networkpolicies', 'cockpit', { spec: { ingress } });
  };

export const solution = allowPilotsFrom({
  matchLabels: { 'kubernetes.io/metadata.name': 'airport-crew' },
});

/** An empty selector matches every namespace, so the `actor` Pod can still connect. */
export const nearMiss = allowPilotsFrom({});
