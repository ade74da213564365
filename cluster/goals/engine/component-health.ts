import type { GoalCluster } from './goal-cluster.ts';

/** Returns whether `kubectl get componentstatuses` would show the component as healthy. */
export async function isComponentHealthy(
  cluster: GoalCluster,
  component: 'scheduler' | 'controller-manager',
): Promise<boolean> {
  const url = `/api/v1/componentstatuses/${component}`;
  const health = await cluster.request<{ conditions: { status: string }[] }>({
    method: 'GET',
    url,
  });
  return health?.conditions[0]?.status === 'True';
}
