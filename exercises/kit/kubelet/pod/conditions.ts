import type { Container, ContainerStatus, Pod, PodCondition } from '../../kubernetes.ts';

/** Where a Pod is in its lifecycle. (`Unknown` exists in the API but is no longer used.) */
export type PodPhase = 'Pending' | 'Running' | 'Succeeded' | 'Failed';

/**
 * Returns the condition for whether all containers and sidecars are ready. It's false for a finished Pod.
 * Upstream: kubernetes pkg/kubelet/status/generate.go, GenerateContainersReadyCondition.
 */
export function containersReady(pod: Pod, phase: PodPhase): PodCondition {
  const type = 'ContainersReady';
  if (statuses(pod).length === 0) return no(type, 'UnknownContainerStatuses');
  const { unknown, lacking } = sorted(
    pod,
    [...inits(pod).filter(isSidecar), ...pod.spec!.containers],
    ({ ready }) => ready,
  );
  if (phase === 'Failed') return no(type, 'PodFailed');
  if (phase === 'Succeeded' && unknown.length === 0) return no(type, 'PodCompleted');
  const message = told({ unknown, unready: lacking });
  return message ? no(type, 'ContainersNotReady', message) : { type, status: 'True' };
}

/**
 * Returns the condition for whether all init containers are done. It's true once a regular container has started.
 * Upstream: kubernetes pkg/kubelet/status/generate.go, GeneratePodInitializedCondition.
 */
export function initialized(pod: Pod, phase: PodPhase): PodCondition {
  const type = 'Initialized';
  if (inits(pod).length > 0 && statuses(pod).length === 0)
    return no(type, 'UnknownContainerStatuses');
  const { unknown, lacking } = sorted(pod, inits(pod), ({ ready, started }, container) =>
    isSidecar(container) ? started === true : ready,
  );
  if (phase === 'Succeeded' && unknown.length === 0)
    return { type, status: 'True', reason: 'PodCompleted' };
  const message = told({ unknown, incomplete: lacking });
  if (message && !hasStarted(pod)) return no(type, 'ContainersNotInitialized', message);
  return { type, status: 'True' };
}

/**
 * Reports whether a new Pod (no regular container has started) is waiting for a sidecar that is running but not `started`.
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, getPhase.
 */
export function isSidecarStarting(pod: Pod): boolean {
  const isStarting = (status: ContainerStatus | undefined) =>
    status?.state?.running !== undefined && status.started !== true;
  const sidecars = inits(pod).filter(isSidecar);
  return sidecars.some((sidecar) => isStarting(statusOf(pod, sidecar))) && !hasStarted(pod);
}

/** Reports whether any of `containers` is running or terminated. A waiting one doesn't count, even if it ran before. */
function hasStarted(pod: Pod): boolean {
  return pod.spec!.containers.some((container) => {
    const state = statusOf(pod, container)?.state;
    return state?.running !== undefined || state?.terminated !== undefined;
  });
}

function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always';
}

function inits({ spec }: Pod): Container[] {
  return spec!.initContainers ?? [];
}

function statuses({ status }: Pod): ContainerStatus[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
}

function statusOf(pod: Pod, { name }: Container): ContainerStatus | undefined {
  return statuses(pod).find((status) => status.name === name);
}

/** Returns the names of the containers that have no status, and of those whose status isn't `good`. */
function sorted(
  pod: Pod,
  containers: readonly Container[],
  good: (status: ContainerStatus, container: Container) => boolean,
): { unknown: string[]; lacking: string[] } {
  const unknown: string[] = [];
  const lacking: string[] = [];
  for (const container of containers) {
    const status = statusOf(pod, container);
    if (!status) unknown.push(container.name);
    else if (!good(status, container)) lacking.push(container.name);
  }
  return { unknown, lacking };
}

/** Formats `containers with unknown status: [a b], containers with unready status: [c]`, or '' if all lists are empty. */
function told(names: Record<string, string[]>): string {
  return Object.entries(names)
    .filter(([, list]) => list.length > 0)
    .map(([what, list]) => `containers with ${what} status: [${list.join(' ')}]`)
    .join(', ');
}

function no(type: string, reason: string, message?: string): PodCondition {
  return { type, status: 'False', reason, ...(message && { message }) };
}
