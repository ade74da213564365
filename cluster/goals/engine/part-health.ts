import type { GoalCluster } from './goal-cluster.ts';

/** As `kubectl get componentstatuses` shows it. */
export async function isHealthy(
  cluster: GoalCluster,
  part: 'scheduler' | 'controller-manager',
): Promise<boolean> {
  const url = `/api/v1/componentstatuses/${part}`;
  const health = await cluster.request<{ conditions: { status: string }[] }>({
    method: 'GET',
    url,
  });
  return health?.conditions[0]?.status === 'True';
}
