import {
  hasJobFinalizer,
  type Job,
  knownJobEnd,
  type Pod,
  podEndTime,
  podOutcome,
  type Stored,
  type StringMap,
} from 'course/kit';
import { completionIndex } from '#kubernetes-logic';
import { parseRanges } from './index-ranges.ts';
import { matchPodFailurePolicy } from './match-pod-failure-policy.ts';

/** With `backoffLimitPerIndex`, each Pod records how often its index had failed before it. */
export const failureCount = 'batch.kubernetes.io/job-index-failure-count';
const ignoredFailureCount = 'batch.kubernetes.io/job-index-ignored-failure-count';

const initialBackoffMs = 10_000;
const maxBackoffMs = 600_000;

/** An index's most recent failed Pod, and its failures up to and including that Pod's. */
interface IndexFailure {
  readonly pod: Stored<Pod>;
  readonly action: string | undefined;
  readonly counted: number;
  readonly ignored: number;
}

/**
 * The state of an Indexed Job's indexes, from its status and the Pods that it still tracks.
 * Upstream: kubernetes pkg/controller/job/indexed_job_utils.go.
 */
export class JobIndexes {
  readonly completed: Set<number>;
  readonly failed: Set<number>;
  readonly active = new Set<number>();
  /** The uids of the Pods that have completed an index and still have their finalizer. */
  readonly newSuccesses: string[] = [];
  readonly #job: Job;
  readonly #failures = new Map<number, IndexFailure>();

  constructor(job: Job, pods: readonly Stored<Pod>[]) {
    const { completedIndexes, failedIndexes, uncountedTerminatedPods } = job.status ?? {};
    this.#job = job;
    // A Job that has been scaled down no longer has its highest indexes.
    const exists = (index: number): boolean => index < job.spec!.completions!;
    this.completed = new Set(parseRanges(completedIndexes).filter(exists));
    this.failed = new Set(parseRanges(failedIndexes).filter(exists));
    const tracksFailures = hasPerIndexLimit(job) && !knownJobEnd(job, pods);
    for (const pod of pods) {
      const index = findIndex(job, pod);
      if (index === undefined) continue;
      // A deleted Pod that was counted as failed may still succeed, but its index has to run again.
      const outcome = uncountedTerminatedPods?.failed?.includes(pod.metadata.uid)
        ? 'failed'
        : podOutcome(pod);
      if (!outcome) this.active.add(index);
      if (!outcome || !hasJobFinalizer(pod)) continue;
      if (outcome === 'succeeded') {
        this.completed.add(index);
        this.newSuccesses.push(pod.metadata.uid);
      } else if (tracksFailures) this.#addFailure(index, pod);
    }
  }

  /** Lists up to `limit` indexes that need a Pod and aren't backing off, lowest first. */
  listReady(now: number, limit: number): number[] {
    const { completions = 0 } = this.#job.spec!;
    const ready: number[] = [];
    for (let index = 0; index < completions && ready.length < limit; index++) {
      if (this.#needsPod(index) && this.#getRetryTime(index) <= now) ready.push(index);
    }
    return ready;
  }

  /** Lists the failed Pods that are yet to be replaced, and when their backoff ends. */
  listRetries(): { readonly pod: Stored<Pod>; readonly at: number }[] {
    return [...this.#failures]
      .filter(([index, { action }]) => this.#needsPod(index) && action !== 'FailJob')
      .map(([index, { pod }]) => ({ pod, at: this.#getRetryTime(index) }));
  }

  /** Returns the annotations that pass an index's failure counts on to its next Pod. */
  getFailureAnnotations(index: number): StringMap {
    if (!hasPerIndexLimit(this.#job)) return {};
    const { counted = 0, ignored = 0 } = this.#failures.get(index) ?? {};
    return {
      [failureCount]: String(counted),
      ...(ignored > 0 && { [ignoredFailureCount]: String(ignored) }),
    };
  }

  #addFailure(index: number, pod: Stored<Pod>): void {
    const { podFailurePolicy, backoffLimitPerIndex } = this.#job.spec!;
    const action = podFailurePolicy && matchPodFailurePolicy(podFailurePolicy, pod)?.action;
    const readCount = (key: string): number => Number(pod.metadata.annotations?.[key]) || 0;
    const counted = readCount(failureCount) + Number(action !== 'Ignore');
    const ignored = readCount(ignoredFailureCount) + Number(action === 'Ignore');
    if (action === 'FailIndex' || counted > backoffLimitPerIndex!) this.failed.add(index);
    const other = this.#failures.get(index);
    if (!other || counted + ignored > other.counted + other.ignored)
      this.#failures.set(index, { pod, action, counted, ignored });
  }

  #needsPod(index: number): boolean {
    return !this.completed.has(index) && !this.failed.has(index) && !this.active.has(index);
  }

  #getRetryTime(index: number): number {
    const failure = this.#failures.get(index);
    if (!failure) return 0;
    const backoffMs = initialBackoffMs * 2 ** (failure.counted + failure.ignored - 1);
    return podEndTime(failure.pod) + Math.min(backoffMs, maxBackoffMs);
  }
}

/** Returns a Pod's completion index, or undefined if its Job has no such index. */
export function findIndex({ spec }: Job, { metadata }: Pod): number | undefined {
  const text = metadata?.annotations?.[completionIndex] ?? '';
  return /^\d+$/.test(text) && Number(text) < spec!.completions! ? Number(text) : undefined;
}

export function isIndexed({ spec }: Job): boolean {
  return spec?.completionMode === 'Indexed';
}

export function hasPerIndexLimit({ spec }: Job): boolean {
  return spec?.backoffLimitPerIndex !== undefined;
}
