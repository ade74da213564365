import { type Container, type Pod, quantityValue } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { listContainers } from '../../kubernetes/objects/pod-resources.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import type { GoalRules } from '../engine/goal.ts';
import { buildWorkload } from '../engine/pod-template.ts';
import { requestsAtLeast } from '../engine/quantities.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods, checkPods, listReadyPods } from '../engine/workload-pods.ts';

/**
 * The `parade` DaemonSet requests 5Gi of each node's 8Gi, so it would preempt learner Pods that
 * need more than the remaining 3Gi.
 */
export const findConflict: GoalRules['findConflict'] = async (cluster) => {
  const pods = await cluster.listAt<Pod>('/api/v1/pods');
  const nodes = await cluster.list('nodes');
  if (nodes.length < 2)
    return t('the alarm and the parade need two nodes, but your cluster has only one.');
  for (const { metadata } of nodes) {
    const bytes = pods
      .filter(({ spec }) => spec?.nodeName === metadata.name)
      .flatMap((pod): Pick<Container, 'resources'>[] =>
        pod.spec?.resources?.requests?.memory ? [pod.spec] : listContainers(pod),
      )
      .reduce((sum, { resources }) => sum + quantityValue(resources?.requests?.memory ?? '0'), 0);
    if (bytes > quantityValue('3Gi'))
      return t(
        'your Pods on {node} request more than 3Gi of memory, so the goal would preempt them. Remove some of them first.',
        { node: metadata.name },
      );
  }
  return undefined;
};

/** Waits for `alarm` to be ready, then creates the `parade` DaemonSet that preempts it. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  const isAlarmReady = async () => !(await checkReplicas(cluster, 'alarm', 1));
  if (!(await cluster.waitFor(isAlarmReady))) throw new Error(t("the alarm didn't start."));
  const container = {
    name: 'band',
    image: 'web:1',
    resources: { requests: { memory: '5Gi' } },
  };
  const spec = { priorityClassName: 'system-cluster-critical', containers: [container] };
  await cluster.create('daemonsets', buildWorkload('parade', spec));
  const isPreempted = await cluster.waitFor(async () => !(await isAlarmReady()));
  if (!isPreempted) throw new Error(t("the parade didn't preempt the alarm."));
};

/**
 * The learner must get the preempted `alarm` Pod running again without lowering any memory request,
 * at the cost of at most one Pod of the `parade` DaemonSet.
 */
export const check: GoalRules['check'] = async (cluster) => {
  if (!(await cluster.get('daemonsets', 'parade')))
    return suggestRestart(cluster, t('The parade is gone.'));
  const problem = await checkDeploymentPods(
    cluster,
    'alarm',
    1,
    requestsAtLeast('4Gi'),
    servesPage,
  );
  if (problem) return problem;
  const paradePods = await listReadyPods(cluster, 'parade', 'daemonsets');
  if (paradePods.length === 0)
    return t("The alarm is back, but none of the parade's Pods are ready.");
  const untaintedNodes = (await cluster.list('nodes')).filter(({ spec }) => !spec?.taints?.length);
  if (paradePods.length < untaintedNodes.length - 1)
    return t('The parade is missing more than one Pod.');
  return checkPods(cluster, paradePods, requestsAtLeast('5Gi'), servesPage);
};
