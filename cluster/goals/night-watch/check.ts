import { type CronJobSpec, deepEqual } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import { findNextTime } from '../../kubernetes/components/cronjob/find-next-time.ts';
import { formatTimeInZone } from '../../kubernetes/components/cronjob/time-zone.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { readLog } from '../engine/trials/container-exec.ts';

const lisbon = 'Europe/Lisbon';

const createCronJobCheck =
  (
    checkSpec: (spec: CronJobSpec, cluster: GoalCluster) => Promise<string | undefined>,
  ): GoalRules['check'] =>
  async (cluster) => {
    const spec = (await cluster.get('cronjobs', 'round'))?.spec;
    return spec ? checkSpec(spec, cluster) : t('There is no CronJob `round`.');
  };

/**
 * The learner must create a nightly CronJob with the given time zone, concurrency policy and
 * history limits, and run one Job from it.
 */
export const check = checkRequirements({
  [msg('Start a Job every day at 03:15 Lisbon time')]: createCronJobCheck(
    async ({ schedule, timeZone, suspend }, cluster) => {
      if (suspend) return t("The CronJob is suspended, so it won't start any Jobs.");
      const compare = async () => checkSchedule(schedule, timeZone);
      return (await cacheTrial(cluster, [schedule, timeZone], compare)) || undefined;
    },
  ),
  [msg("Don't start a Job while another is running")]: createCronJobCheck(
    async ({ concurrencyPolicy }) => {
      if (concurrencyPolicy === 'Forbid') return undefined;
      return concurrencyPolicy === 'Replace'
        ? t("A new Job would replace one that's still running.")
        : t("A new Job would start alongside one that's still running.");
    },
  ),
  [msg('Keep 2 successful and 4 failed Jobs')]: createCronJobCheck(
    async ({
      successfulJobsHistoryLimit: successful,
      failedJobsHistoryLimit: failed,
      jobTemplate,
    }) => {
      if (successful !== 2 || failed !== 4)
        return t('The CronJob keeps {successful} successful and {failed} failed Jobs.', {
          successful: successful!,
          failed: failed!,
        });
      const ttl = jobTemplate.spec?.ttlSecondsAfterFinished;
      return ttl === undefined
        ? undefined
        : t('Each Job would be deleted {seconds} seconds after it finishes.', { seconds: ttl });
    },
  ),
  [msg('Run a Job from it that prints "All is quiet"')]: createCronJobCheck(checkCompletedJob),
});

/**
 * Compares the schedule over a whole year, so any equivalent cron expression passes. Returns '' if
 * it's correct.
 */
function checkSchedule(schedule: string, timeZone: string | undefined): string {
  let time = Date.UTC(2028, 0, 1);
  for (let day = 0; day < 366; day++) {
    const next = findNextTime(schedule, time, timeZone);
    if (next === undefined) return t('This schedule would never start a Job.');
    const expected = findNextTime('15 3 * * *', time, lisbon)!;
    if (next !== expected) {
      const clock = formatTimeInZone(next, lisbon).slice(11, 16);
      return clock === '03:15'
        ? t('On some days, no Job would start.')
        : t('A Job would start at {time} Lisbon time, for at least part of the year.', {
            time: clock,
          });
    }
    time = next;
  }
  return '';
}

async function checkCompletedJob(
  { jobTemplate }: CronJobSpec,
  cluster: GoalCluster,
): Promise<string | undefined> {
  const containers = jobTemplate.spec?.template.spec?.containers ?? [];
  if (!containers.some(({ image = '' }) => /(^|\/)busybox([:@]|$)/.test(image)))
    return t("The Jobs don't use the image `busybox`.");
  const completedJobs = (await cluster.list('jobs')).filter(
    ({ spec, status }) =>
      status?.completionTime && deepEqual(spec?.template.spec?.containers, containers),
  );
  if (completedJobs.length === 0)
    return t("No Job with the CronJob's current containers has completed.");
  for (const pod of await cluster.list('pods')) {
    const isOwner = ({ uid }: { uid?: string }) =>
      completedJobs.some(({ metadata }) => metadata.uid === uid);
    if (!pod.metadata.ownerReferences?.some(isOwner)) continue;
    for (const { name: container } of containers) {
      if ((await readLog(cluster, { pod, container })).includes('All is quiet')) return undefined;
    }
  }
  return t('A Job has completed, but none of its Pods logged `All is quiet`.');
}
