import type { Job } from 'course/kit';
import type { GoalRules } from '../engine/goal.ts';
import { findContainerByCommand } from '../engine/trials/app-checks.ts';
import { startJob } from './start-job.ts';

const work = 'sh -c echo "I cut the wheat."; sleep 6; echo "The wheat is in the barn."';
const hourSeconds = 3600;

type Plan = Pick<Job, 'spec'>;

export const prepare: GoalRules['prepare'] = (cluster) => startJob(cluster, 'harvest-today');

export const check: GoalRules['check'] = async (cluster) => {
  const plan = (await cluster.get('cronjobs', 'harvest'))?.spec;
  if (!plan) return 'There is no CronJob `harvest`.';
  const next = plan.jobTemplate;
  if (plan.suspend || next.spec?.suspend) return 'The CronJob `harvest` no longer starts any work.';
  if (!findContainerByCommand(next.spec?.template ?? {}, work))
    return "The farmer's command in the CronJob has changed.";
  if (secondsOf(next, 1 + (next.spec?.backoffLimit ?? 6)) > hourSeconds)
    return 'A hung harvest would keep running for over an hour.';
  const finishers = (await cluster.list('pods'))
    .filter((pod) => pod.status?.phase === 'Succeeded' && findContainerByCommand(pod, work))
    .map(({ metadata }) => metadata.ownerReferences?.[0]?.uid);
  const done = (await cluster.list('jobs')).filter(({ metadata }) =>
    finishers.includes(metadata.uid),
  );
  if (done.length === 0) return 'No Job has a Pod that has finished the harvest.';
  if (done.some((job) => programsOf(job) === programsOf(next) && secondsOf(job) <= secondsOf(next)))
    return undefined;
  return "A Job has finished the harvest, but not one with the CronJob's current settings.";
};

function programsOf({ spec }: Plan): string {
  const { initContainers = [], containers = [] } = spec?.template.spec ?? {};
  return [...initContainers, ...containers].map(({ image }) => image).join();
}

/** How long so many tries can run. The Job's limit counts for all together, and the Pod's for each. */
function secondsOf({ spec }: Plan, tries = 1): number {
  const forPod = spec?.template.spec?.activeDeadlineSeconds ?? Infinity;
  return Math.min(spec?.activeDeadlineSeconds ?? Infinity, forPod * tries);
}
