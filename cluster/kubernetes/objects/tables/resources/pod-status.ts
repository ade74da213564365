import type { ContainerStatus, Pod } from 'course/kit';
import { isConditionTrue } from '../../conditions.ts';

/** The container details that `kubectl get pods` shows for a Pod. */
export interface PodSummary {
  /** The STATUS column, such as `Running`, `Init:0/2` or `CrashLoopBackOff`. */
  readonly reason: string;
  readonly ready: number;
  readonly containers: number;
  readonly restarts: number;
  /** When the most recently restarted container exited. */
  readonly restartedAt?: string;
}

/**
 * Summarizes a Pod's state. During initialization, only the init containers count. Afterward, the
 * regular containers and sidecars do.
 * Upstream: pkg/printers/internalversion/printers.go, printPod.
 */
export function summarizePod(pod: Pod): PodSummary {
  const { initContainerStatuses: inits = [], containerStatuses = [] } = pod.status ?? {};
  const sidecars = findSidecars(pod);
  const isSidecar = ({ name }: ContainerStatus) => sidecars.has(name);
  const blockingIndex = inits.findIndex((init) => !isDone(init, isSidecar(init)));
  const reachedInits = blockingIndex < 0 ? inits : inits.slice(0, blockingIndex + 1);
  const isInitialized = blockingIndex < 0 || isConditionTrue(pod, 'Initialized');
  const started = isInitialized ? containerStatuses : [];
  const counted = isInitialized ? [...reachedInits.filter(isSidecar), ...started] : reachedInits;
  const fallbackReason =
    blockingIndex < 0 ? getPhaseReason(pod) : getInitReason(pod, blockingIndex);
  return {
    reason: getDeletionReason(pod) ?? getContainerReason(pod, started) ?? fallbackReason,
    ready: [...reachedInits.filter(isSidecar), ...started].filter(isReady).length,
    containers: (pod.spec?.containers?.length ?? 0) + sidecars.size,
    restarts: counted.reduce((sum, { restartCount }) => sum + restartCount, 0),
    restartedAt: counted.map(getLastExitTime).sort().at(-1),
  };
}

function findSidecars({ spec }: Pod): ReadonlySet<string> {
  const inits = spec?.initContainers ?? [];
  return new Set(
    inits.filter(({ restartPolicy }) => restartPolicy === 'Always').map(({ name }) => name),
  );
}

function isDone({ state, started }: ContainerStatus, sidecar: boolean): boolean {
  return state?.terminated?.exitCode === 0 || (sidecar && started === true);
}

function isReady({ ready, state }: ContainerStatus): boolean {
  return ready && state?.running !== undefined;
}

function getLastExitTime({ lastState }: ContainerStatus): string {
  return lastState?.terminated?.finishedAt ?? '';
}

function getPhaseReason({ status = {} }: Pod): string {
  const gated = status.conditions?.some(
    ({ type, reason }) => type === 'PodScheduled' && reason === 'SchedulingGated',
  );
  return gated ? 'SchedulingGated' : status.reason || status.phase || '';
}

function getInitReason({ spec, status }: Pod, index: number): string {
  const { waiting, terminated } = status?.initContainerStatuses?.[index]?.state ?? {};
  if (terminated) return `Init:${getTerminationReason(terminated)}`;
  if (waiting?.reason && waiting.reason !== 'PodInitializing') return `Init:${waiting.reason}`;
  return `Init:${index}/${spec?.initContainers?.length ?? 0}`;
}

/** Returns the reason of the first container that's waiting or terminated. */
function getContainerReason(pod: Pod, containers: readonly ContainerStatus[]): string | undefined {
  const reason = containers
    .map(
      ({ state }) =>
        state?.waiting?.reason || (state?.terminated && getTerminationReason(state.terminated)),
    )
    .find(Boolean);
  if (reason !== 'Completed' || !containers.some(isReady)) return reason;
  return isConditionTrue(pod, 'Ready') ? 'Running' : 'NotReady';
}

function getTerminationReason(terminated: {
  reason?: string;
  signal?: number;
  exitCode: number;
}): string {
  return (
    terminated.reason ||
    (terminated.signal ? `Signal:${terminated.signal}` : `ExitCode:${terminated.exitCode}`)
  );
}

function getDeletionReason({ metadata, status }: Pod): string | undefined {
  if (!metadata?.deletionTimestamp) return undefined;
  if (status?.reason === 'NodeLost') return 'Unknown';
  return ['Succeeded', 'Failed'].includes(status?.phase ?? '') ? undefined : 'Terminating';
}
