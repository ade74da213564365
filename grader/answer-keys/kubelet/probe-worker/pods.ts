import {
  type Container,
  type ContainerState,
  type ContainerStatus,
  formatTime,
  type Pod,
  type Probe,
} from 'course/kit';

/** When the containers of these tests start, and a moment well after it. */
export const start = 1735689600000;
export const later = start + 3_600_000;

export type Type = 'startup' | 'liveness' | 'readiness';

/** A container with one probe. */
export function containerWith(type: Type, probe: Probe = {}, more: Partial<Container> = {}) {
  return { name: 'app', [`${type}Probe`]: probe, ...more } as Container;
}

export const running: ContainerState = { running: { startedAt: formatTime(start) } };
export const waiting: ContainerState = { waiting: { reason: 'CrashLoopBackOff' } };
export const terminated: ContainerState = { terminated: { exitCode: 1 } };

/** The deletionTimestamp says until when the containers have time to end, so it is in the future. */
const endOfGrace = '2099-01-01T00:00:00Z';

/** What of a Pod matters to a worker. */
export interface Seen {
  readonly id?: string;
  readonly state?: ContainerState;
  readonly started?: boolean;
  readonly phase?: string;
  readonly restartPolicy?: string;
  readonly deleted?: boolean;
  /** When the Pod was started, which can be long before its container. */
  readonly startTime?: string;
  /** Other fields of the container's status. */
  readonly more?: Partial<ContainerStatus>;
}

/** A Pod whose container `app` is seen like this: running and started unless said otherwise. */
export function podWith(seen: Seen = {}): Pod {
  const { id = 'a', state = running, started = true, phase, restartPolicy, deleted } = seen;
  const { startTime, more } = seen;
  // No more than a worker looks at: what decides must not drown when a failed test tells its calls.
  const entry = { name: 'app', containerID: id, started, state, ...more } as ContainerStatus;
  return {
    ...(deleted && { metadata: { deletionTimestamp: endOfGrace } }),
    ...(restartPolicy && { spec: { restartPolicy, containers: [] } }),
    status: {
      ...(phase && { phase }),
      ...(startTime && { startTime }),
      containerStatuses: [entry],
    },
  };
}

/** The same Pod with two more containers, whose names are like that of ours. A sidecar stands among the init containers. */
export function withNeighbours({ status, ...rest }: Pod, isSidecar: boolean): Pod {
  const own = status!.containerStatuses![0]!;
  const [app2, ap] = ['app2', 'ap'].map(
    (name) => ({ ...own, name, containerID: name, state: waiting }) as ContainerStatus,
  ) as [ContainerStatus, ContainerStatus];
  const statuses = isSidecar
    ? { containerStatuses: [app2], initContainerStatuses: [ap, own] }
    : { containerStatuses: [app2, own, ap] };
  return { ...rest, status: { ...status, ...statuses } };
}
