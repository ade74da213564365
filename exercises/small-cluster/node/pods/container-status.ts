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
import type { Obstacle } from './obstacle.ts';

/**
 * A container as the API tells it, from what the runtime knows. `started` and `ready` are false: the probes have not been asked.
 * `obstacle`: why its next start has to wait.
 */
export function containerStatus(
  pod: Pod,
  { name, image = '' }: Container,
  { containers }: DetailedPodStatus,
  obstacle: Obstacle | undefined,
): ContainerStatus {
  // One that is on its way has no state of its own yet.
  const [run, before] = containers.filter((each) => each.name === name && each.state !== 'Created');
  const common = { name, image, imageID: image, ready: false, started: false };
  if (!run) {
    const known = findKnown(pod, name);
    if (known?.state?.terminated) return known;
    const reason = pod.spec?.initContainers?.length ? 'PodInitializing' : 'ContainerCreating';
    return { ...common, restartCount: 0, state: waiting(obstacle ?? { reason }) };
  }
  const ended = terminated(run);
  const last = ended && obstacle ? ended : before && terminated(before);
  const stopped = ended && (obstacle ? waiting(obstacle) : { terminated: ended });
  return {
    ...common,
    containerID: run.id,
    imageID: run.imageID ?? image,
    restartCount: run.restartCount,
    state: stopped ?? running(run),
    ...(last && { lastState: { terminated: last } }),
  };
}

/** What was told of it last. Of a container that has ended, the runtime can have forgotten. */
function findKnown({ status }: Pod, name: string): ContainerStatus | undefined {
  const all = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  return all.find((each) => each.name === name);
}

function waiting({ reason, message }: Pick<ContainerStateWaiting, 'reason' | 'message'>) {
  return { waiting: { reason, ...(message !== undefined && { message }) } };
}

function running({ startedAt = 0 }: RuntimeContainer): ContainerState {
  return { running: { startedAt: formatTime(startedAt) } };
}

function terminated(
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
