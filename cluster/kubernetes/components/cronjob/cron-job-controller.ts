import {
  type Controller,
  type CronJob,
  type CronJobStatus,
  controllerOf,
  deepEqual,
  formatTime,
  type Job,
  parseTime,
  type Stored,
  type SyncResult,
  splitKey,
} from 'course/kit';
import { captureError, findObject, newControllerRef } from '#kubernetes-logic';
import { validateTimeZone } from '../../apiserver/defaults-and-validation/workloads/validate-schedule.ts';
import type { ControllerContext } from '../../component.ts';
import { findFinishedCondition } from '../../objects/conditions.ts';
import { findNextTime } from './find-next-time.ts';
import { formatTimeInZone } from './time-zone.ts';

type CronJobControllerOptions = Pick<ControllerContext, 'client' | 'clock' | 'events'>;

/**
 * After a long pause, only the latest missed time starts a Job. Missing more than this many
 * triggers a warning.
 */
const maxMissedSchedules = 100;
const tooManyMissedMessage =
  'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew';

/**
 * Creates Jobs on a CronJob's schedule. Upstream: kubernetes
 * pkg/controller/cronjob/cronjob_controllerv2.go.
 */
export class CronJobController implements Controller {
  readonly #options: CronJobControllerOptions;

  constructor(options: CronJobControllerOptions) {
    this.#options = options;
  }

  sync(key: string): SyncResult {
    const { client, clock, events } = this.#options;
    const { namespace, name } = splitKey(key);
    const cronJob = findObject(client, 'cronjobs', namespace, name);
    if (!cronJob?.spec || cronJob.metadata.deletionTimestamp) return undefined;
    const { schedule, suspend, timeZone } = cronJob.spec;
    const jobs = this.#listJobs(cronJob);
    this.#reportFinishedJobs(cronJob, jobs);
    this.#cleanupFinishedJobs(cronJob, jobs);
    // The apiserver rejects unknown time zones, but an earlier version may have stored one.
    if (validateTimeZone('', timeZone).length > 0) {
      const message = `invalid timeZone: "${timeZone}": unknown time zone ${timeZone}`;
      events.event(cronJob, 'Warning', 'UnknownTimeZone', message);
      return undefined;
    }
    const { due, hasMissedMany } = suspend ? {} : findDueTime(cronJob, clock.now());
    if (hasMissedMany && cronJob.spec.startingDeadlineSeconds === undefined)
      events.event(cronJob, 'Warning', 'TooManyMissedTimes', tooManyMissedMessage);
    const failure = captureError(() => due && this.#startJob(cronJob, jobs, due));
    this.#updateStatus(cronJob, failure ? undefined : due);
    if (failure) throw failure;
    const next = suspend ? undefined : findNextTime(schedule, clock.now(), timeZone);
    return next === undefined ? undefined : { requeueAfterMs: next - clock.now() };
  }

  #listJobs({ metadata }: Stored<CronJob>): Stored<Job>[] {
    const jobs = this.#options.client.list('jobs', metadata.namespace).items;
    return jobs.filter((job) => controllerOf(job)?.uid === metadata.uid);
  }

  /** Records an Event for each Job that is no longer active. */
  #reportFinishedJobs(cronJob: Stored<CronJob>, jobs: readonly Stored<Job>[]): void {
    const { events } = this.#options;
    for (const { uid, name } of cronJob.status?.active ?? []) {
      const job = jobs.find(({ metadata }) => metadata.uid === uid);
      const finished = findFinishedCondition(job);
      if (!job) events.event(cronJob, 'Normal', 'MissingJob', `Active job went missing: ${name}`);
      if (!finished) continue;
      const message = `Saw completed job: ${name}, condition: ${finished.type}`;
      events.event(cronJob, 'Normal', 'SawCompletedJob', message);
    }
  }

  #startJob(cronJob: Stored<CronJob>, jobs: readonly Stored<Job>[], due: number): void {
    const { clock, events } = this.#options;
    const { concurrencyPolicy, startingDeadlineSeconds = Infinity } = cronJob.spec!;
    if (clock.now() - due > startingDeadlineSeconds * 1000) {
      const time = new Date(due).toUTCString().replace('GMT', '+0000');
      const message = `Missed scheduled time to start a job: ${time}`;
      events.event(cronJob, 'Warning', 'MissSchedule', message);
      return;
    }
    const active = jobs.filter((job) => !findFinishedCondition(job));
    if (concurrencyPolicy === 'Forbid' && active.length > 0) {
      const message =
        'Not starting job because prior execution is running and concurrency policy is Forbid';
      events.event(cronJob, 'Normal', 'JobAlreadyActive', message);
      return;
    }
    if (concurrencyPolicy === 'Replace') {
      for (const job of active) this.#deleteJob(cronJob, job);
    }
    const failure = captureError(() => this.#createJob(cronJob, due));
    if (!failure) return;
    const message = `Error creating job: ${(failure as Error).message}`;
    events.event(cronJob, 'Warning', 'FailedCreate', message);
    throw failure;
  }

  #createJob(cronJob: Stored<CronJob>, due: number): void {
    const { client, events } = this.#options;
    const { jobTemplate, timeZone } = cronJob.spec!;
    const { name, namespace } = cronJob.metadata;
    const { labels, annotations } = jobTemplate.metadata ?? {};
    const scheduled = {
      'batch.kubernetes.io/cronjob-scheduled-timestamp': formatTimeInZone(due, timeZone),
    };
    const job = client.create('jobs', {
      metadata: {
        // The name contains the scheduled minute, so the same Job is never created twice.
        name: `${name}-${Math.floor(due / 60_000)}`,
        namespace,
        labels,
        annotations: { ...annotations, ...scheduled },
        ownerReferences: [newControllerRef(cronJob)],
      },
      spec: jobTemplate.spec,
    });
    events.event(cronJob, 'Normal', 'SuccessfulCreate', `Created job ${job.metadata.name}`);
  }

  #cleanupFinishedJobs(cronJob: Stored<CronJob>, jobs: readonly Stored<Job>[]): void {
    const { successfulJobsHistoryLimit = 3, failedJobsHistoryLimit = 1 } = cronJob.spec!;
    const limits = { Complete: successfulJobsHistoryLimit, Failed: failedJobsHistoryLimit };
    for (const [type, limit] of Object.entries(limits)) {
      const finishedJobs = jobs.filter((job) => findFinishedCondition(job)?.type === type);
      const newestFirst = finishedJobs.sort((a, b) => getStartTime(b) - getStartTime(a));
      for (const job of newestFirst.slice(limit)) this.#deleteJob(cronJob, job);
    }
  }

  #deleteJob(cronJob: Stored<CronJob>, { metadata }: Stored<Job>): void {
    const { client, events } = this.#options;
    const { namespace = '', name } = metadata;
    try {
      client.delete('jobs', namespace, name, { propagationPolicy: 'Background' });
    } catch (error) {
      events.event(cronJob, 'Warning', 'FailedDelete', `Deleted job: ${(error as Error).message}`);
      throw error;
    }
    events.event(cronJob, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`);
  }

  #updateStatus(cronJob: Stored<CronJob>, due?: number): void {
    const jobs = this.#listJobs(cronJob);
    const active = jobs.filter((job) => !findFinishedCondition(job));
    const successes = jobs.flatMap(({ status }) => status?.completionTime ?? []).sort();
    const lastSuccessfulTime = successes.at(-1) ?? cronJob.status?.lastSuccessfulTime;
    const lastScheduleTime = due === undefined ? cronJob.status?.lastScheduleTime : formatTime(due);
    const status: CronJobStatus = {
      ...(active.length > 0 && { active: active.map(toObjectReference) }),
      ...(lastScheduleTime && { lastScheduleTime }),
      ...(lastSuccessfulTime && { lastSuccessfulTime }),
    };
    if (deepEqual(status, cronJob.status ?? {})) return;
    this.#options.client.updateStatus('cronjobs', { ...cronJob, status });
  }
}

/**
 * Returns the latest scheduled time that has passed without a Job, and whether more than
 * `maxMissedSchedules` were missed.
 */
function findDueTime(
  { spec, status, metadata }: Stored<CronJob>,
  now: number,
): { readonly due?: number | undefined; readonly hasMissedMany?: true } {
  let due: number | undefined;
  let time = parseTime(status?.lastScheduleTime ?? metadata.creationTimestamp);
  for (let missed = 0; missed <= maxMissedSchedules; missed++) {
    const next = findNextTime(spec!.schedule, time, spec!.timeZone);
    if (next === undefined || next > now) return { due };
    time = next;
    due = next;
  }
  return {
    due: findMostRecentTime(spec!.schedule, spec!.timeZone, time, now),
    hasMissedMany: true,
  };
}

/**
 * Finds the latest scheduled time that isn't after `now`, by binary search. `knownTime` must be one
 * of the schedule's times.
 */
function findMostRecentTime(
  schedule: string,
  timeZone: string | undefined,
  knownTime: number,
  now: number,
): number {
  let last = knownTime;
  let from = knownTime;
  let to = now;
  while (from < to) {
    const middle = Math.floor((from + to) / 2);
    const next = findNextTime(schedule, middle, timeZone);
    if (next === undefined || next > now) to = middle;
    else [last, from] = [next, middle + 1];
  }
  return last;
}

function getStartTime({ metadata, status }: Stored<Job>): number {
  return parseTime(status?.startTime ?? metadata.creationTimestamp);
}

function toObjectReference({ apiVersion, kind, metadata }: Stored<Job>) {
  const { name, namespace, uid, resourceVersion } = metadata;
  return { apiVersion, kind, name, namespace, uid, resourceVersion };
}
