import type { HorizontalPodAutoscaler, MetricSpec, Pod } from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import { cpuMsPerOrder, ordersPerSecond } from '../../runtime/shim/api-clients/cashier.ts';
import { customersPerSecond } from '../../runtime/shim/api-clients/crowd.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { requireStep } from '../engine/outage/polling.ts';
import { readPodSpec } from '../engine/pod-template.ts';
import { getPodRequest, toMilliValue } from '../engine/quantities.ts';
import { checkPrograms, checkServed } from './customers.ts';
import { floodStage } from './flood-stage.ts';

const minCashiers = 2;
const maxCashiers = 6;
const tolerance = 1.1;
/** In millicores: what a cashier uses at its capacity, and what the whole crowd needs. */
const fullUsage = ordersPerSecond * cpuMsPerOrder;
const crowdUsage = customersPerSecond * cpuMsPerOrder;

export const laterStages: readonly StageRules[] = [floodStage];

export const prepare: StageRules['prepare'] = (cluster, report) => {
  report(t('Waiting for the cashiers and their customers …'));
  return requireStep(cluster, () => checkPrograms(cluster));
};

/** The learner must give the autoscaler a target that a cashier can exceed. */
export const check: StageRules['check'] = async (cluster) => {
  const autoscaler = await cluster.get('horizontalpodautoscalers', 'cashiers');
  const { scaleTargetRef, minReplicas = 1, maxReplicas = 1 } = autoscaler?.spec ?? {};
  if (!autoscaler || scaleTargetRef?.kind !== 'Deployment' || scaleTargetRef.name !== 'cashiers')
    return t('No HorizontalPodAutoscaler `cashiers` scales the Deployment `cashiers`.');
  if (minReplicas !== minCashiers || maxReplicas !== maxCashiers)
    return t('The autoscaler must keep its range of {minCashiers} to {maxCashiers} Pods.', {
      minCashiers,
      maxCashiers,
    });
  // Whatever can be computed comes first, so that nobody waits for a fix that can't work.
  return (
    (await checkPrograms(cluster)) ??
    checkRequests(autoscaler) ??
    (await checkTarget(cluster, autoscaler)) ??
    checkMeasuring(autoscaler) ??
    checkServed(cluster)
  );
};

function checkRequests({ status }: HorizontalPodAutoscaler): string | undefined {
  return status?.conditions?.some(({ message }) => message?.includes('missing request for cpu'))
    ? t("The autoscaler can't compute a percentage, because a container has no CPU request.")
    : undefined;
}

function checkMeasuring({ status }: HorizontalPodAutoscaler): string | undefined {
  const condition = status?.conditions?.find(({ type }) => type === 'ScalingActive');
  if (condition?.status === 'True') return undefined;
  return t(
    'That target should work once the autoscaler has measured the Pods. If that takes over a minute, `kubectl -n food-court describe hpa` says why.',
  );
}

/**
 * Rejects cashiers that were added by hand, or that would never leave. Showing either with a
 * smaller crowd would take minutes, so it computes what the autoscaler would do.
 */
async function checkTarget(
  cluster: GoalCluster,
  { spec }: HorizontalPodAutoscaler,
): Promise<string | undefined> {
  const pod: Pod = { spec: (await readPodSpec(cluster, 'cashiers'))! };
  const metrics = spec?.metrics ?? [];
  if (metrics.some((each) => (each.resource ?? each.containerResource)?.name !== 'cpu'))
    return t('The autoscaler must only use CPU, because no other metric follows the crowd.');
  const target = Math.min(...metrics.map((metric) => getTargetUsage(metric, pod)));
  if (fullUsage <= target * tolerance)
    return t("The autoscaler wouldn't add cashiers by itself, however long you wait.");
  if (Math.ceil(crowdUsage / 2 / target) >= maxCashiers)
    return t('The autoscaler would keep all {maxCashiers} cashiers even for half the crowd.', {
      maxCashiers,
    });
  return undefined;
}

/** Returns a CPU metric's target in millicores per Pod, or Infinity if it can't be computed. */
function getTargetUsage({ resource, containerResource }: MetricSpec, pod: Pod): number {
  const { averageValue, averageUtilization = 0 } = (resource ?? containerResource)!.target;
  if (averageValue) return toMilliValue(averageValue);
  return (getPodRequest(pod, 'cpu') * averageUtilization) / 100 || Number.POSITIVE_INFINITY;
}

/** The learner's functions are called from within their file, so only `sync` is recorded. */
export const decisions: Decisions<Call<[key: string]>> = {
  exercise: 'addons/horizontal-pod-autoscaler',
  listens: ['HorizontalPodAutoscalerController.sync'],
  async summarize(calls, cluster) {
    const isScaling = ({ resource }: Call['wrote'][number]) => resource === 'deployments';
    const call = calls.findLast(({ wrote }) => wrote.some(isScaling));
    if (!call) return [];
    const count = (await cluster.get('deployments', 'cashiers'))?.spec?.replicas ?? 0;
    return [
      {
        asked: `sync(${JSON.stringify(call.args[0])})`,
        answered: t('scales cashiers, which now has replicas: {count}', { count }),
        meaning: t(
          "Your functions choose the count from the cashiers' CPU usage, your target and the autoscaler's range.",
        ),
      },
    ];
  },
};
