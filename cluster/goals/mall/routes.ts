// Stage 1: the learner must make the Ingresses match the table of URLs in goal.md.
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';
import { checkRunning } from '../engine/check-deployment.ts';
import type { Decisions } from '../engine/decisions.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import {
  checkRoute,
  describeNoResponse,
  queryRouter,
  type Route,
} from '../engine/network/ingress-routes.ts';
import { requireStep } from '../engine/outage/polling.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { callRouter } from '../engine/trials/call-router.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

const apps = ['shops', 'login', 'cinema'];
const cinemaStaff = { host: 'cinema.mall.example', path: '/staff' };
const otherHosts = ['other.example', 'www.other.example'];

export async function prepare(cluster: GoalCluster): Promise<void> {
  await requireStep(cluster, () => checkRunning(cluster, ...apps));
  // The debrief compares this route with the final one.
  await queryRouter(cluster, cinemaStaff.host, cinemaStaff.path);
}

export async function check(cluster: GoalCluster): Promise<string | undefined> {
  const stopped = await checkRunning(cluster, ...apps);
  if (stopped) return stopped;
  for (const route of await listRoutes(cluster)) {
    const problem = (await checkRoute(cluster, route)) ?? (await visit(cluster, route));
    if (problem) return problem;
  }
  return checkOtherHosts(cluster);
}

async function listRoutes(cluster: GoalCluster): Promise<Route[]> {
  // This changes with every edit, so that adding a rule for each reported URL never finishes.
  const versions = (await cluster.list('ingresses')).map(({ metadata }) =>
    Number(metadata.resourceVersion),
  );
  const number = Math.max(0, ...versions);
  const sites = [
    { host: 'toys.mall.example', app: 'shops' },
    { host: 'mall.example', app: 'shops' },
    { host: cinemaStaff.host, app: 'cinema' },
    { host: `shop-${number}.mall.example`, app: 'shops' },
  ];
  return sites.flatMap(({ host, app }) => [
    { host, path: '/', app },
    { host, path: '/staff', app: 'login' },
    { host, path: `/staff/${number}/payslips`, app: 'login' },
    { host, path: `/staffing/jobs/${number}`, app },
  ]);
}

/** Sends a real request through the router. The `web` image responds with its Pod's name. */
async function visit(cluster: GoalCluster, route: Route): Promise<string | undefined> {
  const { host, path, app } = route;
  const names = (await listReadyPods(cluster, app)).map(({ metadata }) => metadata.name);
  const isServed = await cacheTrial(cluster, [host, path, names], async () => {
    const { response } = await callRouter(cluster, host, path);
    return names.some((name) => response.includes(name)) || undefined;
  });
  return isServed ? undefined : describeNoResponse(route);
}

async function checkOtherHosts(cluster: GoalCluster): Promise<string | undefined> {
  for (const host of otherHosts) {
    for (const path of ['/', '/staff']) {
      const route = await queryRouter(cluster, host, path);
      if (!('status' in route) || route.status !== 404)
        return t("A request for `{host}{path}` doesn't get the router's 404.", { host, path });
    }
  }
  return undefined;
}

type RouteCall = Call<unknown, { service: string } | undefined>;

export const decisions: Decisions<RouteCall> = {
  exercise: 'addons/ingress-router',
  listens: ['route'],
  about: JSON.stringify(cinemaStaff),
  async summarize(calls) {
    const { host, path } = cinemaStaff;
    const latest = calls.at(-1);
    const service = latest?.result?.service;
    const describe = (call: RouteCall | undefined, meaning: string): CallSummary | undefined =>
      call && {
        asked: `route(objects, ${host}${path})`,
        answered: JSON.stringify(call.result),
        meaning,
      };
    return [
      describe(
        calls.find(({ result }) => result?.service === 'mall/cinema'),
        t("The cinema's exact host beat the wildcard, so its staff pages skipped the login."),
      ),
      describe(
        service && service !== 'mall/cinema' ? latest : undefined,
        t('Now the request goes to the Service `{service}`.', { service: service ?? '' }),
      ),
    ];
  },
};
