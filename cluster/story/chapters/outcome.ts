import { countNoun, listNames } from '#simulation';
import { getReadyStatus, imageOf } from '#small-cluster';
import type { StoryCluster } from '../story-cluster.ts';
import { destinations } from './connections.ts';
import { podsOf, readyPods, web } from './view.ts';

/** How things stand, without anything that chance decides: names, places, times. */
export function outcome(cluster: StoryCluster): string[] {
  const { you } = cluster;
  const nodes = you
    .list('nodes')
    .items.map((node) => `${getReadyStatus(node)} for ${node.metadata.name}`);
  const sets = you
    .list('replicasets')
    .items.map((set) => `${countNoun(set.spec?.replicas ?? 0, 'Pod')} running ${imageOf(set)}`)
    .sort();
  const { status } = you.get('deployments', 'default', web);
  const reached = listNames(destinations(cluster));
  return [
    `Here's how the cluster ends up. The Ready condition is ${listNames(nodes)}. The ReplicaSets want ${listNames(sets)}. The web Deployment has ${countNoun(podsOf(cluster).length, 'Pod')}, ${readyPods(cluster).length} of them ready, and its status reports ${status?.availableReplicas ?? 0} available. Connections to the Service ${reached === 'REJECT' ? 'are rejected' : `go to ${reached}`}.`,
  ];
}
