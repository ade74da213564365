import {
  isPodReady,
  type Pod,
  type StatefulSet,
  type StatefulSetStatus,
  type Stored,
} from 'course/kit';
import { msUntilAvailable } from '../availability.ts';
import { revisionLabel } from '../record-revision.ts';

/**
 * Computes a StatefulSet's status. The current revision stays the old one until all Pods have been
 * updated and are ready.
 */
export function computeStatefulSetStatus(
  { metadata, spec, status }: Stored<StatefulSet>,
  pods: readonly Stored<Pod>[],
  revision: string,
  now: number,
): StatefulSetStatus {
  const { replicas = 1, minReadySeconds } = spec!;
  const count = (predicate: (pod: Stored<Pod>) => boolean) => pods.filter(predicate).length;
  const countAtRevision = (name: string) =>
    count((pod) => pod.metadata.labels?.[revisionLabel] === name);
  const ready = count(isPodReady);
  const updated = countAtRevision(revision);
  const isDone = updated === pods.length && ready === replicas && pods.length === replicas;
  const current = isDone ? revision : (status?.currentRevision ?? revision);
  return {
    observedGeneration: metadata.generation,
    replicas: pods.length,
    readyReplicas: ready,
    availableReplicas: count((pod) => msUntilAvailable(pod, minReadySeconds, now) === 0),
    currentReplicas: countAtRevision(current),
    updatedReplicas: updated,
    currentRevision: current,
    updateRevision: revision,
    collisionCount: 0,
  };
}
