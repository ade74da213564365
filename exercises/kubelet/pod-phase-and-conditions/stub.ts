import {
  type Container,
  type ContainerStatus,
  containersReady,
  formatTime,
  initialized,
  isSidecarStarting,
  NotImplemented,
  type Pod,
  type PodCondition,
  type PodPhase,
  type PodStatus,
  qosClass,
} from 'course/kit';

/** Where a container is in its lifecycle. `restarting` means that it exited with 0 and is waiting to restart. */
type Stage = 'not started' | 'running' | 'succeeded' | 'failed' | 'restarting';

/** Reduces a container's status to its stage. An undefined status means that nothing is known about the container. */
function stageOf(status: ContainerStatus | undefined): Stage {
  // TODO step 1, Phase (rule 1).
  throw new NotImplemented('step 1: stageOf');
}

/**
 * Computes the phase from the Pod's spec and container statuses. The previous phase doesn't matter.
 * `ended` means that the kubelet has stopped the Pod permanently and won't restart anything in it.
 *
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, getPhase.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/kubelet_pods.go
 */
export function podPhase(pod: Pod, ended: boolean): PodPhase {
  const { containers, initContainers = [], restartPolicy = 'Always' } = pod.spec!;
  const stagesOf = (list: readonly Container[]) =>
    list.map((container) => stageOf(findStatus(pod, container)));
  const main = stagesOf(containers);

  // TODO step 3, Init containers (rules 7 and 8).
  // TODO step 4, Sidecars (rules 9 and 10).
  // TODO step 1, Phase (rules 2 and 3).
  // TODO step 2, Stopped containers (rules 4 to 6).
  throw new NotImplemented('step 2: podPhase');
}

/**
 * Returns the condition that Services rely on: can the Pod serve requests? `phase` is the Pod's new phase.
 *
 * Upstream: kubernetes pkg/kubelet/status/generate.go, GeneratePodReadyCondition.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/status/generate.go
 */
export function podReady(pod: Pod, phase: PodPhase): PodCondition {
  // TODO step 5, Ready (rules 11 and 12).
  throw new NotImplemented('step 5: podReady');
}

/**
 * Returns the status to send to the apiserver. `now` is in milliseconds since 1970. Doesn't modify its arguments.
 *
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, generateAPIPodStatus,
 * and pkg/kubelet/status/status_manager.go, updateLastTransitionTime.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/kubelet_pods.go
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/status/status_manager.go
 */
export function nextStatus(pod: Pod, now: number, ended: boolean): PodStatus {
  // TODO step 6, Status updates (rules 13 to 16).
  throw new NotImplemented('step 6: nextStatus');
}

// Provided: everything below is already written.

/** Returns this container's status, or undefined if it has none. */
function findStatus({ status }: Pod, { name }: Container): ContainerStatus | undefined {
  const all = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return all.find((each) => each.name === name);
}

/** Whether this init container is a sidecar, which runs for as long as the Pod does. */
function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always';
}

/** Returns the kubelet's own conditions for a Pod in this phase, without timestamps. */
function ownConditions(pod: Pod, phase: PodPhase): PodCondition[] {
  return [
    initialized(pod, phase),
    podReady(pod, phase),
    containersReady(pod, phase),
    { type: 'PodScheduled', status: 'True' },
  ];
}

// Re-exported from the kit, because other files import them from here.
export {
  containersReady,
  initialized,
  type PodPhase,
  type QosClass,
  qosClass,
  withDefaultRequests,
} from 'course/kit';
