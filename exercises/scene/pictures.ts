import type { ClusterPicture, PartPicture, PodPicture } from '#simulation';
import { t } from '../../text/messages.ts';

/** Returns the row for the learner's code. `name` is a message such as `your store`. */
export function learnerPart(name: string, contents?: Omit<PartPicture, 'name'>): PartPicture {
  return { name: t(name), mine: true, nameSaysMine: true, ...contents };
}

/** Returns all the Pods in a picture, scheduled or not. */
export function listPods({ nodes, waiting }: ClusterPicture): PodPicture[] {
  return [...nodes.flatMap(({ pods }) => pods), ...waiting];
}

/** Returns a copy of the picture with `change` applied to every Pod. */
export function mapPods(
  picture: ClusterPicture,
  change: (pod: PodPicture) => PodPicture,
): ClusterPicture {
  const nodes = picture.nodes.map((node) => ({ ...node, pods: node.pods.map(change) }));
  return { ...picture, nodes, waiting: picture.waiting.map(change) };
}
