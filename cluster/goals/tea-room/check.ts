import { type Deployment, deepEqual, keyOf, type Pod } from 'course/kit';
import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import { checkDeployment } from '../engine/check-deployment.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { waitForPods } from '../engine/wait-for-pods.ts';
import { listOwnedPods } from '../engine/workload-pods.ts';

const name = 'tea';
const replicas = 3;
const image = 'web:2';
/** The readiness probe's initial delay. */
const warmUpMs = 3000;

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await waitForPods(cluster, name, replicas);
  const { template } = (await cluster.get('deployments', name))!.spec!;
  template.spec!.containers[0]!.image = image;
  await cluster.patch('deployments', name, { spec: { template } });
};

/** The Pods must be replaced one at a time, with limits that also work for the next rollout. */
export const check: GoalRules['check'] = async (cluster) => {
  if (!deepEqual((await cluster.get('resourcequotas', 'tables'))?.spec, { hard: { pods: '3' } }))
    return suggestRestart(cluster, t('The quota `tables` was changed or deleted.'));
  const deployment = await cluster.get('deployments', name);
  if (!deployment) return suggestRestart(cluster, t('There is no Deployment `{name}`.', { name }));
  const updated = (await listOwnedPods(cluster, deployment)).filter(isUpdated);
  if (haveOverlappingWarmUps(updated))
    return suggestRestart(cluster, t('More than one Pod was unavailable at the same time.'));
  const maxUnavailable = resolveMaxUnavailable(deployment);
  if (maxUnavailable > 1) return t('This strategy lets fewer than two Pods be available.');
  if (updated.length < replicas)
    return t('{count} of 3 Pods are on `web:2`.', { count: updated.length });
  if (maxUnavailable === 0) return t('The Pods are new, but the next rollout would stall again.');
  return checkDeployment(cluster, name, { replicas, image });
};

export const decisions: Decisions<Call<[key: string]>> = {
  exercise: 'controllers/deployment-rollout',
  listens: ['DeploymentController.sync'],
  async summarize(calls, cluster) {
    const sets = await cluster.list('replicasets');
    const oldSet = sets.find(({ spec }) => !isUpdated(spec?.template));
    const down =
      oldSet &&
      calls.find(({ wrote }) =>
        wrote.some(({ verb, key }) => verb === 'update' && key === keyOf(oldSet)),
      );
    return [
      down && {
        asked: `sync("${down.args[0]}")`,
        answered: t('scales {name} down from 3 to 2', { name: oldSet.metadata.name }),
        meaning: t(
          'This first scale-down got the rollout moving. Your `oldReplicaSetSizes` can only remove an old Pod before a new one is available if your `fencePosts` allows an unavailable Pod.',
        ),
      },
    ];
  },
};

function isUpdated(pod: Pick<Pod, 'spec'> | undefined): boolean {
  return pod?.spec?.containers.some((container) => container.image === image) ?? false;
}

/** The timestamps reveal a dip in availability even if no check was running at the time. */
function haveOverlappingWarmUps(pods: readonly Pod[]): boolean {
  const times = pods
    .map(({ metadata }) => Date.parse(metadata!.creationTimestamp!))
    .sort((a, b) => a - b);
  return times.slice(1).some((time, index) => time - times[index]! < warmUpMs);
}

function resolveMaxUnavailable({ spec }: Deployment): number {
  if (spec?.strategy?.type === 'Recreate') return replicas;
  const toPods = (limit: number | string = 0): number =>
    typeof limit === 'number' ? limit : (Number.parseInt(limit, 10) * replicas) / 100;
  const { maxSurge, maxUnavailable } = spec?.strategy?.rollingUpdate ?? {};
  // If both limits work out to 0, the controller allows one Pod to be unavailable.
  return Math.max(Math.floor(toPods(maxUnavailable)), toPods(maxSurge) === 0 ? 1 : 0);
}
