import { t } from '../../../text/messages.ts';
import type { RouteResult } from '../../kubernetes/components/ingress-router/queries.ts';
import { hostClient } from '../../runtime/network/firewall.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import { canReachTarget } from '../engine/network/trace-request.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const host = 'tram.localhost';
const pages = {
  timetable: ['/lines', '/lines/4', '/lines/night', '/lines/12/stops'],
  tickets: ['/tickets', '/tickets/day', '/tickets/month/child'],
};

/**
 * The learner must route `/lines` and every path below it to `timetable`, without breaking
 * `/tickets`.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const problem = await checkRunning(cluster, ...Object.keys(pages));
  if (problem) return problem;
  for (const [app, paths] of Object.entries(pages)) {
    const pods = await listReadyPods(cluster, app);
    for (const path of paths) {
      const route = await cluster.queryComponent<RouteResult>({
        to: 'ingress router',
        about: { host, path },
      });
      if ('status' in route || !(await canReachTarget(cluster, hostClient.ip, route, pods)))
        return t('A request for `{host}{path}` gets no response from `{app}`.', {
          host,
          path,
          app,
        });
    }
  }
  return undefined;
};
