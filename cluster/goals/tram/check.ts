import { checkRunning } from '../engine/check-deployment.ts';
import type { GoalRules } from '../engine/goal.ts';
import { checkRoute } from '../engine/network/ingress-routes.ts';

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
    for (const path of paths) {
      const routeProblem = await checkRoute(cluster, { host, path, app });
      if (routeProblem) return routeProblem;
    }
  }
  return undefined;
};
