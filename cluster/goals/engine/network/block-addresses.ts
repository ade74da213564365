import type { GoalCluster } from '../goal-cluster.ts';
import { externalAddress } from './policy-queries.ts';

/**
 * Returns representative external addresses: a generic one, plus the first address of each
 * `ipBlock` in the goal's namespace.
 */
export async function listBlockAddresses(cluster: GoalCluster): Promise<string[]> {
  const peers = (await cluster.list('networkpolicies')).flatMap(({ spec }) => [
    ...(spec?.ingress ?? []).flatMap(({ from = [] }) => from),
    ...(spec?.egress ?? []).flatMap(({ to = [] }) => to),
  ]);
  return [externalAddress, ...peers.flatMap(({ ipBlock }) => ipBlock?.cidr.split('/', 1) ?? [])];
}
