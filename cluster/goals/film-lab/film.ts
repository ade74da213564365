// Starts the Job `film` and follows it. It stays after a test, so that the learner can inspect it.
import { type Job, type JobCondition, type Pod, podOutcome, type Stored } from 'course/kit';
import { t } from '../../../text/messages.ts';
import { checkReplicas } from '../engine/check-replicas.ts';
import { listContainerDevices } from '../engine/container-devices.ts';
import { type GoalCluster, pollsPerSecond } from '../engine/goal-cluster.ts';
import { holdsFor, waitUntilPasses } from '../engine/outage/polling.ts';
import { findJobObstacle, removeJob } from '../engine/outage/trigger-job.ts';
import { getPodRequest } from '../engine/quantities.ts';
import { checkDeploymentPods, listOwnedPods, type PodCheck } from '../engine/workload-pods.ts';
import { type Footage, loadFootage } from './renderer.ts';

export type Report = (progress: string) => void;

/** The Job at one moment. */
export interface Film {
  readonly job: Stored<Job>;
  readonly pods: readonly Stored<Pod>[];
  /** The Pods that are on a node and haven't finished. */
  readonly rendering: readonly Stored<Pod>[];
}

/** True if a test has seen what it was waiting for, a sentence if it has failed, or else false. */
type Verdict = boolean | string;

/** Longer than the scheduler's longest back-off, which is 10 seconds. */
const stuckPolls = 15 * pollsPerSecond;
const maxPolls = 90 * pollsPerSecond;

const fillsGpuNode: PodCheck = (pod) =>
  pod.spec?.nodeName === 'node-2' && getPodRequest(pod, 'cpu') >= 1000
    ? undefined
    : t('Each Pod of `previews` needs 1 CPU on `node-2`.');

/** Deletes every Job, since one that the learner started could hold GPUs too. */
export async function removeJobs(cluster: GoalCluster, report: Report): Promise<void> {
  report(t('Removing earlier Jobs …'));
  for (const { metadata } of await cluster.list('jobs')) await removeJob(cluster, metadata.name);
}

/** Lets `previews` fill the node, then creates the Job. Returns what prevented that, if anything. */
export async function startFilm(
  cluster: GoalCluster,
  report: Report,
  footage?: Footage,
): Promise<string | undefined> {
  await removeJobs(cluster, report);
  await loadFootage(cluster, footage);
  report(t('Waiting for `previews` to run …'));
  await waitUntilPasses(cluster, () => checkReplicas(cluster, 'previews', 4));
  const problem = await checkDeploymentPods(cluster, 'previews', 4, fillsGpuNode);
  if (problem) return t('`previews` must run before the render starts. {problem}', { problem });
  const spec = (await cluster.get('cronjobs', 'render'))?.spec?.jobTemplate.spec;
  await cluster.create('jobs', { metadata: { name: 'film' }, ...(spec && { spec }) });
  return undefined;
}

/** Polls until `judge` has a verdict, or the Job has failed or is stuck. Returns what went wrong. */
export async function watchFilm(
  cluster: GoalCluster,
  report: Report,
  judge: (film: Film) => Verdict | Promise<Verdict>,
): Promise<string | undefined> {
  let verdict: Verdict = false;
  let isBlocked = false;
  const isStuck = holdsFor(stuckPolls, async () => isBlocked);
  await cluster.waitFor(async () => {
    const job = await cluster.get('jobs', 'film');
    if (!job) throw new Error(t('There is no Job `film`.'));
    const pods = await listOwnedPods(cluster, job);
    const rendering = pods.filter((pod) => pod.spec?.nodeName && !podOutcome(pod));
    report(
      t('{done} of 6 reels done, {rendering} rendering, {waiting} waiting for a node …', {
        done: job.status?.succeeded ?? 0,
        rendering: rendering.length,
        waiting: pods.filter(({ spec }) => !spec?.nodeName).length,
      }),
    );
    const reason = rendering.length > 0 ? undefined : await findJobObstacle(cluster, 'film');
    isBlocked = reason !== undefined;
    verdict = (await judge({ job, pods, rendering })) || describeFailure(job) || false;
    if ((await isStuck()) && reason && !verdict)
      verdict = t("The Job `{name}` has to run, but it can't: {reason}", { name: 'film', reason });
    return verdict !== false;
  }, maxPolls);
  if (typeof verdict === 'string') return verdict;
  return verdict ? undefined : t('The Job `film` is taking too long.');
}

/** Waits for the Job to complete, which must include two Pods at once with GPUs of their own. */
export function finishFilm(cluster: GoalCluster, report: Report): Promise<string | undefined> {
  let mostGpus = 0;
  return watchFilm(cluster, report, async (film) => {
    mostGpus = Math.max(mostGpus, await countGpus(cluster, film.rendering));
    if (!findCondition(film.job, 'Complete')) return describeCrash(film) ?? false;
    return (
      mostGpus >= 4 ||
      t(
        'The film is finished, but it never had two reels rendering on four GPUs at once. What else was holding a GPU?',
      )
    );
  });
}

export function findCondition({ status }: Job, type: string): JobCondition | undefined {
  return status?.conditions?.find((each) => each.type === type && each.status === 'True');
}

export function countRestarts({ status }: Pod): number {
  return status?.containerStatuses?.[0]?.restartCount ?? 0;
}

/** A preempted Pod isn't in `pods`, because it's being deleted. */
export function describeCrash({ pods }: Film): string | undefined {
  const pod = pods.find((each) => each.status?.phase === 'Failed' || countRestarts(each) > 0);
  return pod && t('The renderer failed in the Pod `{pod}`.', { pod: pod.metadata.name });
}

function describeFailure(job: Job): string | undefined {
  const failure = findCondition(job, 'Failed');
  return failure && t('The Job `film` failed: {reason}', { reason: failure.message ?? '' });
}

async function countGpus(cluster: GoalCluster, pods: readonly Pod[]): Promise<number> {
  const names = new Set<string>();
  for (const pod of pods) {
    const gpus = await listContainerDevices(cluster, pod, pod.spec!.containers[0]!);
    for (const { device } of gpus) names.add(device);
  }
  return names.size;
}
