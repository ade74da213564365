import type { ClusterPicture, PodPicture } from './cluster-picture.ts';
import { drawCluster } from './draw-cluster.ts';
import { type Frame, pictureSize } from './simulation.ts';

/** What a frame needs to show this picture of the cluster. */
export function showCluster(cluster: ClusterPicture): Pick<Frame, 'cluster' | 'picture'> {
  return { cluster, picture: drawCluster(cluster, pictureSize) };
}

/**
 * The picture of a moment whose `part` is the learner's file: marks the call, and the Pod that it decides about.
 * What the apiserver tells a part is no decision.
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
