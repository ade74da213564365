import type { ContainerStatus, Pod } from 'course/kit';

/** What the table of Pods says of the containers of one. */
export interface PodSummary {
  /** `Running`, `Init:0/2`, `CrashLoopBackOff`. */
  readonly reason: string;
  readonly ready: number;
  readonly containers: number;
  readonly restarts: number;
  /** When a container ended last before it was started again. */
  readonly restartedAt?: string;
}

/**
 * Sums up the state of a Pod. Until its init containers are done, they alone count; then they count only if they go on
 * running beside the others. Upstream: pkg/printers/internalversion/printers.go, printPod.
 */
export function summarizePod(pod: Pod): PodSummary {
  const { initContainerStatuses: inits = [], containerStatuses = [] } = pod.status ?? {};
  const sidecars = findSidecars(pod);
  const isSidecar = ({ name }: ContainerStatus) => sidecars.has(name);
  const holdsUp = inits.findIndex((init) => !isDone(init, isSidecar(init)));
  const seen = holdsUp < 0 ? inits : inits.slice(0, holdsUp + 1);
  const begun = holdsUp < 0 || hasCondition(pod, 'Initialized');
  const started = begun ? containerStatuses : [];
  const counted = begun ? [...seen.filter(isSidecar), ...started] : seen;
  const first = holdsUp < 0 ? tellPhase(pod) : tellInit(pod, holdsUp);
  return {
    reason: tellDeletion(pod) ?? tellContainers(pod, started) ?? first,
    ready: [...seen.filter(isSidecar), ...started].filter(isReady).length,
    containers: (pod.spec?.containers?.length ?? 0) + sidecars.size,
    restarts: counted.reduce((sum, { restartCount }) => sum + restartCount, 0),
    restartedAt: counted.map(endedAt).sort().at(-1),
  };
}

/** Whether a condition of the Pod is true. */
export function hasCondition({ status }: Pod, type: string): boolean {
  return status?.conditions?.find((each) => each.type === type)?.status === 'True';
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

function endedAt({ lastState }: ContainerStatus): string {
  return lastState?.terminated?.finishedAt ?? '';
}

function tellPhase({ status = {} }: Pod): string {
  const gated = status.conditions?.some(
    ({ type, reason }) => type === 'PodScheduled' && reason === 'SchedulingGated',
  );
  return gated ? 'SchedulingGated' : status.reason || status.phase || '';
}

function tellInit({ spec, status }: Pod, index: number): string {
  const { waiting, terminated } = status?.initContainerStatuses?.[index]?.state ?? {};
  if (terminated) return `Init:${tellEnd(terminated)}`;
  if (waiting?.reason && waiting.reason !== 'PodInitializing') return `Init:${waiting.reason}`;
  return `Init:${index}/${spec?.initContainers?.length ?? 0}`;
}

/** The first container that does not simply run tells how the Pod is. */
function tellContainers(pod: Pod, containers: readonly ContainerStatus[]): string | undefined {
  const reason = containers
    .map(({ state }) => state?.waiting?.reason || (state?.terminated && tellEnd(state.terminated)))
    .find(Boolean);
  if (reason !== 'Completed' || !containers.some(isReady)) return reason;
  return hasCondition(pod, 'Ready') ? 'Running' : 'NotReady';
}

function tellEnd(end: { reason?: string; signal?: number; exitCode: number }): string {
  return end.reason || (end.signal ? `Signal:${end.signal}` : `ExitCode:${end.exitCode}`);
}

function tellDeletion({ metadata, status }: Pod): string | undefined {
  if (!metadata?.deletionTimestamp) return undefined;
  if (status?.reason === 'NodeLost') return 'Unknown';
  return ['Succeeded', 'Failed'].includes(status?.phase ?? '') ? undefined : 'Terminating';
}
