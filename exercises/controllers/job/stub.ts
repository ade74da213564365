import {
  type Client,
  type Clock,
  type Controller,
  type EventRecorder,
  hasJobFinalizer,
  type Job,
  JobControl,
  type JobEnd,
  type JobStatus,
  jobStartTime,
  knownJobEnd,
  NotImplemented,
  nextJobStatus,
  type Pod,
  type PodOutcome,
  parseTime,
  podEndTime,
  podOutcome,
  type Stored,
  type SyncResult,
} from 'course/kit';

/** What a Job asks for. */
export interface JobSettings {
  /** How many Pods must succeed. If not set, see rules 2 and 8. */
  readonly completions?: number | undefined;
  /** The most Pods that may run at the same time. */
  readonly parallelism: number;
  /** How many Pods may fail before the Job gives up. */
  readonly backoffLimit: number;
  /** How long the Job may take. If not set, there's no limit. */
  readonly activeDeadlineSeconds?: number | undefined;
  readonly suspend: boolean;
}

/** A Job's progress. Every finished Pod is included in `succeeded` or `failed`. */
export interface JobProgress {
  readonly active: number;
  readonly succeeded: number;
  readonly failed: number;
  /** In milliseconds. */
  readonly startedAt: number;
}

/** How and when a Pod finished. */
export interface PodEnd {
  /** `succeeded` or `failed`. */
  readonly outcome: PodOutcome;
  /** In milliseconds. */
  readonly at: number;
}

/** The fields of a Job's status that count Pods. */
export interface PodCounts {
  readonly succeeded: number;
  readonly failed: number;
  /** The uids of Pods that have finished but aren't included in the two counters yet. */
  readonly uncountedTerminatedPods: {
    readonly succeeded: readonly string[];
    readonly failed: readonly string[];
  };
}

/**
 * How many of the Job's Pods should be active now.
 *
 * Upstream: kubernetes v1.32, pkg/controller/job/job_controller.go, manageJob.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/job/job_controller.go
 */
export function wantedPods(settings: JobSettings, progress: JobProgress): number {
  // TODO step 1, How many Pods (rules 1 to 3).
  throw new NotImplemented('step 1: wantedPods');
}

/**
 * The earliest time to create a new Pod, in milliseconds, or 0 if there's no need to wait. `ends` is in no particular order.
 *
 * Upstream: kubernetes v1.32, pkg/controller/job/backoff_utils.go, newBackoffRecord and getRemainingTime.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/job/backoff_utils.go
 */
export function retryAt(ends: readonly PodEnd[]): number {
  // TODO step 2, Back-off (rules 4 and 5).
  throw new NotImplemented('step 2: retryAt');
}

/**
 * The reason the Job is over, or undefined if it continues.
 *
 * Upstream: kubernetes v1.32, pkg/controller/job/job_controller.go, syncJob and pastActiveDeadline.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/job/job_controller.go
 */
export function endOf(
  settings: JobSettings,
  progress: JobProgress,
  now: number,
): JobEnd | undefined {
  // TODO step 3, Completion and failure (rules 6 to 9).
  throw new NotImplemented('step 3: endOf');
}

/**
 * The updated counts, given the Job's Pods.
 *
 * Upstream: kubernetes v1.32, pkg/controller/job/job_controller.go, trackJobStatusAndRemoveFinalizers.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/job/job_controller.go
 */
export function countPods(counts: PodCounts, pods: readonly Stored<Pod>[]): PodCounts {
  // TODO step 4, Counting once (rules 10 to 12).
  throw new NotImplemented('step 4: countPods');
}

export interface JobControllerParts {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
}

/** Runs Pods until enough of them have succeeded, or too many have failed. */
export class JobController implements Controller {
  /** Sends requests to the apiserver. It makes no decisions. */
  readonly #control: JobControl;
  readonly #clock: Clock;

  /**
   * Writes the Job's new status, and releases the Pods listed in it.
   *
   * Upstream: kubernetes v1.32, pkg/controller/job/job_controller.go, flushUncountedAndRemoveFinalizers.
   * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/job/job_controller.go
   */
  #record(job: Stored<Job>, status: JobStatus, pods: readonly Stored<Pod>[]): void {
    // TODO step 5, Write order (rules 13 and 14).
    throw new NotImplemented('step 5: record');
  }

  // The rest of the file is provided.

  constructor(parts: JobControllerParts) {
    this.#control = new JobControl(parts);
    this.#clock = parts.clock;
  }

  /** Called when the Job with this key (`default/sum`) or one of its Pods changes. */
  sync(key: string): SyncResult {
    const job = this.#control.find(key);
    if (!job) return undefined;
    const now = this.#clock.now();
    const pods = this.#control.pods(job);
    const counts = countPods(countsOf(job), pods);
    const settings = settingsOf(job);
    const progress = progressOf(job, counts, pods, now);
    const end = knownJobEnd(job, pods) ?? endOf(settings, progress, now);
    this.#record(job, nextJobStatus(job, { counts, pods, end }, now), pods);
    if (!end)
      return this.#control.adjust(job, pods, wantedPods(settings, progress), retryAt(endsOf(pods)));
    this.#control.endPods(job, pods);
    return undefined;
  }
}

function settingsOf({ spec }: Job): JobSettings {
  const { completions, parallelism = 1, backoffLimit = 6, activeDeadlineSeconds } = spec ?? {};
  const suspend = spec?.suspend ?? false;
  return { completions, parallelism, backoffLimit, activeDeadlineSeconds, suspend };
}

function countsOf({ status = {} }: Job): PodCounts {
  const { succeeded = 0, failed = 0, uncountedTerminatedPods: uids } = status;
  const uncountedTerminatedPods = {
    succeeded: uids?.succeeded ?? [],
    failed: uids?.failed ?? [],
  };
  return { succeeded, failed, uncountedTerminatedPods };
}

function progressOf(job: Job, counts: PodCounts, pods: readonly Pod[], now: number): JobProgress {
  const { succeeded, failed } = counts.uncountedTerminatedPods;
  const start = jobStartTime(job, now);
  return {
    active: pods.filter((pod) => !podOutcome(pod)).length,
    succeeded: counts.succeeded + succeeded.length,
    failed: counts.failed + failed.length,
    startedAt: start ? parseTime(start) : now,
  };
}

function endsOf(pods: readonly Pod[]): PodEnd[] {
  return pods.flatMap((pod) => {
    const outcome = podOutcome(pod);
    return outcome ? [{ outcome, at: podEndTime(pod) }] : [];
  });
}
