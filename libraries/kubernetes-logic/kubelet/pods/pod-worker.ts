import type { Container, Pod, PodStatus, ProbeType, Stored } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import type { ContainerRuntime } from '../container-runtime.ts';
import { type KubeletEvent, kubeletEvents } from '../kubelet-event.ts';
import type { KubeletParts, PodActionsPart } from '../kubelet-parts.ts';
import type { Eviction } from '../machine.ts';
import type { NodeOptions } from '../node-options.ts';
import { PodProbes } from '../probes/pod-probes.ts';
import type { ProbeResponse } from '../probes/probe-response.ts';
import { ContainerStarter } from './container-starter.ts';
import { findDeadline, hasExceededDeadline, withDeadlineExceeded } from './deadline.ts';
import { wasEvicted, withEviction } from './eviction.ts';
import { observedPod } from './observed-pod.ts';
import { PodSync } from './pod-sync.ts';
import { terminateWaitingContainers } from './terminal-status.ts';

/**
 * Runs one probe against a container. Throws if the probe couldn't be run or hasn't finished yet.
 */
export type RunProbe = (type: ProbeType, container: Container) => ProbeResponse;

/** The result of one round of work on a Pod. */
export interface RoundResult {
  /** The status to write. */
  readonly status: PodStatus;
  /** Whether the Pod is finished or being deleted, and has fully stopped. */
  readonly ended: boolean;
  /** The events since the last round, in order. */
  readonly events: readonly KubeletEvent[];
  /** The clock time at which each container in crash loop backoff will restart, by name. */
  readonly startsAt: ReadonlyMap<string, number>;
}

/**
 * Manages one Pod for the kubelet. In each round, it collects container starts and exits, runs the
 * probes that are due, has PodSync start or stop containers, and computes the Pod's status. The
 * decisions come from `parts`, the kubelet exercises' modules (the learner's code or the reference
 * solutions).
 */
export class PodWorker {
  readonly #runtime: ContainerRuntime;
  readonly #parts: KubeletParts;
  readonly #probes: PodProbes;
  readonly #starter: ContainerStarter;
  readonly #sync: PodSync;
  readonly #nodeOptions: NodeOptions;
  #pod: { readonly object: Pod; readonly text: string } | undefined;
  #lastInputs = { pod: '', runtime: '' };
  #last: RoundResult | undefined;

  constructor(
    pod: Pod,
    runtime: ContainerRuntime,
    parts: KubeletParts,
    backOff: InstanceType<PodActionsPart['CrashLoopBackOff']>,
    nodeOptions: NodeOptions,
  ) {
    this.#nodeOptions = nodeOptions;
    this.#runtime = runtime;
    this.#parts = parts;
    this.#probes = new PodProbes(pod, parts.probes);
    this.#starter = new ContainerStarter(runtime, backOff, nodeOptions);
    this.#sync = new PodSync(runtime, parts.actions, this.#starter);
  }

  /**
   * Runs one round. `pod` is the Pod as the apiserver has it. If nothing has changed and nothing is
   * due, returns the previous result.
   */
  work(pod: Stored<Pod>, now: number, runProbe: RunProbe): RoundResult {
    if (this.#pod?.object !== pod) this.#pod = { object: pod, text: JSON.stringify(pod) };
    const runtime = JSON.stringify(this.#runtime.podStatus(pod.metadata.uid));
    const isUnchanged =
      this.#pod.text === this.#lastInputs.pod && runtime === this.#lastInputs.runtime;
    const dueAt = Math.min(this.#probes.dueAt, this.#starter.dueAt, findDeadline(pod));
    if (this.#last && isUnchanged && now < dueAt) return { ...this.#last, events: [] };
    this.#last = this.#reconcile(pod, now, runProbe);
    // A failed start leaves the runtime unchanged, so force another sync while a container is
    // starting.
    this.#lastInputs = {
      pod: this.#pod.text,
      runtime: this.#starter.isStarting(pod) ? '' : runtime,
    };
    return this.#last;
  }

  #reconcile(pod: Stored<Pod>, now: number, runProbe: RunProbe): RoundResult {
    const containerEvents = [
      ...this.#starter.takeStartEvents(pod, now),
      ...this.#sync.takeExitEvents(pod),
    ];
    const probeEvents = this.#probe(this.#observed(pod, now), now, runProbe);
    const isPastDeadline = findDeadline(pod) <= now || hasExceededDeadline(pod);
    const eviction = this.#findEviction(pod);
    const stopReason =
      getStopReason(pod, eviction) ??
      (isPastDeadline ? t('the Pod has exceeded its deadline') : undefined);
    const syncEvents = stopReason
      ? this.#sync.terminate(pod, stopReason)
      : this.#sync.sync(pod, this.#probes.results, now);
    const ended = stopReason !== undefined && !this.#sync.isRunning(pod);
    const status = ended ? this.#finalStatus(pod, now) : this.#computeStatus(pod, now);
    const { startsAt } = this.#starter;
    const finalStatus = isPastDeadline && ended ? withDeadlineExceeded(status) : status;
    return {
      status: eviction && ended ? withEviction(finalStatus, eviction) : finalStatus,
      ended,
      events: [...containerEvents, ...probeEvents, ...syncEvents],
      startsAt,
    };
  }

  /** An eviction doesn't change the outcome of a Pod that had already finished. */
  #findEviction(pod: Stored<Pod>): Eviction | undefined {
    if (isFinished(pod.status) && !wasEvicted(pod)) return undefined;
    return this.#runtime.podStatus(pod.metadata.uid).eviction;
  }

  /**
   * Computes the status. While a stopped container's replacement is starting, the Pod only appears
   * finished, so the previous status is kept.
   */
  #computeStatus(pod: Stored<Pod>, now: number): PodStatus {
    const status = this.#parts.status.nextStatus(this.#observed(pod, now), now, false);
    const isBeingReplaced = isFinished(status) && this.#starter.isStarting(pod);
    return isBeingReplaced ? (this.#last?.status ?? status) : status;
  }

  /** A stopped Pod always reaches a terminal phase, even if it never started. Its Job may be waiting for that. */
  #finalStatus(pod: Stored<Pod>, now: number): PodStatus {
    this.#starter.cancel();
    const { nextStatus } = this.#parts.status;
    const observed = this.#observed(pod, now);
    const status = nextStatus(observed, now, true);
    const failed = { ...observed, status: { ...observed.status, phase: 'Failed' } };
    return terminateWaitingContainers(isFinished(status) ? status : nextStatus(failed, now, true));
  }

  #observed(pod: Stored<Pod>, now: number): Stored<Pod> {
    const runtime = this.#runtime.podStatus(pod.metadata.uid);
    const { results } = this.#probes;
    const { waitReasons } = this.#starter;
    const nodeOptions = this.#nodeOptions;
    const observation = { now, runtime, waitReasons, results, nodeOptions };
    return observedPod(pod, observation, this.#parts.probes);
  }

  #probe(observed: Stored<Pod>, now: number, runProbe: RunProbe): KubeletEvent[] {
    const failures: KubeletEvent[] = [];
    this.#probes.tick(observed, now, (type, container) => {
      const response = runProbe(type, container);
      if (response === 'success') return response;
      const detail = response === 'failure' ? 'no response' : response.failure;
      failures.push(kubeletEvents.unhealthy(container.name, type, detail));
      return 'failure';
    });
    return failures;
  }
}

function getStopReason({ metadata, status }: Stored<Pod>, eviction?: Eviction): string | undefined {
  if (metadata.deletionTimestamp !== undefined) return t('the Pod is being deleted');
  if (eviction) return t('the Pod was evicted');
  return isFinished(status) ? t('the Pod has finished') : undefined;
}

function isFinished(status: PodStatus | undefined): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}
