// Traces a request from outside the cluster through the Ingress router, without opening sockets.
import { t } from '../../../../text/messages.ts';
import type { RouteResult } from '../../../kubernetes/components/ingress-router/queries.ts';
import { hostClient } from '../../../runtime/network/firewall.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { listReadyPods } from '../workload-pods.ts';
import { canReachTarget } from './trace-request.ts';

/** A URL, and the Deployment that must serve it. */
export interface Route {
  readonly host: string;
  readonly path: string;
  readonly app: string;
}

/** Returns the Service port that the router picks for a request, or its error response. */
export function queryRouter(
  cluster: GoalCluster,
  host: string,
  path: string,
): Promise<RouteResult> {
  return cluster.queryComponent<RouteResult>({ to: 'ingress router', about: { host, path } });
}

/** Checks that every request for the route's URL reaches a ready Pod of its Deployment. */
export async function checkRoute(cluster: GoalCluster, route: Route): Promise<string | undefined> {
  const backend = await queryRouter(cluster, route.host, route.path);
  if ('status' in backend) return describeNoResponse(route);
  const pods = await listReadyPods(cluster, route.app);
  const isReached = await canReachTarget(cluster, hostClient.ip, backend, pods);
  return isReached ? undefined : describeNoResponse(route);
}

/** Says that a route's Deployment doesn't serve its URL. */
export function describeNoResponse({ host, path, app }: Route): string {
  return t("A request for `{host}{path}` isn't served by `{app}`.", { host, path, app });
}
