import { isPodReady, type Pod, type StatefulSet, type Stored } from 'course/kit';

/**
 * Reports whether deleting a surplus Pod must wait, because both it and a Pod with a lower ordinal
 * are unready. The lower one is handled first. The exercise leaves this rule out.
 * Upstream: kubernetes pkg/controller/statefulset/stateful_set_control.go, processCondemned.
 */
export function isScaleDownBlocked(
  { spec = {} as never }: StatefulSet,
  pods: ReadonlyMap<number, Stored<Pod>>,
  ordinal: number,
): boolean {
  const { replicas = 1, ordinals, podManagementPolicy } = spec;
  const isSurplus = ordinal >= (ordinals?.start ?? 0) + replicas;
  if (podManagementPolicy === 'Parallel' || !isSurplus) return false;
  const isUnready = (index: number) => !isPodReady(pods.get(index) ?? {});
  return (
    isUnready(ordinal) && [...pods.keys()].some((other) => other < ordinal && isUnready(other))
  );
}
