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
  /** So many Pods must succeed. Absent: see rules 2 and 8. */
  readonly completions?: number | undefined;
  /** At most so many Pods work at the same time. */
  readonly parallelism: number;
  /** So many Pods can fail before the Job gives up. */
  readonly backoffLimit: number;
  /** So long the Job can take. Absent: as long as it needs. */
  readonly activeDeadlineSeconds?: number | undefined;
  readonly suspend: boolean;
}

/** How far a Job is. All Pods that have ended are in `succeeded` or `failed`. */
export interface JobProgress {
  readonly active: number;
  readonly succeeded: number;
  readonly failed: number;
  /** In milliseconds. */
  readonly startedAt: number;
}

/** The end of a Pod. */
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
  /** The uids of Pods that have ended, but are not in the two numbers yet. */
  readonly uncountedTerminatedPods: {
    readonly succeeded: readonly string[];
    readonly failed: readonly string[];
  };
}

/**
 * How many Pods of the Job should be active now.
 *
 * Settled by: kubernetes v1.32, pkg/controller/job/job_controller.go, manageJob.
 */
export function wantedPods(settings: JobSettings, progress: JobProgress): number {
  const { completions, parallelism, suspend } = settings;
  const { active, succeeded } = progress;
  if (suspend) return 0;
  if (completions === undefined) return succeeded > 0 ? active : parallelism;
  return Math.max(0, Math.min(parallelism, completions - succeeded));
}

/**
 * From when on a new Pod can be created, in milliseconds. 0 if there is nothing to wait for. `ends` are in no order.
 *
 * Settled by: kubernetes v1.32, pkg/controller/job/backoff_utils.go, newBackoffRecord and getRemainingTime.
 */
export function retryAt(ends: readonly PodEnd[]): number {
  const timesOf = (outcome: PodOutcome) =>
    ends.filter((end) => end.outcome === outcome).map(({ at }) => at);
  const lastSuccess = Math.max(...timesOf('succeeded'));
  const failures = timesOf('failed').filter((at) => at > lastSuccess);
  if (failures.length === 0) return 0;
  return Math.max(...failures) + Math.min(10_000 * 2 ** (failures.length - 1), 600_000);
}

/**
 * Why the Job ends now, undefined if it goes on.
 *
 * Settled by: kubernetes v1.32, pkg/controller/job/job_controller.go, syncJob and pastActiveDeadline.
 */
export function endOf(
  settings: JobSettings,
  progress: JobProgress,
  now: number,
): JobEnd | undefined {
  const { completions = 1, backoffLimit, activeDeadlineSeconds, suspend } = settings;
  const { active, succeeded, failed, startedAt } = progress;
  const deadline = startedAt + (activeDeadlineSeconds ?? Number.POSITIVE_INFINITY) * 1000;
  if (failed > backoffLimit) return 'BackoffLimitExceeded';
  if (!suspend && now >= deadline) return 'DeadlineExceeded';
  return active === 0 && succeeded >= completions ? 'CompletionsReached' : undefined;
}

/**
 * The counts after a look at the Pods of the Job.
 *
 * Settled by: kubernetes v1.32, pkg/controller/job/job_controller.go, trackJobStatusAndRemoveFinalizers.
 */
export function countPods(counts: PodCounts, pods: readonly Stored<Pod>[]): PodCounts {
  const { succeeded, failed } = counts.uncountedTerminatedPods;
  const held = pods.filter(hasJobFinalizer);
  const isHeld = (uid: string) => held.some(({ metadata }) => metadata.uid === uid);
  const isNoted = (uid: string) => succeeded.includes(uid) || failed.includes(uid);
  const findNew = (outcome: PodOutcome) =>
    held
      .filter((pod) => podOutcome(pod) === outcome && !isNoted(pod.metadata.uid))
      .map(({ metadata }) => metadata.uid);
  return {
    succeeded: counts.succeeded + succeeded.filter((uid) => !isHeld(uid)).length,
    failed: counts.failed + failed.filter((uid) => !isHeld(uid)).length,
    uncountedTerminatedPods: {
      succeeded: [...succeeded.filter(isHeld), ...findNew('succeeded')],
      failed: [...failed.filter(isHeld), ...findNew('failed')],
    },
  };
}

export interface JobControllerParts {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
}

/** Runs Pods until enough of them have succeeded, or too many have failed. */
export class JobController implements Controller {
  /** Sends the requests to the apiserver, and decides nothing. */
  readonly #control: JobControl;
  readonly #clock: Clock;

  /**
   * Writes the new status of the Job, and lets those of its Pods go that are in the lists of this status.
   *
   * Settled by: kubernetes v1.32, pkg/controller/job/job_controller.go, flushUncountedAndRemoveFinalizers.
   */
  #record(job: Stored<Job>, status: JobStatus, pods: readonly Stored<Pod>[]): void {
    this.#control.writeStatus(job, status);
    const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {};
    const uids = [...succeeded, ...failed];
    for (const pod of pods) if (uids.includes(pod.metadata.uid)) this.#control.removeFinalizer(pod);
  }

  // Given: the rest of the file.

  constructor(parts: JobControllerParts) {
    this.#control = new JobControl(parts);
    this.#clock = parts.clock;
  }

  /** Is called when the Job with this key (`default/sum`) or one of its Pods has changed. */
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
