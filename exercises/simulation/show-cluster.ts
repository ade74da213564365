import type { ClusterPicture, PodPicture } from './cluster-picture.ts';
import { drawCluster } from './draw-cluster.ts';
import { pictureSize } from './picture.ts';
import type { Frame } from './simulation.ts';

/** Returns the Frame fields that display this cluster picture. */
export function showCluster(cluster: ClusterPicture): Pick<Frame, 'cluster' | 'picture'> {
  return { cluster, picture: drawCluster(cluster, pictureSize) };
}

/**
 * Highlights the call and its target Pod as the learner's decision. Use it when the frame's `part`
 * is the learner's file. Calls from the apiserver aren't decisions, so they stay unmarked.
 */
export function markCall(cluster: ClusterPicture): ClusterPicture {
  const { nodes, waiting, call } = cluster;
  if (!call || call.from === 'apiserver') return cluster;
  const mark = (pod: PodPicture) => (pod.name === call.to ? { ...pod, mine: true } : pod);
  return {
    ...cluster,
    nodes: nodes.map((node) => ({ ...node, pods: node.pods.map(mark) })),
    waiting: waiting.map(mark),
    call: { ...call, mine: true },
  };
}
