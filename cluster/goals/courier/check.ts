import { t } from '../../../text/messages.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readEnvVar } from '../engine/network/app-pods.ts';
import { canReachUrl } from '../engine/network/trace-request.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

/**
 * The learner must make `courier` reach the Service `parcels` by name, without moving the
 * Deployment `parcels`.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const office = cluster.inNamespace('courier-office');
  const problem =
    (await checkRunning(cluster, 'courier')) ?? (await checkRunning(office, 'parcels'));
  if (problem) return problem;
  const parcels = await listReadyPods(office, 'parcels');
  for (const courier of await listReadyPods(cluster, 'courier')) {
    const url = await readEnvVar(cluster, courier, 'PARCELS_URL');
    if (!url) return t('The courier has no variable `PARCELS_URL`.');
    const host = URL.parse(url.includes('://') ? url : `http://${url}`)?.hostname ?? '';
    if (/^[\d.]+$/.test(host)) return t('The courier must use a name, not an IP address.');
    if (!(await canReachUrl(cluster, [courier], url, parcels)))
      return t('The courier gets no response from the office at `{url}`.', { url });
  }
  return undefined;
};
