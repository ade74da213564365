import { countNoun, listNames } from '#simulation';
import { getReadyStatus, imageOf } from '#small-cluster';
import type { StoryCluster } from '../story-cluster.ts';
import { listDestinations } from './connections.ts';
import { listReadyPods, listWebPods, webName } from './web-state.ts';

/**
 * Summarizes the final state, leaving out anything that depends on the seed: names, placement and
 * timing.
 */
export function describeOutcome(cluster: StoryCluster): string[] {
  const { you } = cluster;
  const nodes = you
    .list('nodes')
    .items.map((node) => `${getReadyStatus(node)} for ${node.metadata.name}`);
  const sets = you
    .list('replicasets')
    .items.map((set) => `${countNoun(set.spec?.replicas ?? 0, 'Pod')} running ${imageOf(set)}`)
    .sort();
  const { status } = you.get('deployments', 'default', webName);
  const reached = listNames(listDestinations(cluster));
  return [
    `Here's how the cluster ends up. The Ready condition is ${listNames(nodes)}. The ReplicaSets want ${listNames(sets)}. The web Deployment has ${countNoun(listWebPods(cluster).length, 'Pod')}, ${listReadyPods(cluster).length} of them ready, and its status reports ${status?.availableReplicas ?? 0} available. Connections to the Service ${reached === 'REJECT' ? 'are rejected' : `go to ${reached}`}.`,
  ];
}
