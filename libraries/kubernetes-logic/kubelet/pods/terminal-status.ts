import type { ContainerStatus, PodStatus } from 'course/kit';

/** Kubernetes reports this for a container that never ran. */
const neverRan = {
  exitCode: 137,
  reason: 'ContainerStatusUnknown',
  message: 'The container could not be located when the pod was terminated',
};

/**
 * Marks the containers that a stopped Pod was waiting to start as terminated. Those behind an unfinished init container keep waiting.
 * Upstream: kubernetes pkg/kubelet/status/status_manager.go, TerminatePod.
 */
export function terminateWaitingContainers(status: PodStatus): PodStatus {
  const { initContainerStatuses: inits = [], containerStatuses = [] } = status;
  if (inits.length > 0 && inits.every(isWaiting))
    return { ...status, initContainerStatuses: inits.with(0, terminate(inits[0]!)) };
  const isInitialized =
    inits.every(({ state }) => state?.terminated?.exitCode === 0) ||
    !containerStatuses.every(isWaiting);
  return isInitialized
    ? { ...status, containerStatuses: containerStatuses.map(terminate) }
    : status;
}

function isWaiting({ state }: ContainerStatus): boolean {
  return state?.waiting !== undefined;
}

function terminate(container: ContainerStatus): ContainerStatus {
  return isWaiting(container) ? { ...container, state: { terminated: neverRan } } : container;
}
