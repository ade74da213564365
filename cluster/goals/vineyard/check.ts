import type { Job, Pod, Stored } from 'course/kit';
import { pluralize } from '../../../text/words.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { listOwnedPods } from '../engine/workload-pods.ts';

const [completions, parallelism, deadlineSeconds, maxRetries] = [4, 2, 120, 2];
/** Each Pod should run for 3 seconds, but status timestamps are rounded to whole seconds. */
const minRunMs = 2000;

function createJobCheck(
  checkJob: (job: Stored<Job>, cluster: GoalCluster) => Promise<string | undefined>,
): GoalRules['check'] {
  return async (cluster) => {
    const job = await cluster.get('jobs', 'picking');
    return job ? checkJob(job, cluster) : 'There is no Job `picking`.';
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
  if (hasCondition('Failed')) return 'The Job has failed. Delete it and create it again.';
  const succeeded = await listSucceededPods(job, cluster);
  if (succeeded.length !== completions)
    return `The Job has ${pluralize(succeeded.length, 'successful Pod')}, but there are ${completions} rows.`;
  if (!hasCondition('Complete')) return "The Job hasn't completed.";
  for (const pod of succeeded) {
    const { from, to } = getRunInterval(pod);
    if (!(to - from >= minRunMs && (await readLog(cluster, { pod })).includes('picked')))
      return `The Pod \`${pod.metadata.name}\` didn't run for 3 seconds and print \`picked\`.`;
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
  if (maxConcurrent > parallelism) return `${maxConcurrent} Pods ran at the same time.`;
  const allowed = job.spec?.parallelism ?? 1;
  if (allowed !== parallelism) return `The Job lets ${pluralize(allowed, 'Pod')} run at a time.`;
  return maxConcurrent < parallelism
    ? 'None of the finished Pods ran at the same time as another.'
    : undefined;
}

/**
 * The learner must run a Job with four completions, two Pods at a time, a 120-second deadline and
 * at most two retries.
 */
export const check = checkRequirements({
  'Complete the Job with 4 successful Pods': createJobCheck(checkCompleted),
  'Run 2 Pods at a time': createJobCheck(checkParallelism),
  'Stop the Job after 120 seconds': createJobCheck(async ({ spec }) => {
    const seconds = spec?.activeDeadlineSeconds;
    if (seconds === undefined) return 'The Job as a whole has no deadline.';
    return seconds === deadlineSeconds ? undefined : `The Job's deadline is ${seconds} seconds.`;
  }),
  'Allow at most 2 retries': createJobCheck(async ({ spec }) => {
    const limit = spec?.backoffLimit ?? 6;
    return limit <= maxRetries ? undefined : `The Job would retry ${limit} times.`;
  }),
});
