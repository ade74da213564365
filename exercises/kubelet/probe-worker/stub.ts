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

/** The answer from one probe attempt. */
export type Answer = 'success' | 'failure';

/**
 * Runs one probe repeatedly against one container, and against each new container with the same name.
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

  /** `container` comes from the Pod's spec, and has a probe of this type. */
  constructor(type: ProbeType, container: Container) {
    this.#type = type;
    this.#container = container;
    this.#probe = withDefaults(container[`${type}Probe`] ?? {});
  }

  /** The ID of the container being probed, such as `containerd://4f1a`, or '' until the worker has seen one. */
  get containerID(): string {
    return this.#containerID;
  }

  /** The current result for that container, or undefined until the worker has seen one. */
  get result(): ProbeResult | undefined {
    return this.#result;
  }

  /**
   * Runs one round. `pod` is the current Pod, with its status, and `now` is in milliseconds. `ask` runs the probe once,
   * and throws if it can't. Returns false when the work is done, after which `tick` isn't called again.
   */
  tick(pod: Pod, now: number, ask: () => Answer): boolean {
    // TODO step 3, Container lifecycle (rule 6).
    const status = findStatus(pod, this.#container.name);
    if (!status?.containerID) return true;
    // TODO step 1, Thresholds (rule 1): is this a new container?
    // TODO step 4, On hold (rules 10 and 11).
    // TODO step 3, Container lifecycle (rules 7 to 9).
    // TODO step 2, When to probe (rules 4 and 5).
    // TODO step 1, Thresholds (rules 2 and 3): run the probe and count the answer.
    throw new NotImplemented('step 1: tick');
  }
}

/**
 * Returns the status with `started` and `ready` set from the probe results.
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

// Provided: everything below is already written.

/** Returns the named container's status. A sidecar's status is listed with those of the init containers. */
export function findStatus({ status }: Pod, name: string): ContainerStatus | undefined {
  const isOwn = (each: ContainerStatus) => each.name === name && Boolean(each.containerID);
  return status?.containerStatuses?.find(isOwn) ?? status?.initContainerStatuses?.find(isOwn);
}

/** A probe with all of its timings and thresholds set. */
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

/** Returns a copy of the probe, with defaults for the fields that are missing or 0. */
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

/** The outcome of one attempt: an HTTP status, an exit code, a TCP connection, a gRPC health status or a timeout. */
export type Outcome =
  | { readonly httpStatus: number }
  | { readonly exitCode: number }
  | { readonly connected: boolean }
  | { readonly health: 'UNKNOWN' | 'SERVING' | 'NOT_SERVING' | 'SERVICE_UNKNOWN' }
  | { readonly timedOut: true };

/** Classifies an attempt as a success or failure. A redirect is a success, because the container responded. */
export function resultOf(outcome: Outcome): Answer {
  const isGood =
    ('httpStatus' in outcome && outcome.httpStatus >= 200 && outcome.httpStatus < 400) ||
    ('exitCode' in outcome && outcome.exitCode === 0) ||
    ('connected' in outcome && outcome.connected) ||
    ('health' in outcome && outcome.health === 'SERVING');
  return isGood ? 'success' : 'failure';
}
