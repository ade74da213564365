import type { Pod, Stored } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import { describeBackOffs } from '../engine/back-offs.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules, StageRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkService } from '../engine/outage/check-service.ts';
import { findEvent } from '../engine/outage/evidence.ts';
import { holdsFor, requireStep, waitUntilPasses, watchFor } from '../engine/outage/polling.ts';
import { checkRule, findBanErrors, findRejection, startGuard } from './guard.ts';

const controllers = ['replicaset controller', 'statefulset controller', 'daemonset controller'];
/** Longer than the apiserver reuses a webhook's response for a controller. */
const powerCutSeconds = 11;

const inSecurity = (cluster: GoalCluster) => cluster.inNamespace('security');

export const prepare: GoalRules['prepare'] = async (cluster) => {
  const configuration = await startGuard(inSecurity(cluster));
  await requireStep(cluster, () => checkReplicas(cluster, 'tickets', 2));
  await requireStep(cluster, () => checkReplicas(inSecurity(cluster), 'guard', 1));
  await cluster.create('validatingwebhookconfigurations', configuration);
  await requireStep(cluster, () => checkRule(cluster));
  await cutPower(cluster);
  await restorePower(cluster);
  for (const each of [cluster, inSecurity(cluster)])
    await each.waitFor(async () => Boolean(await findEvent('FailedCreate')(each)));
};

/** Any way of getting the ticket office back counts, even deleting the webhook. */
export const check: GoalRules['check'] = (cluster) => checkService(cluster, 'tickets', 2);

const prevention: StageRules = {
  check,
  async trial(cluster, report) {
    report(t('Checking the security rule …'));
    const brokenRule = await waitUntilPasses(cluster, () => checkRule(cluster), 40);
    if (brokenRule) return brokenRule;
    const gap = await simulatePowerCut(cluster, report);
    if (gap) return gap;
    await cluster.waitFor(async () => (await listAllPods(cluster)).length > 0, 20);
    return (await simulatePowerCut(cluster, report)) ?? waitForRecovery(cluster);
  },
  stopTrigger: restorePower,
};

export const laterStages: GoalRules['laterStages'] = [prevention];

export const causes: GoalRules['causes'] = [
  {
    summary: msg("The power cut stopped every Pod, including the webhook's server."),
    findEvidence: (cluster) => findEvent('Killing')(inSecurity(cluster)),
  },
  {
    summary: msg("The EndpointSlice controller removed the webhook's last endpoint."),
    exercise: 'proxy/endpointslice-controller',
    async findEvidence(cluster) {
      const [slice] = await inSecurity(cluster).list('endpointslices');
      const count = slice?.endpoints?.length ?? 0;
      return slice && `endpointslice/${slice.metadata.name}: ${count} endpoints`;
    },
  },
  {
    summary: msg(
      "The apiserver couldn't call the webhook, so it rejected the ticket office's new Pods.",
    ),
    exercise: 'apiserver/admission',
    findEvidence: findEvent('FailedCreate'),
  },
  {
    summary: msg(
      "The ReplicaSet controller tried to replace the webhook's own Pod, which needed the webhook's approval too.",
    ),
    exercise: 'controllers/replicaset',
    findEvidence: (cluster) => findEvent('FailedCreate')(inSecurity(cluster)),
  },
];

/** Turns the power off and on again. Fails if the security rule lapses in between. */
async function simulatePowerCut(
  cluster: GoalCluster,
  report: (progress: string) => void,
): Promise<string | undefined> {
  report(t('The power is off, and every Pod is stopping …'));
  await cutPower(cluster);
  const gap = await watchFor(cluster, powerCutSeconds, async () =>
    (await findBanErrors(cluster))
      ? undefined
      : t('While the Pods were down, `funfair` admitted a Pod with the banned label.'),
  );
  if (gap) return gap;
  report(t('The power is back. Waiting for the ticket office …'));
  await restorePower(cluster);
  return undefined;
}

/**
 * Removes every Pod. The controllers are off meanwhile, as they would be in a power cut. Otherwise,
 * the webhook might approve its own replacement just before it stops.
 */
async function cutPower(cluster: GoalCluster): Promise<void> {
  for (const component of controllers) await cluster.interfere({ do: 'stop-component', component });
  await cluster.waitFor(async () => {
    const pods = await listAllPods(cluster);
    for (const { metadata } of pods) {
      if (!metadata.deletionTimestamp)
        await cluster.inNamespace(metadata.namespace!).delete('pods', metadata.name);
    }
    return pods.length === 0;
  });
}

async function restorePower(cluster: GoalCluster): Promise<void> {
  for (const component of controllers)
    await cluster.interfere({ do: 'start-component', component });
}

async function waitForRecovery(cluster: GoalCluster): Promise<string | undefined> {
  const findProblem = async () => (await check(cluster)) ?? checkRule(cluster);
  const isLockedOut = holdsFor(40, async () => (await listAllPods(cluster)).length === 0);
  let polls = 0;
  await cluster.waitFor(async () => {
    // Restarting the controllers resets their back-off, which could outlast the test.
    if (++polls % 20 === 0 && (await describeBackOffs(cluster)).length > 0)
      await restorePower(cluster);
    return (await isLockedOut()) || !(await findProblem());
  }, 360);
  const problem = await findProblem();
  if (!problem) return undefined;
  const reason = (await findRejection(cluster, { app: 'tickets' })) ?? problem;
  if (reason.includes('failed calling webhook') && (await listAllPods(cluster)).length === 0)
    return t(
      "No Pod could start after the power cut, because the webhook's own Pods still need its approval: {reason}",
      { reason },
    );
  return t("The cluster didn't recover from the power cut: {reason}", { reason });
}

function listAllPods(cluster: GoalCluster): Promise<Stored<Pod>[]> {
  return cluster.listAt('/api/v1/pods');
}
