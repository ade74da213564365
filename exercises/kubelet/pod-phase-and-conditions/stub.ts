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

/** How far a container is. `restarting`: it has ended with 0, and waits to be started again. */
type Stage = 'not started' | 'running' | 'succeeded' | 'failed' | 'restarting';

/** What the status of a container comes to. Without a status, nothing is known of the container. */
function stageOf(status: ContainerStatus | undefined): Stage {
  // TODO step 1, Phase (rule 1).
  throw new NotImplemented('step 1: stageOf');
}

/**
 * The phase, from the Pod's spec and the statuses of its containers. The phase that the Pod had does not matter.
 * `ended`: the kubelet has stopped the Pod for good, and starts nothing in it again.
 *
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, getPhase.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/kubelet_pods.go
 */
export function podPhase(pod: Pod, ended: boolean): PodPhase {
  const { containers, initContainers = [], restartPolicy = 'Always' } = pod.spec!;
  const stagesOf = (list: readonly Container[]) =>
    list.map((container) => stageOf(findStatus(pod, container)));
  const main = stagesOf(containers);

  // TODO step 3, Before it starts (rules 7 and 8).
  // TODO step 4, Sidecars (rules 9 and 10).
  // TODO step 1, Phase (rules 2 and 3).
  // TODO step 2, When it ends (rules 4 to 6).
  throw new NotImplemented('step 2: podPhase');
}

/**
 * The condition on which Services rely: can the Pod answer requests? `phase` is the Pod's new phase.
 *
 * Upstream: kubernetes pkg/kubelet/status/generate.go, GeneratePodReadyCondition.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/status/generate.go
 */
export function podReady(pod: Pod, phase: PodPhase): PodCondition {
  // TODO step 5, Ready (rules 11 and 12).
  throw new NotImplemented('step 5: podReady');
}

/**
 * The status that the kubelet sends to the apiserver. `now` is in milliseconds since 1970. The arguments are not changed.
 *
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, generateAPIPodStatus,
 * and pkg/kubelet/status/status_manager.go, updateLastTransitionTime.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/kubelet_pods.go
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/status/status_manager.go
 */
export function nextStatus(pod: Pod, now: number, ended: boolean): PodStatus {
  // TODO step 6, The next status (rules 13 to 16).
  throw new NotImplemented('step 6: nextStatus');
}

// Given: all that follows is finished.

/** The status of this container, undefined if there is none. */
function findStatus({ status }: Pod, { name }: Container): ContainerStatus | undefined {
  const all = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return all.find((each) => each.name === name);
}

/** Is this init container a sidecar, which runs as long as the Pod does? */
function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always';
}

/** The kubelet's own conditions for a Pod in this phase, without their times. */
function ownConditions(pod: Pod, phase: PodPhase): PodCondition[] {
  return [
    initialized(pod, phase),
    podReady(pod, phase),
    containersReady(pod, phase),
    { type: 'PodScheduled', status: 'True' },
  ];
}

// From the kit, for other files that import them from here.
export {
  containersReady,
  initialized,
  type PodPhase,
  type QosClass,
  qosClass,
  withDefaultRequests,
} from 'course/kit';
