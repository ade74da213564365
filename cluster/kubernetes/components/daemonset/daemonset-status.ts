import { type DaemonSet, type DaemonSetStatus, isPodReady } from 'course/kit';
import type { DaemonPod } from '#exercise/controllers/daemonset';

/** Whether a node should run a daemon Pod, and its current Pod, if any. */
export interface DaemonNodeState {
  readonly shouldRun: boolean;
  readonly daemonPod?: DaemonPod | undefined;
}

/**
 * Calculates a DaemonSet's status from its nodes and Pods.
 * Upstream: kubernetes pkg/controller/daemon/daemon_controller.go, updateDaemonSetStatus.
 */
export function calculateDaemonSetStatus(
  { metadata }: DaemonSet,
  nodes: readonly DaemonNodeState[],
): DaemonSetStatus {
  const desired = nodes.filter(({ shouldRun }) => shouldRun);
  const count = (predicate: (daemon: DaemonPod) => boolean) =>
    desired.filter(({ daemonPod }) => daemonPod && predicate(daemonPod)).length;
  const available = count(({ isAvailable }) => isAvailable);
  return {
    observedGeneration: metadata?.generation ?? 0,
    desiredNumberScheduled: desired.length,
    currentNumberScheduled: count(() => true),
    numberMisscheduled: nodes.filter(({ shouldRun, daemonPod }) => daemonPod && !shouldRun).length,
    numberReady: count(({ pod }) => isPodReady(pod)),
    numberAvailable: available,
    updatedNumberScheduled: count(({ isOld }) => !isOld),
    numberUnavailable: desired.length - available,
  };
}
