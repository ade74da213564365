import type { HorizontalPodAutoscaler } from 'course/kit';
import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods } from '../engine/workload-pods.ts';

/** The learner must get the autoscaler to report the CPU load of `kiosk` instead of `<unknown>`. */
export const check: GoalRules['check'] = async (cluster) => {
  const autoscalers = await cluster.list('horizontalpodautoscalers');
  const autoscaler = autoscalers.find(({ spec }) => spec?.scaleTargetRef.name === 'kiosk');
  if (!autoscaler) return t('The Deployment `kiosk` has no autoscaler.');
  const { minReplicas = 1, maxReplicas, behavior } = autoscaler.spec ?? {};
  if (maxReplicas !== 3 || minReplicas === 3 || behavior?.scaleUp?.selectPolicy === 'Disabled')
    return t('The autoscaler must add Pods when the load is high, up to 3.');
  const deployment = await cluster.get('deployments', 'kiosk');
  const replicas = Math.max(1, deployment?.spec?.replicas ?? 1);
  const problem = await checkDeploymentPods(cluster, 'kiosk', replicas, servesPage);
  if (problem || isScalingOnCpu(autoscaler)) return problem;
  return t("The autoscaler doesn't know the kiosk's CPU load. It checks every 15 seconds.");
};

function isScalingOnCpu({ status }: HorizontalPodAutoscaler): boolean {
  const { conditions = [], currentMetrics = [] } = status ?? {};
  return (
    conditions.some((each) => each.type === 'ScalingActive' && each.status === 'True') &&
    currentMetrics.some((each) => (each.resource ?? each.containerResource)?.name === 'cpu')
  );
}
