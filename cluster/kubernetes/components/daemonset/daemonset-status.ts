import { type DaemonSet, type DaemonSetStatus, isPodReady } from 'course/kit';
import type { DaemonPod } from '#exercise/controllers/daemonset';

/** Whether a node should have a Pod, and the one that it has. */
export interface CountedNode {
  readonly shouldRun: boolean;
  readonly there?: DaemonPod | undefined;
}

/**
 * What a DaemonSet says about its Pods.
 * Upstream: kubernetes pkg/controller/daemon/daemon_controller.go, updateDaemonSetStatus.
 */
export function daemonSetStatus(
  { metadata }: DaemonSet,
  nodes: readonly CountedNode[],
): DaemonSetStatus {
  const wanted = nodes.filter(({ shouldRun }) => shouldRun);
  const count = (fits: (daemon: DaemonPod) => boolean) =>
    wanted.filter(({ there }) => there && fits(there)).length;
  const available = count(({ isAvailable }) => isAvailable);
  return {
    observedGeneration: metadata?.generation ?? 0,
    desiredNumberScheduled: wanted.length,
    currentNumberScheduled: count(() => true),
    numberMisscheduled: nodes.filter(({ shouldRun, there }) => there && !shouldRun).length,
    numberReady: count(({ pod }) => isPodReady(pod)),
    numberAvailable: available,
    updatedNumberScheduled: count(({ isOld }) => !isOld),
    numberUnavailable: wanted.length - available,
  };
}
