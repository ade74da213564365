import type { ClusterPicture, PodPicture } from '#simulation';

/** All Pods of a picture. */
export function listPods({ nodes, waiting }: ClusterPicture): PodPicture[] {
  return [...nodes.flatMap(({ pods }) => pods), ...waiting];
}

/** The same picture with each Pod changed. */
export function mapPods(
  picture: ClusterPicture,
  change: (pod: PodPicture) => PodPicture,
): ClusterPicture {
  const nodes = picture.nodes.map((node) => ({ ...node, pods: node.pods.map(change) }));
  return { ...picture, nodes, waiting: picture.waiting.map(change) };
}
