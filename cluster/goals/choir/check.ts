import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { getPodRequest, toMilliValue } from '../engine/quantities.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods, listReadyPods, type PodCheck } from '../engine/workload-pods.ts';

const cpuQuota = '2500m';
const cpuPerPod = '250m';

/** Scales to four Pods, of which the quota admits only two. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  const readUsage = async () => (await cluster.get('resourcequotas', 'town'))?.status?.used;
  if (!(await cluster.waitFor(async () => Boolean(await readUsage()))))
    throw new Error(t("the quota isn't tracking usage."));
  await cluster.patch('deployments', 'choir', { spec: { replicas: 4 } });
  const hasTwo = async () => (await cluster.list('pods')).length === 2;
  if (!(await cluster.waitFor(hasTwo))) throw new Error(t("the singers didn't start."));
};

/**
 * The learner must fit four `choir` Pods into the CPU quota, each requesting at least a quarter of
 * a CPU.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const quota = await cluster.get('resourcequotas', 'town');
  if (toMilliValue(quota?.spec?.hard?.['requests.cpu']) !== toMilliValue(cpuQuota))
    return t(
      'The town allows the choir {cpuQuota} of CPU. Restore that value in the quota `town`.',
      { cpuQuota },
    );
  return checkDeploymentPods(cluster, 'choir', 4, checkCpuRequests, servesPage);
};

/**
 * Pods admitted while the quota was relaxed keep running, so this adds up their actual requests.
 */
const checkCpuRequests: PodCheck = async (singer, cluster) => {
  if (getPodRequest(singer, 'cpu') < toMilliValue(cpuPerPod))
    return t('A singer needs {cpuPerPod} of CPU, but requests less.', { cpuPerPod });
  const singers = await listReadyPods(cluster, 'choir');
  if (singers.reduce((sum, each) => sum + getPodRequest(each, 'cpu'), 0) > toMilliValue(cpuQuota))
    return t(
      'Together, the singers request more than the {cpuQuota} of CPU that the town allows.',
      { cpuQuota },
    );
  return undefined;
};
