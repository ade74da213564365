import type { Job, Pod } from 'course/kit';
import { msg, t } from '#simulation';
import type { StoryCluster } from '../story-cluster.ts';
import type { Chapter } from './chapter.ts';

const name = 'backup';
const completions = 3;
const parallelism = 2;

const job: Job = {
  metadata: { name },
  spec: {
    completions,
    parallelism,
    template: {
      spec: { restartPolicy: 'Never', containers: [{ name: 'copy', image: 'busybox' }] },
    },
  },
};

export const backup: Chapter = {
  title: msg('A Job runs to completion'),
  start({ you }) {
    you.create('jobs', job);
    return [
      t(
        'You create a Job named {name}. It needs {completions} Pods to succeed, and may run {parallelism} at a time. Each Pod copies part of the data and then exits.',
        { name, completions, parallelism },
      ),
    ];
  },
  describePending({ you }) {
    const { status = {} } = you.get('jobs', 'default', name);
    const { succeeded = 0, conditions = [] } = status;
    if (succeeded !== completions)
      return t('the Job {name} reports {succeeded} successful Pods instead of {completions}', {
        name,
        succeeded,
        completions,
      });
    const isComplete = conditions.some(({ type }) => type === 'Complete');
    return isComplete ? undefined : t("the Job {name} hasn't completed", { name });
  },
  findViolation(cluster) {
    const active = listJobPods(cluster).filter(
      ({ status }) => status?.phase !== 'Succeeded',
    ).length;
    return active > parallelism
      ? t('the Job {name} is running {active} Pods at once, but its limit is {parallelism}', {
          name,
          active,
          parallelism,
        })
      : undefined;
  },
  summarize: (cluster) => [
    t(
      "All {count} Pods have finished, and nothing restarts them. They're kept so that you can read their logs.",
      { count: listJobPods(cluster).length },
    ),
  ],
  timeoutSeconds: 60,
};

function listJobPods({ you }: StoryCluster): Pod[] {
  return you.list('pods', 'default', { labelSelector: `job-name=${name}` }).items;
}
