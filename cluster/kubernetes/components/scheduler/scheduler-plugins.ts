import type { NodeInfo, SchedulerPlugin } from 'course/kit';
import type { ClusterParts } from '../../parts.ts';
import { withEffectivePods, withEffectiveRequests } from './effective-requests.ts';
import { nodePortsPlugin } from './node-ports.ts';

/**
 * Builds the scheduler's plugins from the exercises' modules, under upstream's names. NodePorts is
 * built in, since no exercise covers it.
 */
export function createSchedulerPlugins(parts: ClusterParts): SchedulerPlugin[] {
  const taints = parts['scheduler/taints-tolerations'];
  const affinity = parts['scheduler/node-affinity'];
  const resources = parts['scheduler/node-resources-fit'];
  const topology = parts['scheduler/pod-affinity-and-spread'];
  const nodes = (infos: readonly NodeInfo[]) => infos.map(({ node }) => node);
  const snapshot = (nodeInfos: readonly NodeInfo[]) => ({ nodeInfos, namespaceLabels: {} });
  return [
    {
      name: 'NodeUnschedulable',
      filter: (pod, { node }) => taints.filterUnschedulable(pod, node),
    },
    {
      name: 'TaintToleration',
      filter: (pod, { node }) => taints.filterTaints(pod, node),
      score: (pod, feasible) => taints.scoreTaints(pod, nodes(feasible)),
      weight: 3,
    },
    {
      name: 'NodeAffinity',
      filter: (pod, { node }) => affinity.filterNodeAffinity(pod, node),
      score: (pod, feasible) => affinity.scoreNodeAffinity(pod, nodes(feasible)),
      weight: 2,
    },
    nodePortsPlugin,
    {
      name: 'NodeResourcesFit',
      filter: (pod, info) =>
        resources.filterResources(withEffectiveRequests(pod), withEffectivePods(info)),
      score: (pod, feasible) =>
        resources.scoreLeastAllocated(withEffectiveRequests(pod), feasible.map(withEffectivePods)),
    },
    {
      name: 'PodTopologySpread',
      filter: (pod, { node }, all) => topology.filterTopologySpread(pod, node, snapshot(all)),
    },
    {
      name: 'InterPodAffinity',
      filter: (pod, { node }, all) => topology.filterPodAffinity(pod, node, snapshot(all)),
    },
  ];
}
