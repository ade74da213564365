import { type CronJobSpec, deepEqual } from 'course/kit';
import { findNextTime } from '../../kubernetes/components/cronjob/find-next-time.ts';
import { formatTimeInZone } from '../../kubernetes/components/cronjob/time-zone.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { readLog } from '../engine/trials/container-exec.ts';

const lisbon = 'Europe/Lisbon';

const ofRound =
  (
    tell: (spec: CronJobSpec, cluster: GoalCluster) => Promise<string | undefined>,
  ): GoalRules['check'] =>
  async (cluster) => {
    const spec = (await cluster.get('cronjobs', 'round'))?.spec;
    return spec ? tell(spec, cluster) : 'There is no CronJob `round`.';
  };

export const check = checkRequirements({
  'Start a Job every day at 03:15 Lisbon time': ofRound(
    async ({ schedule, timeZone, suspend }, cluster) => {
      if (suspend) return "The CronJob is suspended, so it won't start any Jobs.";
      const compare = async () => tellWrongTime(schedule, timeZone);
      return (await cacheTrial(cluster, [schedule, timeZone], compare)) || undefined;
    },
  ),
  "Don't start a Job while another is running": ofRound(async ({ concurrencyPolicy }) => {
    if (concurrencyPolicy === 'Forbid') return undefined;
    return `A new Job would ${concurrencyPolicy === 'Replace' ? 'replace' : 'start alongside'} one that's still running.`;
  }),
  'Keep 2 successful and 4 failed Jobs': ofRound(
    async ({ successfulJobsHistoryLimit: good, failedJobsHistoryLimit: bad, jobTemplate }) => {
      if (good !== 2 || bad !== 4)
        return `The CronJob keeps ${good} successful and ${bad} failed Jobs.`;
      const ttl = jobTemplate.spec?.ttlSecondsAfterFinished;
      return ttl === undefined
        ? undefined
        : `Each Job would be deleted ${ttl} seconds after it finishes.`;
    },
  ),
  'Run a Job from it that prints "All is quiet"': ofRound(tellMissingRound),
});

/** Walks through a whole year, so each way to write the same times counts. '' if all are right. */
function tellWrongTime(schedule: string, timeZone: string | undefined): string {
  let time = Date.UTC(2028, 0, 1);
  for (let day = 0; day < 366; day++) {
    const next = findNextTime(schedule, time, timeZone);
    if (next === undefined) return 'This schedule would never start a Job.';
    const wanted = findNextTime('15 3 * * *', time, lisbon)!;
    if (next !== wanted) {
      const clock = formatTimeInZone(next, lisbon).slice(11, 16);
      return clock === '03:15'
        ? 'On some days, no Job would start.'
        : `A Job would start at ${clock} Lisbon time, for at least part of the year.`;
    }
    time = next;
  }
  return '';
}

async function tellMissingRound(
  { jobTemplate }: CronJobSpec,
  cluster: GoalCluster,
): Promise<string | undefined> {
  const containers = jobTemplate.spec?.template.spec?.containers ?? [];
  if (!containers.some(({ image = '' }) => /(^|\/)busybox([:@]|$)/.test(image)))
    return "The Jobs don't use the image `busybox`.";
  const done = (await cluster.list('jobs')).filter(
    ({ spec, status }) =>
      status?.completionTime && deepEqual(spec?.template.spec?.containers, containers),
  );
  if (done.length === 0) return "No Job with the CronJob's current containers has completed.";
  for (const pod of await cluster.list('pods')) {
    const isOwner = ({ uid }: { uid?: string }) =>
      done.some(({ metadata }) => metadata.uid === uid);
    if (!pod.metadata.ownerReferences?.some(isOwner)) continue;
    for (const { name: container } of containers)
      if ((await readLog(cluster, { pod, container })).includes('All is quiet')) return undefined;
  }
  return 'A Job has completed, but none of its Pods logged `All is quiet`.';
}
