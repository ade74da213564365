import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readEnvVar } from '../engine/network/app-pods.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const truckCount = 3;

/**
 * The learner must make the three Pods of the StatefulSet `truck` reachable from each other by
 * name.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const set = await cluster.get('statefulsets', 'truck');
  if (!set) return t('There is no StatefulSet `truck`.');
  if (set.spec?.replicas !== truckCount)
    return t('The StatefulSet `truck` is no longer set to {truckCount} replicas.', { truckCount });
  const pods = await listReadyPods(cluster, 'truck', 'statefulsets');
  if (pods.length < truckCount)
    return t('{ready} of {total} trucks are ready.', { ready: pods.length, total: truckCount });
  for (const driver of pods) {
    const channel = await readEnvVar(cluster, driver, 'CHANNEL');
    for (const truck of pods) {
      const url = `http://${truck.metadata.name}.${channel}:8080`;
      if (!(await canReachUrl(cluster, [driver], url, [truck])))
        return t("The driver in `{driver}` can't reach `{truck}` at `{url}`.", {
          driver: driver.metadata.name,
          truck: truck.metadata.name,
          url,
        });
    }
  }
  return undefined;
};
