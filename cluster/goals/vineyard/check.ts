import type { Job, Pod, Stored } from 'course/kit';
import { countNoun } from '../../../text/words.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { listOwnedPods } from '../engine/workload-pods.ts';

const [rows, baskets, deadlineSeconds, retries] = [4, 2, 120, 2];
/** A row takes 3 seconds, but the times of a status are rounded. */
const shortestMs = 2000;

function checkJob(
  look: (job: Stored<Job>, cluster: GoalCluster) => Promise<string | undefined>,
): GoalRules['check'] {
  return async (cluster) => {
    const job = await cluster.get('jobs', 'picking');
    return job ? look(job, cluster) : 'There is no Job `picking`.';
  };
}

function runOf({ status }: Pod): { readonly from: number; readonly to: number } {
  const { startedAt, finishedAt } = status?.containerStatuses?.[0]?.state?.terminated ?? {};
  return { from: Date.parse(startedAt ?? ''), to: Date.parse(finishedAt ?? '') };
}

async function listDone(job: Stored<Job>, cluster: GoalCluster): Promise<Stored<Pod>[]> {
  return (await listOwnedPods(cluster, job)).filter(({ status }) => status?.phase === 'Succeeded');
}

async function tellUnpicked(job: Stored<Job>, cluster: GoalCluster): Promise<string | undefined> {
  const has = (type: string) =>
    job.status?.conditions?.some((each) => each.type === type && each.status === 'True');
  if (has('Failed')) return 'The Job has failed. Delete it and create it again.';
  const done = await listDone(job, cluster);
  if (done.length !== rows)
    return `The Job has ${countNoun(done.length, 'successful Pod')}, but there are ${rows} rows.`;
  if (!has('Complete')) return "The Job hasn't completed.";
  for (const pod of done) {
    const { from, to } = runOf(pod);
    if (!(to - from >= shortestMs && (await readLog(cluster, { pod })).includes('picked')))
      return `The Pod \`${pod.metadata.name}\` didn't run for 3 seconds and print \`picked\`.`;
  }
  return undefined;
}

/** `parallelism` can be changed afterwards, so the times of the Pods count, too. */
async function tellWrongPace(job: Stored<Job>, cluster: GoalCluster): Promise<string | undefined> {
  const runs = (await listDone(job, cluster)).map(runOf);
  const countAt = (time: number) => runs.filter(({ from, to }) => from <= time && time < to).length;
  const most = Math.max(0, ...runs.map(({ from }) => countAt(from)));
  if (most > baskets) return `${most} Pods ran at the same time.`;
  const allowed = job.spec?.parallelism ?? 1;
  if (allowed !== baskets) return `The Job lets ${countNoun(allowed, 'Pod')} run at a time.`;
  return most < baskets ? 'None of the finished Pods ran at the same time as another.' : undefined;
}

export const check = checkRequirements({
  'Complete the Job with 4 successful Pods': checkJob(tellUnpicked),
  'Run 2 Pods at a time': checkJob(tellWrongPace),
  'Stop the Job after 120 seconds': checkJob(async ({ spec }) => {
    const seconds = spec?.activeDeadlineSeconds;
    if (seconds === undefined) return 'The Job as a whole has no deadline.';
    return seconds === deadlineSeconds ? undefined : `The Job's deadline is ${seconds} seconds.`;
  }),
  'Allow at most 2 retries': checkJob(async ({ spec }) => {
    const limit = spec?.backoffLimit ?? 6;
    return limit <= retries ? undefined : `The Job would retry ${limit} times.`;
  }),
});
