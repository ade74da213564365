import type { Stored } from 'course/kit';
import type { GoalCluster } from '../engine/goal-cluster.ts';

/** Where the apiserver has the Trees of a namespace. */
export function treesUrl(namespace: string): string {
  return `/apis/orchard.example/v1/namespaces/${namespace}/trees`;
}

/** Undefined while the cluster does not know Trees. */
export async function listTrees(
  cluster: GoalCluster,
  namespace: string,
): Promise<Stored[] | undefined> {
  const list = await cluster.request<{ items: Stored[] }>({
    method: 'GET',
    url: treesUrl(namespace),
  });
  return list?.items;
}
