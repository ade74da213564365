import type { Container, ContainerStatus, Pod, PodCondition } from '../../kubernetes.ts';

/** Where a Pod is in its lifecycle. (`Unknown` exists in the API but is no longer used.) */
export type PodPhase = 'Pending' | 'Running' | 'Succeeded' | 'Failed';

/**
 * Returns the condition for whether all containers and sidecars are ready. It's false for a finished Pod.
 * Upstream: kubernetes pkg/kubelet/status/generate.go, GenerateContainersReadyCondition.
 */
export function containersReady(pod: Pod, phase: PodPhase): PodCondition {
  const type = 'ContainersReady';
  if (getStatuses(pod).length === 0) return falseCondition(type, 'UnknownContainerStatuses');
  const { unknown, lacking } = classifyContainers(
    pod,
    [...getInitContainers(pod).filter(isSidecar), ...pod.spec!.containers],
    ({ ready }) => ready,
  );
  if (phase === 'Failed') return falseCondition(type, 'PodFailed');
  if (phase === 'Succeeded' && unknown.length === 0) return falseCondition(type, 'PodCompleted');
  const message = formatMessage({ unknown, unready: lacking });
  return message ? falseCondition(type, 'ContainersNotReady', message) : { type, status: 'True' };
}

/**
 * Returns the condition for whether all init containers are done. It's true once a regular container has started.
 * Upstream: kubernetes pkg/kubelet/status/generate.go, GeneratePodInitializedCondition.
 */
export function initialized(pod: Pod, phase: PodPhase): PodCondition {
  const type = 'Initialized';
  if (getInitContainers(pod).length > 0 && getStatuses(pod).length === 0)
    return falseCondition(type, 'UnknownContainerStatuses');
  const { unknown, lacking } = classifyContainers(
    pod,
    getInitContainers(pod),
    ({ ready, started }, container) => (isSidecar(container) ? started === true : ready),
  );
  if (phase === 'Succeeded' && unknown.length === 0)
    return { type, status: 'True', reason: 'PodCompleted' };
  const message = formatMessage({ unknown, incomplete: lacking });
  if (message && !hasStarted(pod)) return falseCondition(type, 'ContainersNotInitialized', message);
  return { type, status: 'True' };
}

/**
 * Reports whether a new Pod (no regular container has started) is waiting for a sidecar that is running but not `started`.
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, getPhase.
 */
export function isSidecarStarting(pod: Pod): boolean {
  const isStarting = (status: ContainerStatus | undefined) =>
    status?.state?.running !== undefined && status.started !== true;
  const sidecars = getInitContainers(pod).filter(isSidecar);
  return sidecars.some((sidecar) => isStarting(findStatus(pod, sidecar))) && !hasStarted(pod);
}

/** Reports whether any of `containers` is running or terminated. A waiting one doesn't count, even if it ran before. */
function hasStarted(pod: Pod): boolean {
  return pod.spec!.containers.some((container) => {
    const state = findStatus(pod, container)?.state;
    return state?.running !== undefined || state?.terminated !== undefined;
  });
}

function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always';
}

function getInitContainers({ spec }: Pod): Container[] {
  return spec!.initContainers ?? [];
}

function getStatuses({ status }: Pod): ContainerStatus[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
}

function findStatus(pod: Pod, { name }: Container): ContainerStatus | undefined {
  return getStatuses(pod).find((status) => status.name === name);
}

/**
 * Returns the names of the containers that have no status, and of those whose status fails `isOk`.
 */
function classifyContainers(
  pod: Pod,
  containers: readonly Container[],
  isOk: (status: ContainerStatus, container: Container) => boolean,
): { unknown: string[]; lacking: string[] } {
  const unknown: string[] = [];
  const lacking: string[] = [];
  for (const container of containers) {
    const status = findStatus(pod, container);
    if (!status) unknown.push(container.name);
    else if (!isOk(status, container)) lacking.push(container.name);
  }
  return { unknown, lacking };
}

/** Formats `containers with unknown status: [a b], containers with unready status: [c]`, or '' if all lists are empty. */
function formatMessage(names: Record<string, string[]>): string {
  return Object.entries(names)
    .filter(([, list]) => list.length > 0)
    .map(([kind, list]) => `containers with ${kind} status: [${list.join(' ')}]`)
    .join(', ');
}

function falseCondition(type: string, reason: string, message?: string): PodCondition {
  return { type, status: 'False', reason, ...(message && { message }) };
}
