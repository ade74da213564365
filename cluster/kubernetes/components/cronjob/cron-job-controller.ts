import {
  type Client,
  type Clock,
  type Controller,
  type CronJob,
  type CronJobStatus,
  controllerOf,
  deepEqual,
  type EventRecorder,
  formatTime,
  type Job,
  parseTime,
  type Stored,
  type SyncResult,
  splitKey,
} from 'course/kit';
import { captureError, findObject, newControllerRef } from '#small-cluster';
import { validateTimeZone } from '../../apiserver/defaults-and-validation/workloads/validate-schedule.ts';
import { findNextTime } from './find-next-time.ts';
import { formatTimeIn } from './time-zone.ts';

/** What a CronJobController works with. */
export interface CronJobControllerOptions {
  readonly client: Client;
  readonly clock: Clock;
  readonly events: EventRecorder;
}

/** After a long pause, only the last of the missed times counts, and more than so many are worth a warning. */
const manyMissed = 100;
const tooManyMissed =
  'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew';

/** Creates a Job whenever its schedule says so. Upstream: kubernetes pkg/controller/cronjob/cronjob_controllerv2.go. */
export class CronJobController implements Controller {
  readonly #given: CronJobControllerOptions;

  constructor(given: CronJobControllerOptions) {
    this.#given = given;
  }

  sync(key: string): SyncResult {
    const { client, clock, events } = this.#given;
    const { namespace, name } = splitKey(key);
    const cronJob = findObject(client, 'cronjobs', namespace, name);
    if (!cronJob?.spec || cronJob.metadata.deletionTimestamp) return undefined;
    const { schedule, suspend, timeZone } = cronJob.spec;
    const jobs = this.#listJobs(cronJob);
    this.#tellEnds(cronJob, jobs);
    this.#forgetOldJobs(cronJob, jobs);
    // The apiserver refuses such a zone, but one of an earlier version has stored it.
    if (validateTimeZone('', timeZone).length > 0) {
      const message = `invalid timeZone: "${timeZone}": unknown time zone ${timeZone}`;
      events.event(cronJob, 'Warning', 'UnknownTimeZone', message);
      return undefined;
    }
    const { due, hasMissedMany } = suspend ? {} : findDueTime(cronJob, clock.now());
    if (hasMissedMany && !cronJob.spec.startingDeadlineSeconds)
      events.event(cronJob, 'Warning', 'TooManyMissedTimes', tooManyMissed);
    const failure = captureError(() => due && this.#startJob(cronJob, jobs, due));
    this.#writeStatus(cronJob, failure ? undefined : due);
    if (failure) throw failure;
    const next = suspend ? undefined : findNextTime(schedule, clock.now(), timeZone);
    return next === undefined ? undefined : { requeueAfterMs: next - clock.now() };
  }

  #listJobs({ metadata }: Stored<CronJob>): Stored<Job>[] {
    const jobs = this.#given.client.list('jobs', metadata.namespace).items;
    return jobs.filter((job) => controllerOf(job)?.uid === metadata.uid);
  }

  /** Tells of each Job that was active and is no more. */
  #tellEnds(cronJob: Stored<CronJob>, jobs: readonly Stored<Job>[]): void {
    const { events } = this.#given;
    for (const { uid, name } of cronJob.status?.active ?? []) {
      const job = jobs.find(({ metadata }) => metadata.uid === uid);
      const end = job && findEnd(job);
      if (!job) events.event(cronJob, 'Normal', 'MissingJob', `Active job went missing: ${name}`);
      if (!end) continue;
      const what = `Saw completed job: ${name}, condition: ${end.type}`;
      events.event(cronJob, 'Normal', 'SawCompletedJob', what);
    }
  }

  #startJob(cronJob: Stored<CronJob>, jobs: readonly Stored<Job>[], due: number): void {
    const { clock, events } = this.#given;
    const { concurrencyPolicy, startingDeadlineSeconds } = cronJob.spec!;
    if (startingDeadlineSeconds && clock.now() - due > startingDeadlineSeconds * 1000) {
      const time = new Date(due).toUTCString().replace('GMT', '+0000');
      const message = `Missed scheduled time to start a job: ${time}`;
      events.event(cronJob, 'Warning', 'MissSchedule', message);
      return;
    }
    const active = jobs.filter((job) => !findEnd(job));
    if (concurrencyPolicy === 'Forbid' && active.length > 0) {
      const message =
        'Not starting job because prior execution is running and concurrency policy is Forbid';
      events.event(cronJob, 'Normal', 'JobAlreadyActive', message);
      return;
    }
    if (concurrencyPolicy === 'Replace') for (const job of active) this.#deleteJob(cronJob, job);
    const failure = captureError(() => this.#createJob(cronJob, due));
    if (!failure) return;
    const message = `Error creating job: ${(failure as Error).message}`;
    events.event(cronJob, 'Warning', 'FailedCreate', message);
    throw failure;
  }

  #createJob(cronJob: Stored<CronJob>, due: number): void {
    const { client, events } = this.#given;
    const { jobTemplate, timeZone } = cronJob.spec!;
    const { name, namespace } = cronJob.metadata;
    const { labels, annotations } = jobTemplate.metadata ?? {};
    const scheduled = {
      'batch.kubernetes.io/cronjob-scheduled-timestamp': formatTimeIn(due, timeZone),
    };
    const job = client.create('jobs', {
      metadata: {
        // The minute is in the name, so a Job is never made twice.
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

  #forgetOldJobs(cronJob: Stored<CronJob>, jobs: readonly Stored<Job>[]): void {
    const { successfulJobsHistoryLimit = 3, failedJobsHistoryLimit = 1 } = cronJob.spec!;
    const limits = { Complete: successfulJobsHistoryLimit, Failed: failedJobsHistoryLimit };
    for (const [type, limit] of Object.entries(limits)) {
      const ended = jobs.filter((job) => findEnd(job)?.type === type);
      const newestFirst = ended.sort((a, b) => startOf(b) - startOf(a));
      for (const job of newestFirst.slice(limit)) this.#deleteJob(cronJob, job);
    }
  }

  #deleteJob(cronJob: Stored<CronJob>, { metadata }: Stored<Job>): void {
    const { client, events } = this.#given;
    const { namespace = '', name } = metadata;
    client.delete('jobs', namespace, name, { propagationPolicy: 'Background' });
    events.event(cronJob, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`);
  }

  #writeStatus(cronJob: Stored<CronJob>, due?: number): void {
    const jobs = this.#listJobs(cronJob);
    const active = jobs.filter((job) => !findEnd(job));
    const successes = jobs.flatMap(({ status }) => status?.completionTime ?? []).sort();
    const lastSuccessfulTime = successes.at(-1) ?? cronJob.status?.lastSuccessfulTime;
    const lastScheduleTime = due === undefined ? cronJob.status?.lastScheduleTime : formatTime(due);
    const status: CronJobStatus = {
      ...(active.length > 0 && { active: active.map(describe) }),
      ...(lastScheduleTime && { lastScheduleTime }),
      ...(lastSuccessfulTime && { lastSuccessfulTime }),
    };
    if (deepEqual(status, cronJob.status ?? {})) return;
    this.#given.client.updateStatus('cronjobs', { ...cronJob, status });
  }
}

/** The last time that has come and for which there was no Job yet, and whether more than `manyMissed` have come. */
function findDueTime(
  { spec, status, metadata }: Stored<CronJob>,
  now: number,
): { readonly due?: number | undefined; readonly hasMissedMany?: true } {
  let due: number | undefined;
  let time = parseTime(status?.lastScheduleTime ?? metadata.creationTimestamp);
  for (let missed = 0; missed <= manyMissed; missed++) {
    const next = findNextTime(spec!.schedule, time, spec!.timeZone);
    if (next === undefined || next > now) return { due };
    time = next;
    due = next;
  }
  return { due: findLastTime(spec!.schedule, spec!.timeZone, time, now), hasMissedMany: true };
}

/** The last time of a schedule that is not after `now`, by bisection. `known` is one of its times. */
function findLastTime(
  schedule: string,
  timeZone: string | undefined,
  known: number,
  now: number,
): number {
  let [last, from, to] = [known, known, now];
  while (from < to) {
    const middle = Math.floor((from + to) / 2);
    const next = findNextTime(schedule, middle, timeZone);
    if (next === undefined || next > now) to = middle;
    else [last, from] = [next, middle + 1];
  }
  return last;
}

function findEnd({ status }: Job) {
  return status?.conditions?.find(({ type }) => type === 'Complete' || type === 'Failed');
}

function startOf({ metadata, status }: Stored<Job>): number {
  return parseTime(status?.startTime ?? metadata.creationTimestamp);
}

function describe({ apiVersion, kind, metadata }: Stored<Job>) {
  const { name, namespace, uid, resourceVersion } = metadata;
  return { apiVersion, kind, name, namespace, uid, resourceVersion };
}
