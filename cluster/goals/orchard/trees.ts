import type { Stored } from 'course/kit';
import type { GoalCluster } from '../engine/goal-cluster.ts';

/** Returns the URL of a namespace's Trees, which are this goal's custom resource. */
export function treesUrl(namespace: string): string {
  return `/apis/orchard.example/v1/namespaces/${namespace}/trees`;
}

/** Returns undefined if the apiserver isn't serving the Tree resource. */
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
