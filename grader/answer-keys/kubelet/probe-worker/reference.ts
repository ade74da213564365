import {
  type Container,
  type ContainerStatus,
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
 */
export class ProbeWorker {
  readonly #type: ProbeType;
  readonly #container: Container;
  readonly #probe: FullProbe;
  #containerID = '';
  #result: ProbeResult | undefined;
  #last: Answer | undefined;
  #streak = 0;
  #isOnHold = false;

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
    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return false;
    const status = findStatus(pod, this.#container.name);
    if (!status?.containerID) return true;
    if (status.containerID !== this.#containerID) this.#track(status.containerID);
    if (this.#isOnHold) return true;
    const { running, terminated } = status.state ?? {};
    if (!running) {
      this.#result = 'failure';
      return !terminated || this.#willRestart(pod);
    }
    if (pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness') {
      this.#result = 'success';
      return false;
    }
    if (this.#isDelayed(running.startedAt, now)) return true;
    // Until the container has started, only the startup probe runs. After that, only the others do.
    if ((status.started === true) === (this.#type === 'startup')) return true;
    this.#count(runProbe(ask));
    return true;
  }

  /** Starts over, because the old container's result says nothing about the new one. */
  #track(containerID: string): void {
    this.#containerID = containerID;
    this.#result = firstResult[this.#type];
    this.#isOnHold = false;
  }

  #willRestart(pod: Pod): boolean {
    return pod.spec?.restartPolicy !== 'Never' || this.#container.restartPolicy === 'Always';
  }

  #isDelayed(startedAt: string | undefined, now: number): boolean {
    if (startedAt === undefined) return false;
    return now - parseTime(startedAt) < this.#probe.initialDelaySeconds * 1000;
  }

  #count(answer: Answer | undefined): void {
    if (answer === undefined) return;
    this.#streak = answer === this.#last ? this.#streak + 1 : 1;
    this.#last = answer;
    const { successThreshold, failureThreshold } = this.#probe;
    if (this.#streak < (answer === 'success' ? successThreshold : failureThreshold)) return;
    this.#result = answer;
    if (this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure'))
      this.#hold();
  }

  /** The container has started or is about to be killed, so leave it alone. The next one starts a new streak. */
  #hold(): void {
    this.#isOnHold = true;
    this.#streak = 0;
  }
}

/** A container is alive until proven dead, and unready until proven ready. Those are the safer ways to be wrong. */
const firstResult = { liveness: 'success', readiness: 'failure', startup: 'unknown' } as const;

/** Returns undefined if the probe couldn't run, which says nothing about the container. */
function runProbe(ask: () => Answer): Answer | undefined {
  try {
    return ask();
  } catch {
    return undefined;
  }
}

/**
 * Returns the status with `started` and `ready` set from the probe results.
 */
export function withProbeResults(
  container: Container,
  status: ContainerStatus,
  results: ProbeResults,
): ContainerStatus {
  const hasPassed = (type: ProbeType) =>
    container[`${type}Probe`] === undefined ||
    results(type, status.containerID ?? '') === 'success';
  const started = status.state?.running !== undefined && hasPassed('startup');
  return { ...status, started, ready: started && hasPassed('readiness') };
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
