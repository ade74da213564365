import type { Container, Pod, PodStatus, ProbeType, Stored } from 'course/kit';
import type { ContainerRuntime } from '../container-runtime.ts';
import { type KubeletEvent, kubeletEvents } from '../kubelet-event.ts';
import type { KubeletParts, PodActionsPart } from '../kubelet-parts.ts';
import type { NodeOptions } from '../node-options.ts';
import { PodProbes } from '../probes/pod-probes.ts';
import type { ProbeAnswer } from '../probes/probe-answer.ts';
import { ContainerStarter } from './container-starter.ts';
import { failLate, findDeadline, hasFailedLate } from './deadline.ts';
import { observedPod } from './observed-pod.ts';
import { PodSync } from './pod-sync.ts';
import { terminateWaitingContainers } from './terminal-status.ts';

/** Asks a container one question; throws when it could not be asked, or has not answered yet. */
export type Ask = (type: ProbeType, container: Container) => ProbeAnswer;

/** What one round has brought. */
export interface Round {
  /** What the Pod's status should be. */
  readonly status: PodStatus;
  /** The Pod is over, and nothing of it runs any more. */
  readonly ended: boolean;
  /** What happened since the last round, in the order in which it did. */
  readonly events: readonly KubeletEvent[];
  /** When containers that keep ending are started again, by name, as the clock tells it. */
  readonly startsAt: ReadonlyMap<string, number>;
}

/** Looks after one Pod. Each round it sees how things are, lets the probes ask, and has done what is to be done next. */
export class PodWorker {
  readonly #runtime: ContainerRuntime;
  readonly #parts: KubeletParts;
  readonly #probes: PodProbes;
  readonly #starter: ContainerStarter;
  readonly #sync: PodSync;
  readonly #provisions: NodeOptions;
  #pod: { readonly object: Pod; readonly text: string } | undefined;
  #seen = { pod: '', runtime: '' };
  #last: Round | undefined;

  constructor(
    pod: Pod,
    runtime: ContainerRuntime,
    parts: KubeletParts,
    backOff: InstanceType<PodActionsPart['CrashLoopBackOff']>,
    provisions: NodeOptions,
  ) {
    this.#provisions = provisions;
    this.#runtime = runtime;
    this.#parts = parts;
    this.#probes = new PodProbes(pod, parts.probes);
    this.#starter = new ContainerStarter(runtime, backOff, provisions);
    this.#sync = new PodSync(runtime, parts.actions, this.#starter);
  }

  /** `pod` is the Pod as the apiserver has it. As long as nothing has changed and nothing is due, all stays as it was. */
  work(pod: Stored<Pod>, now: number, ask: Ask): Round {
    if (this.#pod?.object !== pod) this.#pod = { object: pod, text: JSON.stringify(pod) };
    const runtime = JSON.stringify(this.#runtime.podStatus(pod.metadata.uid));
    const isSame = this.#pod.text === this.#seen.pod && runtime === this.#seen.runtime;
    const dueAt = Math.min(this.#probes.dueAt, this.#starter.dueAt, findDeadline(pod));
    if (this.#last && isSame && now < dueAt) return { ...this.#last, events: [] };
    this.#last = this.#look(pod, now, ask);
    // A start that fails leaves the runtime as it was before, so the failure would look like no change.
    this.#seen = { pod: this.#pod.text, runtime: this.#starter.awaits(pod) ? '' : runtime };
    return this.#last;
  }

  #look(pod: Stored<Pod>, now: number, ask: Ask): Round {
    const news = [...this.#starter.arrivals(pod, now), ...this.#sync.exits(pod)];
    const probes = this.#probe(this.#observed(pod, now), now, ask);
    const isLate = findDeadline(pod) <= now || hasFailedLate(pod);
    const over = whyOver(pod) ?? (isLate ? 'the Pod has exceeded its deadline' : undefined);
    const deeds = over
      ? this.#sync.end(pod, over)
      : this.#sync.sync(pod, this.#probes.results, now);
    const ended = over !== undefined && !this.#sync.runs(pod);
    const status = ended ? this.#finalStatus(pod, now) : this.#tell(pod, now);
    const { startsAt } = this.#starter;
    const told = isLate && ended ? failLate(status) : status;
    return { status: told, ended, events: [...news, ...probes, ...deeds], startsAt };
  }

  /** While a container is on its way in place of one that was stopped, the Pod is not over, as it would seem. */
  #tell(pod: Stored<Pod>, now: number): PodStatus {
    const status = this.#parts.status.nextStatus(this.#observed(pod, now), now, false);
    const isReplaced = isOver(status) && this.#starter.awaits(pod);
    return isReplaced ? (this.#last?.status ?? status) : status;
  }

  /** A stopped Pod always reaches a terminal phase, even if it never started. Its Job may be waiting for that. */
  #finalStatus(pod: Stored<Pod>, now: number): PodStatus {
    this.#starter.cancel();
    const { nextStatus } = this.#parts.status;
    const observed = this.#observed(pod, now);
    const status = nextStatus(observed, now, true);
    const failed = { ...observed, status: { ...observed.status, phase: 'Failed' } };
    return terminateWaitingContainers(isOver(status) ? status : nextStatus(failed, now, true));
  }

  #observed(pod: Stored<Pod>, now: number): Stored<Pod> {
    const runtime = this.#runtime.podStatus(pod.metadata.uid);
    const { results } = this.#probes;
    const { obstacles } = this.#starter;
    const provisions = this.#provisions;
    const seen = { now, runtime, obstacles, results, provisions };
    return observedPod(pod, seen, this.#parts.probes);
  }

  #probe(seen: Stored<Pod>, now: number, ask: Ask): KubeletEvent[] {
    const failures: KubeletEvent[] = [];
    this.#probes.tick(seen, now, (type, container) => {
      const answer = ask(type, container);
      if (answer === 'success') return answer;
      const said = answer === 'failure' ? 'no response' : answer.failure;
      failures.push(kubeletEvents.unhealthy(container.name, type, said));
      return 'failure';
    });
    return failures;
  }
}

function whyOver({ metadata, status }: Stored<Pod>): string | undefined {
  if (metadata.deletionTimestamp !== undefined) return 'the Pod is being deleted';
  return isOver(status) ? 'the Pod has finished' : undefined;
}

function isOver(status: PodStatus | undefined): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}
