import { t } from '../../../text/messages.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';

/** Creates a Job from the CronJob, like `kubectl create job --from`. */
export async function startJob(cluster: GoalCluster, name: string): Promise<void> {
  const spec = (await cluster.get('cronjobs', 'harvest'))?.spec?.jobTemplate.spec;
  if (!spec) throw new Error(t('there is no CronJob harvest.'));
  await cluster.create('jobs', { metadata: { name }, spec });
}
