import type { Container } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import type { PodMetrics } from '../../kubernetes/node/metrics/metrics.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { commandLineOf } from '../engine/pod-template.ts';
import { toNanoValue } from '../engine/quantities.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { createPodCheck } from '../engine/workload-pods.ts';

/** The Deployments as defined in objects.yaml. Only the request of `dryer` may change. */
const workloads = [
  { name: 'washer', load: '1 --vm-bytes 40M', request: '128Mi' },
  { name: 'dryer', load: '4 --vm-bytes 25M' },
  { name: 'iron', load: '1 --vm-bytes 5M', request: '256Mi' },
];
const dryerLoad = '100Mi';
const maxMemoryLimit = '300Mi';

const findContainer = (containers: readonly Container[] = []) =>
  containers.find(({ name }) => name === 'machine');

async function checkReport(cluster: GoalCluster): Promise<string | undefined> {
  const report = await cluster.get('configmaps', 'report');
  if (!report) return t('There is no ConfigMap `report`.');
  const reportedName = report.data?.hungriest?.trim();
  if (!reportedName) return t('The ConfigMap `report` has nothing under the key `hungriest`.');
  if (/^(deployment(\.apps)?\/)?dryer$/.test(reportedName)) return undefined;
  return t("`{name}` isn't the Deployment whose Pod uses the most memory.", { name: reportedName });
}

const checkRequest = createPodCheck('dryer', 1, async ({ metadata, spec }, cluster) => {
  const request = toNanoValue(
    spec?.resources?.requests?.memory ??
      findContainer(spec?.containers)?.resources?.requests?.memory,
  );
  const tooLowMessage = t('The hungriest Pod uses more memory than it requests.');
  // The first measurement may be taken before the memory is filled, so compare with the known load
  // too.
  if (request <= toNanoValue(dryerLoad)) return tooLowMessage;
  const url = `/apis/metrics.k8s.io/v1beta1/namespaces/${cluster.namespace}/pods/${metadata.name}`;
  const metrics = await cluster.request<PodMetrics>({ method: 'GET', url });
  const used = metrics?.containers.find(({ name }) => name === 'machine')?.usage.memory;
  if (!used) return t('The new Pod has no metrics yet. They can take up to 15 seconds.');
  return toNanoValue(used) > request ? tooLowMessage : undefined;
});

const checkLimit = createPodCheck('dryer', 1, async ({ spec }) => {
  const limit =
    findContainer(spec?.containers)?.resources?.limits?.memory ?? spec?.resources?.limits?.memory;
  if (!toNanoValue(limit)) return t('The hungriest Pod has no memory limit.');
  return toNanoValue(limit) > toNanoValue(maxMemoryLimit)
    ? t('The hungriest Pod has a memory limit of {limit}, which is too high.', { limit: limit! })
    : undefined;
});

const checkWorkloadsUnchanged: GoalRules['check'] = async (cluster) => {
  for (const { name, load, request } of workloads) {
    const problem = await createPodCheck(name, 1, async ({ spec }) => {
      const container = findContainer(spec?.containers);
      if (commandLineOf(container) !== `stress --vm ${load} --vm-hang 0`)
        return t('The command in the `{name}` Pod has changed.', { name });
      const { requests, limits } = container?.resources ?? {};
      const isSame =
        !request || (toNanoValue(requests?.memory) === toNanoValue(request) && !limits?.memory);
      return isSame
        ? undefined
        : t('The `{name}` Pod must request {request} and have no limit.', { name, request });
    })(cluster);
    if (problem) return problem;
  }
  return undefined;
};

/**
 * The learner must identify the Pod that uses the most memory, and give it a request that covers
 * its usage and a limit of at most 300Mi.
 */
export const check = checkRequirements({
  [msg('Name the hungriest Deployment in `report`')]: checkReport,
  [msg('Make it request at least the memory it uses')]: checkRequest,
  [msg('Limit its memory to at most 300Mi')]: checkLimit,
  [msg('Leave everything else unchanged')]: checkWorkloadsUnchanged,
});
