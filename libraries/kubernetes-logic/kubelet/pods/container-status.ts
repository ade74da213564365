import {
  type Container,
  type ContainerState,
  type ContainerStateTerminated,
  type ContainerStateWaiting,
  type ContainerStatus,
  formatTime,
  type Pod,
  type RuntimeContainer,
} from 'course/kit';
import type { DetailedPodStatus } from '../container-runtime.ts';
import type { WaitReason } from './wait-reason.ts';

/**
 * Builds a container's API status from the runtime's state. `started` and `ready` are false,
 * because probe results are applied later. `waitReason` is why its next start is delayed.
 */
export function containerStatus(
  pod: Pod,
  { name, image = '' }: Container,
  { containers }: DetailedPodStatus,
  waitReason: WaitReason | undefined,
): ContainerStatus {
  // A run that is still being created has no state of its own yet.
  const [run, previousRun] = containers.filter(
    (each) => each.name === name && each.state !== 'Created',
  );
  const common = { name, image, imageID: image, ready: false, started: false };
  if (!run) {
    const reported = findReportedStatus(pod, name);
    if (reported?.state?.terminated) return reported;
    const reason = pod.spec?.initContainers?.length ? 'PodInitializing' : 'ContainerCreating';
    return { ...common, restartCount: 0, state: waitingState(waitReason ?? { reason }) };
  }
  const termination = toTerminated(run);
  const lastTermination =
    termination && waitReason ? termination : previousRun && toTerminated(previousRun);
  const stoppedState =
    termination && (waitReason ? waitingState(waitReason) : { terminated: termination });
  return {
    ...common,
    containerID: run.id,
    imageID: run.imageID ?? image,
    restartCount: run.restartCount,
    state: stoppedState ?? runningState(run),
    ...(lastTermination && { lastState: { terminated: lastTermination } }),
  };
}

/**
 * Returns the container's last reported status, since the runtime may have forgotten a container
 * that exited.
 */
function findReportedStatus({ status }: Pod, name: string): ContainerStatus | undefined {
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  return statuses.find((each) => each.name === name);
}

function waitingState({ reason, message }: Pick<ContainerStateWaiting, 'reason' | 'message'>) {
  return { waiting: { reason, ...(message !== undefined && { message }) } };
}

function runningState({ startedAt = 0 }: RuntimeContainer): ContainerState {
  return { running: { startedAt: formatTime(startedAt) } };
}

function toTerminated(
  run: DetailedPodStatus['containers'][number],
): ContainerStateTerminated | undefined {
  if (run.state !== 'Exited') return undefined;
  const { id, startedAt = 0, finishedAt = 0, exitCode = 0, reason, message } = run;
  return {
    containerID: id,
    exitCode,
    reason,
    ...(message && { message }),
    startedAt: formatTime(startedAt),
    finishedAt: formatTime(finishedAt),
  };
}
