import {
  apiResources,
  type CronJob,
  controllerOf,
  formatTime,
  type Job,
  parseTime,
  type Stored,
} from 'course/kit';
import { newControllerRef } from '#small-cluster';
import { findNextTime } from '../../kubernetes/components/cronjob/find-next-time.ts';
import { resourceUrl } from '../../kubernetes/objects/resource-url.ts';
import type { GoalRules } from '../engine/goal.ts';
import { findContainerByCommand } from '../engine/trials/app-checks.ts';

const name = 'sample';
const minute = 60_000;
const mostJobs = 3;
const program = 'echo "The water is clean"';

/** Makes the past: three Jobs have run, and the next one is due. */
export const prepare: GoalRules['prepare'] = async (cluster) => {
  const cronJob = (await cluster.get('cronjobs', name))!;
  const last = Math.floor(parseTime(cronJob.metadata.creationTimestamp) / minute) - 1;
  for (let ago = mostJobs - 1; ago >= 0; ago--)
    await cluster.create('jobs', {
      metadata: { name: `${name}-${last - ago}`, ownerReferences: [newControllerRef(cronJob)] },
      spec: cronJob.spec!.jobTemplate.spec!,
    });
  await cluster.waitFor(async () => (await cluster.list('jobs')).every(isComplete));
  await cluster.request({
    method: 'PATCH',
    url: `${resourceUrl(apiResources.cronjobs, cluster.namespace, name)}/status`,
    body: { status: { lastScheduleTime: formatTime(last * minute) } },
  });
  await cluster.patch('cronjobs', name, { spec: { suspend: false } });
};

export const check: GoalRules['check'] = async (cluster) => {
  const cronJob = await cluster.get('cronjobs', name);
  if (!cronJob?.spec) return `There is no CronJob \`${name}\`.`;
  const { suspend, schedule, jobTemplate } = cronJob.spec;
  if (suspend || !isEachMinute(schedule))
    return "The CronJob isn't set to start a Job every minute.";
  if (!findContainerByCommand(jobTemplate.spec?.template ?? {}, program))
    return 'The Jobs no longer run the same program.';
  const isLimited = (await cluster.list('resourcequotas')).some(
    ({ spec }) =>
      !spec?.scopes && !spec?.scopeSelector && Number(spec?.hard?.['count/jobs.batch']) <= mostJobs,
  );
  if (!isLimited) return 'The namespace can now hold more Jobs than the administrators allow.';
  if (cronJob.spec.successfulJobsHistoryLimit === 0 || ttlOf(jobTemplate) < 60)
    return "The latest Job and its log aren't kept until the next one starts.";
  const jobs = await cluster.list('jobs');
  if (!jobs.some((job) => isScheduled(job) && isComplete(job)))
    return "The CronJob hasn't completed a new Job.";
  return countKept(cronJob, jobs) < mostJobs
    ? undefined
    : 'A new Job has run, but in a few minutes the Jobs will stop again.';
};

/** How many Jobs there are in the long run, at the moment when the next one is due. A trial would take minutes. */
function countKept({ metadata, spec }: Stored<CronJob>, jobs: readonly Stored<Job>[]): number {
  const lasting = jobs.filter((job) => ttlOf(job) === Infinity);
  const own = lasting.filter((job) => controllerOf(job)?.uid === metadata.uid).length;
  const passing = Math.ceil(ttlOf(spec!.jobTemplate) / 60) - 1;
  return lasting.length - own + Math.min(spec!.successfulJobsHistoryLimit ?? 3, own + passing);
}

function ttlOf({ spec }: Pick<Job, 'spec'>): number {
  return spec?.ttlSecondsAfterFinished ?? Infinity;
}

function isComplete({ status }: Job): boolean {
  return status?.completionTime !== undefined;
}

function isScheduled({ metadata }: Job): boolean {
  return metadata?.annotations?.['batch.kubernetes.io/cronjob-scheduled-timestamp'] !== undefined;
}

/** Tries each minute of an hour, on days and at hours that differ. */
function isEachMinute(schedule: string): boolean {
  const times = Array.from({ length: 60 }, (_, at) => at * (8 * 24 * 60 + 61) * minute);
  return times.every((time) => findNextTime(schedule, time, 'UTC') === time + minute);
}
