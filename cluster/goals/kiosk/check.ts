import type { HorizontalPodAutoscaler } from 'course/kit';
import type { GoalRules } from '../engine/goal.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods } from '../engine/workload-pods.ts';

export const check: GoalRules['check'] = async (cluster) => {
  const scalers = await cluster.list('horizontalpodautoscalers');
  const scaler = scalers.find(({ spec }) => spec?.scaleTargetRef.name === 'kiosk');
  if (!scaler) return 'The Deployment `kiosk` has no autoscaler.';
  const { minReplicas = 1, maxReplicas, behavior } = scaler.spec ?? {};
  if (maxReplicas !== 3 || minReplicas === 3 || behavior?.scaleUp?.selectPolicy === 'Disabled')
    return 'The autoscaler must add Pods when the load is high, up to 3.';
  const deployment = await cluster.get('deployments', 'kiosk');
  const wanted = Math.max(1, deployment?.spec?.replicas ?? 1);
  const problem = await checkDeploymentPods(cluster, 'kiosk', wanted, servesPage);
  if (problem || followsCpu(scaler)) return problem;
  return "The autoscaler doesn't know the kiosk's CPU load. It checks every 15 seconds.";
};

function followsCpu({ status }: HorizontalPodAutoscaler): boolean {
  const { conditions = [], currentMetrics = [] } = status ?? {};
  return (
    conditions.some((each) => each.type === 'ScalingActive' && each.status === 'True') &&
    currentMetrics.some((each) => (each.resource ?? each.containerResource)?.name === 'cpu')
  );
}
