import { formatList, pluralize } from '#simulation';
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
    .items.map((set) => `${pluralize(set.spec?.replicas ?? 0, 'Pod')} running ${imageOf(set)}`)
    .sort();
  const { status } = you.get('deployments', 'default', webName);
  const reached = formatList(listDestinations(cluster));
  return [
    `Here's how the cluster ends up. The Ready condition is ${formatList(nodes)}. The ReplicaSets want ${formatList(sets)}. The web Deployment has ${pluralize(listWebPods(cluster).length, 'Pod')}, ${listReadyPods(cluster).length} of them ready, and its status reports ${status?.availableReplicas ?? 0} available. Connections to the Service ${reached === 'REJECT' ? 'are rejected' : `go to ${reached}`}.`,
  ];
}
