import {
  type Container,
  type ContainerState,
  type ContainerStatus,
  formatTime,
  type Pod,
  type Probe,
} from 'course/kit';

/** The time at which test containers start, in epoch milliseconds. `later` is an hour after it. */
export const start = 1735689600000;
export const later = start + 3_600_000;

export type ProbeKind = 'startup' | 'liveness' | 'readiness';

/** Creates a container with a single probe. */
export function containerWith(
  type: ProbeKind,
  probe: Probe = {},
  overrides: Partial<Container> = {},
) {
  return { name: 'app', [`${type}Probe`]: probe, ...overrides } as Container;
}

export const running: ContainerState = { running: { startedAt: formatTime(start) } };
export const waiting: ContainerState = { waiting: { reason: 'CrashLoopBackOff' } };
export const terminated: ContainerState = { terminated: { exitCode: 1 } };

/** A deletionTimestamp marks the end of the grace period, so it's in the future. */
const gracePeriodEnd = '2099-01-01T00:00:00Z';

/** The Pod fields that affect a probe worker. */
export interface PodOptions {
  readonly id?: string;
  readonly state?: ContainerState;
  readonly started?: boolean;
  readonly phase?: string;
  readonly restartPolicy?: string;
  readonly deleted?: boolean;
  /** The Pod's start time, which can be long before the container's. */
  readonly startTime?: string;
  /** Extra container status fields. */
  readonly statusOverrides?: Partial<ContainerStatus>;
}

/** Creates a Pod with one container, `app`, which is running and started by default. */
export function podWith(options: PodOptions = {}): Pod {
  const { id = 'a', state = running, started = true, phase, restartPolicy, deleted } = options;
  const { startTime, statusOverrides } = options;
  // Include only what a worker reads, so that the relevant fields stand out in a failure message.
  const entry = {
    name: 'app',
    containerID: id,
    started,
    state,
    ...statusOverrides,
  } as ContainerStatus;
  return {
    ...(deleted && { metadata: { deletionTimestamp: gracePeriodEnd } }),
    ...(restartPolicy && { spec: { restartPolicy, containers: [] } }),
    status: {
      ...(phase && { phase }),
      ...(startTime && { startTime }),
      containerStatuses: [entry],
    },
  };
}

/**
 * Adds two containers with names similar to `app`. For a sidecar, `app` is listed among the init
 * containers.
 */
export function withOtherContainers({ status, ...rest }: Pod, isSidecar: boolean): Pod {
  const app = status!.containerStatuses![0]!;
  const [app2, ap] = ['app2', 'ap'].map(
    (name) => ({ ...app, name, containerID: name, state: waiting }) as ContainerStatus,
  ) as [ContainerStatus, ContainerStatus];
  const statuses = isSidecar
    ? { containerStatuses: [app2], initContainerStatuses: [ap, app] }
    : { containerStatuses: [app2, app, ap] };
  return { ...rest, status: { ...status, ...statuses } };
}
