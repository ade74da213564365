import {
  type Container,
  type ContainerStatus,
  NotImplemented,
  type Pod,
  type Probe,
  type ProbeResult,
  type ProbeResults,
  type ProbeType,
  parseTime,
} from 'course/kit';

/** What one try says. */
export type Answer = 'success' | 'failure';

/**
 * Asks one question about one container, again and again. Each new container with the same name is asked, too.
 *
 * Upstream: kubernetes pkg/kubelet/prober/worker.go, doProbe.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/prober/worker.go
 */
export class ProbeWorker {
  readonly #type: ProbeType;
  readonly #container: Container;
  readonly #probe: FullProbe;
  #containerID = '';
  #result: ProbeResult | undefined;

  /** `container` is that of the Pod's spec. It has a probe of this type. */
  constructor(type: ProbeType, container: Container) {
    this.#type = type;
    this.#container = container;
    this.#probe = withDefaults(container[`${type}Probe`] ?? {});
  }

  /** The container that the worker knows, for example `containerd://4f1a`. Before the first, it is ''. */
  get containerID(): string {
    return this.#containerID;
  }

  /** What the worker believes about that container. Before the first, it is undefined. */
  get result(): ProbeResult | undefined {
    return this.#result;
  }

  /**
   * One round. `pod` is the Pod as it is now, with its status. `now` is in milliseconds. `ask` makes one try; it throws if
   * this was not possible. False: the work is over, and nobody calls `tick` again.
   */
  tick(pod: Pod, now: number, ask: () => Answer): boolean {
    // TODO step 3, The life of a container (rule 6).
    const status = findStatus(pod, this.#container.name);
    if (!status?.containerID) return true;
    // TODO step 1, In a row (rule 1): is this a new container?
    // TODO step 4, On hold (rules 10 and 11).
    // TODO step 3, The life of a container (rules 7 to 9).
    // TODO step 2, When to ask (rules 4 and 5).
    // TODO step 1, In a row (rules 2 and 3): ask, and count the answer.
    throw new NotImplemented('step 1: tick');
  }
}

/**
 * The status with `started` and `ready` as the probes have found.
 *
 * Upstream: kubernetes pkg/kubelet/prober/prober_manager.go, UpdatePodStatus and isContainerStarted.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/kubelet/prober/prober_manager.go
 */
export function withProbeResults(
  container: Container,
  status: ContainerStatus,
  results: ProbeResults,
): ContainerStatus {
  // TODO step 5, Started and ready (rules 12 and 13).
  throw new NotImplemented('step 5: withProbeResults');
}

// Given: all that follows is finished.

/** The status of the container with this name. A sidecar has its status among those of the init containers. */
export function findStatus({ status }: Pod, name: string): ContainerStatus | undefined {
  const isOwn = (each: ContainerStatus) => each.name === name && Boolean(each.containerID);
  return status?.containerStatuses?.find(isOwn) ?? status?.initContainerStatuses?.find(isOwn);
}

/** A probe that says everything about its times and thresholds. */
export type FullProbe = Probe &
  Readonly<
    Record<
      | 'periodSeconds'
      | 'timeoutSeconds'
      | 'successThreshold'
      | 'failureThreshold'
      | 'initialDelaySeconds',
      number
    >
  >;

/** A copy of the probe. What is absent or 0 has its default. */
export function withDefaults(probe: Probe): FullProbe {
  return {
    ...probe,
    periodSeconds: probe.periodSeconds || 10,
    timeoutSeconds: probe.timeoutSeconds || 1,
    successThreshold: probe.successThreshold || 1,
    failureThreshold: probe.failureThreshold || 3,
    initialDelaySeconds: probe.initialDelaySeconds || 0,
  };
}

/** The end of one try: an HTTP status, an exit code, a TCP connection, a gRPC health status, or no answer in time. */
export type Outcome =
  | { readonly httpStatus: number }
  | { readonly exitCode: number }
  | { readonly connected: boolean }
  | { readonly health: 'UNKNOWN' | 'SERVING' | 'NOT_SERVING' | 'SERVICE_UNKNOWN' }
  | { readonly timedOut: true };

/** Was this try a success? A redirect is one, because the container has answered. */
export function resultOf(outcome: Outcome): Answer {
  const isGood =
    ('httpStatus' in outcome && outcome.httpStatus >= 200 && outcome.httpStatus < 400) ||
    ('exitCode' in outcome && outcome.exitCode === 0) ||
    ('connected' in outcome && outcome.connected) ||
    ('health' in outcome && outcome.health === 'SERVING');
  return isGood ? 'success' : 'failure';
}
