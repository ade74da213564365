import {
  matchesLabelSelector,
  type Node,
  type NodeInfo,
  type Pod,
  type PodAffinityTerm,
  type Status,
} from 'course/kit';
import { type Call, type CallSummary, summarizeFilter } from '#scene';
import { t } from '../../../text/messages.ts';
import { checkDeployment } from '../engine/check-deployment.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readPodSpec } from '../engine/pod-template.ts';
import { waitForPods } from '../engine/wait-for-pods.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

type FilterCall = Call<[Pod, Node, { nodeInfos: NodeInfo[] }], Status>;

const zoneKey = 'topology.kubernetes.io/zone';
const zone = 'meadow';

export const prepare: GoalRules['prepare'] = async (cluster) => {
  await waitForPods(cluster, 'tent', 1);
  for (const { metadata } of await cluster.list('nodes'))
    await cluster.patch('nodes', metadata.name, { metadata: { labels: { [zoneKey]: zone } } });
  await cluster.patch('deployments', 'band', { spec: { replicas: 2 } });
};

/** The learner must narrow the tent's anti-affinity from its zone to its node. */
export const check: GoalRules['check'] = async (cluster) => {
  const nodes = await cluster.list('nodes');
  if (nodes.some((node) => getLabel(node, zoneKey) !== zone))
    return t('Every node must keep the label `{label}`.', { label: `${zoneKey}=${zone}` });
  for (const [name, replicas] of Object.entries({ tent: 1, band: 2 })) {
    if ((await readPodSpec(cluster, name))?.nodeName)
      return t('The Deployment `{name}` sets `nodeName`, which bypasses the scheduler.', { name });
    const problem = await checkDeployment(cluster, name, { replicas });
    if (problem) return problem;
  }
  const [tent] = await listReadyPods(cluster, 'tent');
  const band = await listReadyPods(cluster, 'band');
  const { template } = (await cluster.get('deployments', 'band'))!.spec!;
  if ([template, ...band].some((each) => getLabel(each, 'noise') !== 'loud'))
    return t('The band is still loud, so its Pods must keep the label `noise=loud`.');
  const getDomain = (pod: Pod | undefined, key: string): string | undefined =>
    getLabel(
      nodes.find(({ metadata }) => metadata.name === pod?.spec?.nodeName),
      key,
    );
  const rules = tent?.spec?.affinity?.podAntiAffinity;
  const keys = (rules?.requiredDuringSchedulingIgnoredDuringExecution ?? [])
    .filter((term) => selectsLoudPods(term, band, cluster.namespace))
    .map(({ topologyKey }) => topologyKey)
    .filter((key) => getDomain(tent, key) !== undefined);
  if (keys.length === 0) return t("A new loud Pod could be scheduled on the tent's node.");
  return band.some((pod) => keys.some((key) => getDomain(pod, key) === getDomain(tent, key)))
    ? t("A Pod of `band` is running where the scheduler wouldn't put it now.")
    : undefined;
};

export const decisions: Decisions<FilterCall> = {
  exercise: 'scheduler/pod-affinity-and-spread',
  listens: ['filterPodAffinity'],
  async summarize(calls) {
    const band = calls.filter(({ args: [pod] }) => getLabel(pod, 'app') === 'band');
    const rejected = band.filter(({ result }) => result.code !== 'Success');
    const before = rejected.find((call) => !isTentNode(call));
    const after = band.findLast(({ result }) => result.code === 'Success');
    return [
      before &&
        summarizeCall(
          before,
          t('At that time, the tent was on the other node, but in the same zone.'),
        ),
      after &&
        summarizeCall(
          after,
          t('This time, your filter found no rule that keeps the Pod off the node.'),
        ),
    ];
  },
};

function getLabel(object: Pick<Pod, 'metadata'> | undefined, key: string): string | undefined {
  return object?.metadata?.labels?.[key];
}

function selectsLoudPods(term: PodAffinityTerm, band: readonly Pod[], namespace: string): boolean {
  const { labelSelector, namespaceSelector, namespaces = [] } = term;
  const selectsNamespace =
    (namespaces.length === 0 && !namespaceSelector) ||
    namespaces.includes(namespace) ||
    matchesLabelSelector(namespaceSelector, { 'kubernetes.io/metadata.name': namespace });
  const samples = [{ noise: 'loud' }, ...band.map(({ metadata }) => metadata?.labels)];
  return selectsNamespace && samples.every((labels) => matchesLabelSelector(labelSelector, labels));
}

function isTentNode({ args: [, node, { nodeInfos }] }: FilterCall): boolean {
  const { pods } = nodeInfos.find((each) => each.node.metadata?.name === node.metadata?.name)!;
  return pods.some((pod) => getLabel(pod, 'app') === 'tent');
}

function summarizeCall(call: FilterCall, meaning: string): CallSummary {
  const [pod, node] = call.args;
  const { answered } = summarizeFilter({ ...call, args: [pod, { node, pods: [] }] });
  const asked = `filterPodAffinity(Pod ${pod.metadata?.name}, ${node.metadata?.name})`;
  return { asked, answered, meaning };
}
