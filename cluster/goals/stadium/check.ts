import type { HorizontalPodAutoscaler } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { toNanoValue } from '../engine/quantities.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { listOwnedPods } from '../engine/workload-pods.ts';

const expectedMin = 1;
const expectedMax = 3;
const windowSeconds = 60;

function createAutoscalerCheck(
  checkAutoscaler: (
    autoscaler: HorizontalPodAutoscaler,
    cluster: GoalCluster,
  ) => Promise<string | undefined>,
): GoalRules['check'] {
  return async (cluster) => {
    const autoscaler = await cluster.get('horizontalpodautoscalers', 'stadium');
    if (!autoscaler) return t('There is no HorizontalPodAutoscaler `stadium`.');
    const { kind, name } = autoscaler.spec?.scaleTargetRef ?? {};
    if (kind === 'Deployment' && name === 'stadium') return checkAutoscaler(autoscaler, cluster);
    return t('The autoscaler scales the {kind} `{name}` instead of the Deployment `stadium`.', {
      kind: kind!,
      name: name!,
    });
  };
}

const checkRequest: GoalRules['check'] = async (cluster) => {
  const pods = await listOwnedPods(cluster, await cluster.get('deployments', 'stadium'));
  if (pods.length === 0) return t('No Pod belongs to a Deployment `stadium`.');
  const allMatch = pods.every(({ spec }) => {
    const gate = spec?.containers.find(({ name }) => name === 'gate');
    return toNanoValue(gate?.resources?.requests?.cpu) === toNanoValue('20m');
  });
  return allMatch
    ? undefined
    : t("In one of the `stadium` Pods, `gate` doesn't request 20m of CPU.");
};

async function checkTarget({ spec }: HorizontalPodAutoscaler): Promise<string | undefined> {
  const { minReplicas = 1, maxReplicas, metrics = [] } = spec ?? {};
  if (minReplicas !== expectedMin || maxReplicas !== expectedMax)
    return t('The autoscaler keeps between {minReplicas} and {maxReplicas} Pods.', {
      minReplicas,
      maxReplicas: maxReplicas!,
    });
  const targetsHalf = metrics.map(({ resource, containerResource }) => {
    const { name, target } = resource ?? containerResource ?? {};
    const isHalf =
      target?.averageUtilization === 50 || toNanoValue(target?.averageValue) === toNanoValue('10m');
    return name === 'cpu' && isHalf;
  });
  if (!targetsHalf.includes(true))
    return t("The autoscaler doesn't target 50% of the CPU request.");
  return targetsHalf.includes(false) ? t('The autoscaler also has another target.') : undefined;
}

/**
 * Checks that the autoscaler's own metrics call for the maximum. Pods added by scaling manually
 * don't count.
 */
async function checkScaledUp(
  { status }: HorizontalPodAutoscaler,
  cluster: GoalCluster,
): Promise<string | undefined> {
  const [measured] = status?.currentMetrics ?? [];
  const used = (measured?.resource ?? measured?.containerResource)?.current.averageValue;
  const isActive = status?.conditions?.some(
    (each) => each.type === 'ScalingActive' && each.status === 'True',
  );
  if (!isActive || !used)
    return t("The autoscaler doesn't know the load. It checks every 15 seconds.");
  const isNeeded = toNanoValue(used) * BigInt(status?.currentReplicas ?? 1) > toNanoValue('20m');
  const { spec } = (await cluster.get('deployments', 'stadium')) ?? {};
  if (!isNeeded || status?.desiredReplicas !== expectedMax || spec?.replicas !== expectedMax)
    return t(
      "The load hasn't made the autoscaler scale to {count} Pods. It checks every 15 seconds.",
      { count: expectedMax },
    );
  return checkReplicas(cluster, 'stadium', expectedMax);
}

/**
 * The learner must create a HorizontalPodAutoscaler that scales `stadium` to three Pods based on
 * CPU usage.
 */
export const check = checkRequirements({
  [msg('Request 20m of CPU for each gate')]: checkRequest,
  [msg('Autoscale from 1 to 3 Pods at 50% of the request')]: createAutoscalerCheck(checkTarget),
  [msg('Wait 60 seconds before scaling down')]: createAutoscalerCheck(async ({ spec }) => {
    const { stabilizationWindowSeconds: seconds = 300, selectPolicy } =
      spec?.behavior?.scaleDown ?? {};
    if (selectPolicy === 'Disabled') return t('The autoscaler would never remove a Pod.');
    if (seconds === windowSeconds) return undefined;
    return t('The autoscaler would wait {seconds} seconds before removing Pods.', { seconds });
  }),
  [msg('Let the load scale it to 3 ready Pods')]: createAutoscalerCheck(checkScaledUp),
});
