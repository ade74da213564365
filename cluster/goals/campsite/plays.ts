import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const setTopologyKey =
  (topologyKey: string): GoalAttempt =>
  async (cluster) => {
    const terms = [{ topologyKey, labelSelector: { matchLabels: { noise: 'loud' } } }];
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms } };
    await cluster.patch('deployments', 'tent', { spec: { template: { spec: { affinity } } } });
  };

export const solution = setTopologyKey('kubernetes.io/hostname');

/** No node has this label, so the rule protects nothing. */
export const nearMiss = setTopologyKey('topology.kubernetes.io/node');

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /^filterPodAffinity\(Pod band-\S+, node-\d\) → Unschedulable: .*existing pods anti-affinity/,
  /^filterPodAffinity\(Pod band-\S+, node-\d\) → Success$/,
];
