import type { Play } from '../engine/testing/play.ts';

const podSelector = { matchLabels: { uniform: 'pilot' } };

const allowPilotsOf =
  (namespaceSelector: object): Play =>
  (cluster) => {
    const ingress = [{ from: [{ namespaceSelector, podSelector }], ports: [{ port: 8080 }] }];
    return cluster.patch('networkpolicies', 'cockpit', { spec: { ingress } });
  };

export const solution = allowPilotsOf({
  matchLabels: { 'kubernetes.io/metadata.name': 'airport-crew' },
});

/** An empty selector matches every namespace, so the actor still gets in. */
export const nearMiss = allowPilotsOf({});
