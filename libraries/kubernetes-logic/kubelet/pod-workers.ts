import type { Clock, Container, Pod, ProbeType, Stored } from 'course/kit';
import { PodAdmission } from './admission/pod-admission.ts';
import { isRejected, rejectedStatus } from './admission/rejection.ts';
import type { ContainerRuntime } from './container-runtime.ts';
import { kubeletEvents } from './kubelet-event.ts';
import type { KubeletParts, PodActionsPart } from './kubelet-parts.ts';
import type { NodeOptions } from './node-options.ts';
import { PodWorker, type RoundResult } from './pods/pod-worker.ts';
import type { ProbeResponse } from './probes/probe-response.ts';

/** Runs a probe against a container. Throws if the probe couldn't be run at all. */
export type ProbeRunner = (
  pod: Stored<Pod>,
  container: Container,
  type: ProbeType,
) => ProbeResponse;

/** The result of one round for one Pod. */
export interface PodReport extends Omit<RoundResult, 'ended'> {
  /** The Pod that was passed in. */
  readonly pod: Stored<Pod>;
  /**
   * Whether the Pod is being deleted and has fully stopped, so it can be removed with a grace
   * period of 0.
   */
  readonly gone: boolean;
}

/**
 * The part of a kubelet that runs Pods, built from the exercises' modules. It has no timer: each
 * call to `work` is one round, about a second of a real kubelet's time. Only the runtime knows
 * what's running, so creating a new instance on the same runtime simulates a kubelet restart.
 */
export class PodWorkers {
  readonly #parts: KubeletParts;
  readonly #clock: Clock;
  readonly #runtime: ContainerRuntime;
  readonly #runProbe: ProbeRunner;
  readonly #nodeOptions: NodeOptions;
  readonly #admission: PodAdmission | undefined;
  readonly #backOff: InstanceType<PodActionsPart['CrashLoopBackOff']>;
  readonly #workers = new Map<string, PodWorker>();

  constructor(
    parts: KubeletParts,
    clock: Clock,
    runtime: ContainerRuntime,
    runProbe: ProbeRunner = () => 'success',
    nodeOptions: NodeOptions = {},
  ) {
    this.#parts = parts;
    this.#clock = clock;
    this.#runtime = runtime;
    this.#runProbe = runProbe;
    this.#nodeOptions = nodeOptions;
    const { allocatable } = nodeOptions;
    this.#admission = allocatable && new PodAdmission(allocatable, runtime.pods());
    this.#backOff = new parts.actions.CrashLoopBackOff();
  }

  /**
   * Runs one round. `pods` holds the Pods bound to this node, as the apiserver has them. Anything
   * else that is running gets stopped.
   */
  work(pods: readonly Stored<Pod>[]): PodReport[] {
    const desiredUids = new Set(pods.map(({ metadata }) => metadata.uid));
    for (const uid of this.#runtime.pods()) {
      if (!desiredUids.has(uid)) this.#runtime.removePod(uid);
    }
    for (const uid of this.#workers.keys()) {
      if (!desiredUids.has(uid)) this.#workers.delete(uid);
    }
    this.#admission?.update(pods);
    return pods.map((pod) => this.#reject(pod) ?? this.#syncPod(pod));
  }

  #syncPod(pod: Stored<Pod>): PodReport {
    const { ended, ...round } = this.#getWorker(pod).work(
      pod,
      this.#clock.now(),
      (type, container) => this.#runProbe(pod, container, type),
    );
    return { pod, ...round, gone: ended && pod.metadata.deletionTimestamp !== undefined };
  }

  /** Returns the report for a Pod that failed admission, or undefined for any other Pod. */
  #reject(pod: Stored<Pod>): PodReport | undefined {
    const emptyReport = { pod, events: [], startsAt: new Map(), gone: false };
    const { deletionTimestamp } = pod.metadata;
    if (!this.#admission || deletionTimestamp !== undefined) return undefined;
    if (isRejected(pod)) return { ...emptyReport, status: pod.status! };
    const rejection = this.#admission.rejectionOf(pod);
    if (!rejection) return undefined;
    const status = rejectedStatus(pod, rejection, this.#clock.now());
    return { ...emptyReport, status, events: [kubeletEvents.rejected(rejection)] };
  }

  #getWorker(pod: Stored<Pod>): PodWorker {
    const existing = this.#workers.get(pod.metadata.uid);
    if (existing) return existing;
    const worker = new PodWorker(pod, this.#runtime, this.#parts, this.#backOff, this.#nodeOptions);
    this.#workers.set(pod.metadata.uid, worker);
    return worker;
  }
}
