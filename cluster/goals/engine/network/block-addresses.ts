import type { GoalCluster } from '../goal-cluster.ts';
import { outside } from './ask-plugin.ts';

/** Addresses that stand for all outside of the cluster: any one, and the first of each `ipBlock` in the goal's namespace. */
export async function listBlockAddresses(cluster: GoalCluster): Promise<string[]> {
  const peers = (await cluster.list('networkpolicies')).flatMap(({ spec }) => [
    ...(spec?.ingress ?? []).flatMap(({ from = [] }) => from),
    ...(spec?.egress ?? []).flatMap(({ to = [] }) => to),
  ]);
  return [outside, ...peers.flatMap(({ ipBlock }) => ipBlock?.cidr.split('/', 1) ?? [])];
}
