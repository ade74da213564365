import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import { readVariable } from '../engine/network/app-pods.ts';
import { answersUrl } from '../engine/network/follow-call.ts';
import { listOwnPods } from '../engine/own-pods.ts';

export const check: GoalRules['check'] = async (cluster) => {
  const office = cluster.inNamespace('courier-office');
  const stopped =
    (await checkRunning(cluster, 'courier')) ?? (await checkRunning(office, 'parcels'));
  if (stopped) return stopped;
  const parcels = await listOwnPods(office, 'parcels');
  for (const courier of await listOwnPods(cluster, 'courier')) {
    const url = await readVariable(cluster, courier, 'PARCELS_URL');
    if (!url) return 'The courier has no variable `PARCELS_URL`.';
    const host = URL.parse(url.includes('://') ? url : `http://${url}`)?.hostname ?? '';
    if (/^[\d.]+$/.test(host)) return 'The courier must use a name, not an IP address.';
    if (!(await answersUrl(cluster, [courier], url, parcels)))
      return `The courier gets no response from the office at \`${url}\`.`;
  }
  return undefined;
};
