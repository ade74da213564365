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

/** What one try says. */
export type Answer = 'success' | 'failure';

/**
 * Asks one question about one container, again and again. Each new container with the same name is asked, too.
 */
export class ProbeWorker {
  readonly #type: ProbeType;
  readonly #container: Container;
  readonly #probe: FullProbe;
  #containerID = '';
  #result: ProbeResult | undefined;
  #last: Answer | undefined;
  #inRow = 0;
  #isOnHold = false;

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
    if (pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return false;
    const status = findStatus(pod, this.#container.name);
    if (!status?.containerID) return true;
    if (status.containerID !== this.#containerID) this.#meet(status.containerID);
    if (this.#isOnHold) return true;
    const { running, terminated } = status.state ?? {};
    if (!running) {
      this.#result = 'failure';
      return !terminated || this.#startsAgain(pod);
    }
    if (pod.metadata?.deletionTimestamp !== undefined && this.#type !== 'readiness') {
      this.#result = 'success';
      return false;
    }
    if (this.#isDelayed(running.startedAt, now)) return true;
    // Until the container is started, only the startup probe asks. From then on, only the others ask.
    if ((status.started === true) === (this.#type === 'startup')) return true;
    this.#count(answerOf(ask));
    return true;
  }

  /** What the worker believed of the old container says nothing about the new one. */
  #meet(containerID: string): void {
    this.#containerID = containerID;
    this.#result = firstResult[this.#type];
    this.#isOnHold = false;
  }

  #startsAgain(pod: Pod): boolean {
    return pod.spec?.restartPolicy !== 'Never' || this.#container.restartPolicy === 'Always';
  }

  #isDelayed(startedAt: string | undefined, now: number): boolean {
    if (startedAt === undefined) return false;
    return now - parseTime(startedAt) < this.#probe.initialDelaySeconds * 1000;
  }

  #count(answer: Answer | undefined): void {
    if (answer === undefined) return;
    this.#inRow = answer === this.#last ? this.#inRow + 1 : 1;
    this.#last = answer;
    const { successThreshold, failureThreshold } = this.#probe;
    if (this.#inRow < (answer === 'success' ? successThreshold : failureThreshold)) return;
    this.#result = answer;
    if (this.#type === 'startup' || (this.#type === 'liveness' && answer === 'failure'))
      this.#hold();
  }

  /** The container has started, or the kubelet will kill it: do not disturb it, and count from one with the next. */
  #hold(): void {
    this.#isOnHold = true;
    this.#inRow = 0;
  }
}

/** A container is alive until shown dead, and not ready until shown ready. Both do less harm if they are wrong. */
const firstResult = { liveness: 'success', readiness: 'failure', startup: 'unknown' } as const;

/** Undefined if the try was not possible: that says nothing about the container. */
function answerOf(ask: () => Answer): Answer | undefined {
  try {
    return ask();
  } catch {
    return undefined;
  }
}

/**
 * The status with `started` and `ready` as the probes have found.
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
