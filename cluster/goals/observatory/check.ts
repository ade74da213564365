import type { NodeInfo, Pod, Status } from 'course/kit';
import { type Call, summarizeFilter } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readPodSpec } from '../engine/pod-template.ts';
import { getPodRequest, toMilliValue } from '../engine/quantities.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';
import { servesPage } from '../engine/trials/app-checks.ts';
import { checkDeploymentPods, listReadyPods, type PodCheck } from '../engine/workload-pods.ts';

const disk = 'ephemeral-storage';
const nodeName = 'node-1';
const archiveRequest = '13500Mi';
const trackerRequest = '1200Mi';

/** The Pod must fill what the other Pods leave of its node's disk, and only `camera` may shrink. */
export const check: GoalRules['check'] = async (cluster) => {
  const archive = await cluster.get('pods', 'archive');
  if (
    !archive ||
    !isOnNode(archive) ||
    getPodRequest(archive, disk) !== toMilliValue(archiveRequest)
  )
    return suggestRestart(cluster, t('The Pod `archive` is missing or has changed.'));
  const spec = await readPodSpec(cluster, 'observatory');
  const tracker = spec?.containers.find(({ name }) => name === 'tracker');
  if (spec && toMilliValue(tracker?.resources?.requests?.[disk]) !== toMilliValue(trackerRequest))
    return t('The container `tracker` must keep its request of {amount}.', {
      amount: trackerRequest,
    });
  return checkDeploymentPods(cluster, 'observatory', 1, checkFillsNode, servesPage);
};

const checkFillsNode: PodCheck = async (pod, cluster) => {
  if (!isOnNode(pod)) return t('The Pod must run on `node-1`, where the telescope is.');
  const allocatable = (await cluster.get('nodes', nodeName))?.status?.allocatable?.[disk];
  const pods = (await cluster.listAt<Pod>('/api/v1/pods')).filter(isOnNode);
  return toMilliValue(allocatable) - sumRequests(pods) >= toMilliValue('1Mi')
    ? t('The Pod fits, but `camera` could have more disk space.')
    : undefined;
};

export const decisions: Decisions<Call<[Pod, NodeInfo], Status>> = {
  exercise: 'scheduler/node-resources-fit',
  listens: ['filterResources'],
  async summarize(calls, cluster) {
    const [running] = await listReadyPods(cluster, 'observatory');
    const onItsNode = calls.filter(
      ({ args: [pod, { node }] }) =>
        pod.metadata?.namespace === cluster.namespace && node.metadata?.name === nodeName,
    );
    return [
      onItsNode.findLast(({ result }) => result.code !== 'Success'),
      onItsNode.findLast(({ args: [pod] }) => pod.metadata?.uid === running?.metadata.uid),
    ].map((call) => {
      if (!call) return undefined;
      const [pod, { node, pods }] = call.args;
      const asked = t('filterResources(a Pod that requests {amount}, {node} with {left} left)', {
        amount: formatMi(getPodRequest(pod, disk)),
        node: nodeName,
        left: formatMi(toMilliValue(node.status?.allocatable?.[disk]) - sumRequests(pods)),
      });
      return { ...summarizeFilter(call), asked };
    });
  },
};

function isOnNode({ spec, status }: Pod): boolean {
  return spec?.nodeName === nodeName && status?.phase !== 'Succeeded' && status?.phase !== 'Failed';
}

function sumRequests(pods: readonly Pod[]): number {
  return pods.reduce((sum, pod) => sum + getPodRequest(pod, disk), 0);
}

function formatMi(milliValue: number): string {
  return `${Number((milliValue / toMilliValue('1Mi')).toFixed(2))}Mi`;
}
