import { listAppPods } from '../engine/network/app-pods.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

export const solution: GoalAttempt = async (cluster) => {
  const podSelector = { matchLabels: { 'railway.example/role': 'control-plane' } };
  const egress = [{ to: [{ podSelector }], ports: [{ port: 8080 }] }];
  await cluster.patch('networkpolicies', 'track-1', { spec: { egress } });
  await cluster.patch('networkpolicies', 'track-2', { spec: { podSelector } });
};

/** Manually restores the Pods' old label, which only works until they're replaced. */
export const nearMiss: GoalAttempt = async (cluster) => {
  const labels = { 'railway.example/role': 'master' };
  for (const { metadata } of await listAppPods(cluster, 'signals'))
    await cluster.patch('pods', metadata.name, { metadata: { labels } });
};
