import {
  type Container,
  type ContainerStatus,
  containersReady,
  formatTime,
  initialized,
  isSidecarStarting,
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
  const { running, terminated, waiting } = status?.state ?? {};
  if (running) return 'running';
  const end = terminated ?? (waiting && status?.lastState?.terminated);
  if (!end) return 'not started';
  if (end.exitCode !== 0) return 'failed';
  return terminated ? 'succeeded' : 'restarting';
}

/**
 * Computes the phase from the Pod's spec and container statuses. The previous phase doesn't matter.
 * `ended` means that the kubelet has stopped the Pod permanently and won't restart anything in it.
 *
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, getPhase.
 */
export function podPhase(pod: Pod, ended: boolean): PodPhase {
  const { containers, initContainers = [], restartPolicy = 'Always' } = pod.spec!;
  const stagesOf = (list: readonly Container[]) =>
    list.map((container) => stageOf(findStatus(pod, container)));
  const main = stagesOf(containers);

  const inits = stagesOf(initContainers.filter((container) => !isSidecar(container)));
  if (restartPolicy === 'Never' && inits.includes('failed')) return 'Failed';
  if (inits.includes('not started') || inits.includes('running')) return 'Pending';
  if (isSidecarStarting(pod)) return 'Pending';

  const all = [...main, ...stagesOf(initContainers.filter(isSidecar))];
  if (all.includes('not started')) return 'Pending';
  if (all.includes('running')) return 'Running';

  // All have stopped. A sidecar's exit code says nothing about whether the work succeeded.
  const succeeded = main.every((stage) => stage === 'succeeded');
  if (restartPolicy === 'Always' && !ended) return 'Running';
  if (succeeded) return 'Succeeded';
  return restartPolicy === 'Never' || ended ? 'Failed' : 'Running';
}

/**
 * Returns the condition that Services rely on: can the Pod serve requests? `phase` is the Pod's new phase.
 *
 * Upstream: kubernetes pkg/kubelet/status/generate.go, GeneratePodReadyCondition.
 */
export function podReady(pod: Pod, phase: PodPhase): PodCondition {
  const type = 'Ready';
  const containers = containersReady(pod, phase);
  if (containers.status !== 'True') return { ...containers, type };
  const conditions = pod.status?.conditions ?? [];
  const isOpen = (gate: string) =>
    conditions.some((condition) => condition.type === gate && condition.status === 'True');
  const gates = (pod.spec!.readinessGates ?? []).map(({ conditionType }) => conditionType);
  const closed = gates.filter((gate) => !isOpen(gate));
  if (closed.length === 0) return { type, status: 'True' };
  return {
    type,
    status: 'False',
    reason: 'ReadinessGatesNotReady',
    message: `these readiness gates are not "True": ${closed.join(', ')}`,
  };
}

/**
 * Returns the status to send to the apiserver. `now` is in milliseconds since 1970. Doesn't modify its arguments.
 *
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, generateAPIPodStatus,
 * and pkg/kubelet/status/status_manager.go, updateLastTransitionTime.
 */
export function nextStatus(pod: Pod, now: number, ended: boolean): PodStatus {
  const { phase: before, conditions = [], qosClass: promised = qosClass(pod) } = pod.status!;
  const phase = before === 'Succeeded' || before === 'Failed' ? before : podPhase(pod, ended);
  const own = ownConditions(pod, phase).map((condition) => {
    const old = conditions.find(({ type }) => type === condition.type);
    // Clients use this timestamp to tell how long a Pod has been ready.
    const since = old?.status === condition.status ? old.lastTransitionTime : undefined;
    return { ...condition, lastTransitionTime: since ?? formatTime(now) };
  });
  const others = conditions.filter(({ type }) => !own.some((condition) => condition.type === type));
  return { ...pod.status, phase, qosClass: promised, conditions: [...others, ...own] };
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
