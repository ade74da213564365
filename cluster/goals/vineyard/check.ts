import type { Job, Pod, Stored } from 'course/kit';
import { msg, plural, t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { listOwnedPods } from '../engine/workload-pods.ts';

const completions = 4;
const parallelism = 2;
const deadlineSeconds = 120;
const maxRetries = 2;
/** Each Pod should run for 3 seconds, but status timestamps are rounded to whole seconds. */
const minRunMs = 2000;

function createJobCheck(
  checkJob: (job: Stored<Job>, cluster: GoalCluster) => Promise<string | undefined>,
): GoalRules['check'] {
  return async (cluster) => {
    const job = await cluster.get('jobs', 'picking');
    return job ? checkJob(job, cluster) : t('There is no Job `picking`.');
  };
}

function getRunInterval({ status }: Pod): { readonly from: number; readonly to: number } {
  const { startedAt, finishedAt } = status?.containerStatuses?.[0]?.state?.terminated ?? {};
  return { from: Date.parse(startedAt ?? ''), to: Date.parse(finishedAt ?? '') };
}

async function listSucceededPods(job: Stored<Job>, cluster: GoalCluster): Promise<Stored<Pod>[]> {
  return (await listOwnedPods(cluster, job)).filter(({ status }) => status?.phase === 'Succeeded');
}

async function checkCompleted(job: Stored<Job>, cluster: GoalCluster): Promise<string | undefined> {
  const hasCondition = (type: string) =>
    job.status?.conditions?.some((each) => each.type === type && each.status === 'True');
  if (hasCondition('Failed')) return t('The Job has failed. Delete it and create it again.');
  const succeeded = await listSucceededPods(job, cluster);
  if (succeeded.length !== completions)
    return plural(
      'The Job has {count} successful Pod, but there are {rows} rows.',
      'The Job has {count} successful Pods, but there are {rows} rows.',
      succeeded.length,
      { rows: completions },
    );
  if (!hasCondition('Complete')) return t("The Job hasn't completed.");
  for (const pod of succeeded) {
    const { from, to } = getRunInterval(pod);
    if (!(to - from >= minRunMs && (await readLog(cluster, { pod })).includes('picked')))
      return t("The Pod `{pod}` didn't run for 3 seconds and print `picked`.", {
        pod: pod.metadata.name,
      });
  }
  return undefined;
}

/** Also checks when the Pods actually ran, because `parallelism` can be changed afterward. */
async function checkParallelism(
  job: Stored<Job>,
  cluster: GoalCluster,
): Promise<string | undefined> {
  const runs = (await listSucceededPods(job, cluster)).map(getRunInterval);
  const countAt = (time: number) => runs.filter(({ from, to }) => from <= time && time < to).length;
  const maxConcurrent = Math.max(0, ...runs.map(({ from }) => countAt(from)));
  if (maxConcurrent > parallelism)
    return t('{count} Pods ran at the same time.', { count: maxConcurrent });
  const allowed = job.spec?.parallelism ?? 1;
  if (allowed !== parallelism)
    return plural(
      'The Job lets {count} Pod run at a time.',
      'The Job lets {count} Pods run at a time.',
      allowed,
    );
  return maxConcurrent < parallelism
    ? t('None of the finished Pods ran at the same time as another.')
    : undefined;
}

/**
 * The learner must run a Job with four completions, two Pods at a time, a 120-second deadline and
 * at most two retries.
 */
export const check = checkRequirements({
  [msg('Complete the Job with 4 successful Pods')]: createJobCheck(checkCompleted),
  [msg('Run 2 Pods at a time')]: createJobCheck(checkParallelism),
  [msg('Stop the Job after 120 seconds')]: createJobCheck(async ({ spec }) => {
    const seconds = spec?.activeDeadlineSeconds;
    if (seconds === undefined) return t('The Job as a whole has no deadline.');
    return seconds === deadlineSeconds
      ? undefined
      : t("The Job's deadline is {seconds} seconds.", { seconds });
  }),
  [msg('Allow at most 2 retries')]: createJobCheck(async ({ spec }) => {
    const limit = spec?.backoffLimit ?? 6;
    return limit <= maxRetries ? undefined : t('The Job would retry {limit} times.', { limit });
  }),
});
