import { type Client, type Ingress, keyOf, type Service } from 'course/kit';
import type { ClusterParts } from '../../parts.ts';
import { gatewayClass, getBackendError } from './http-routes.ts';
import { builtInIngressClasses, withClassName } from './ingress-classes.ts';
import { resolvePathPatterns, rewritePath } from './path-patterns.ts';
import type { RouteQuery, RouteResult, RuleOwner } from './queries.ts';

type Router = Pick<ClusterParts['addons/ingress-router'], 'fitsHost' | 'route'>;
type Target = NonNullable<ReturnType<Router['route']>>;

/** A fixed list, so that HTTPRoutes keep working even if a user deletes the IngressClasses. */
const routeClasses = builtInIngressClasses.filter(
  ({ metadata }) => metadata?.name === gatewayClass,
);

/**
 * The Gateway API requires 500 (apis/v1/httproute_types.go, BackendRefs). For an Ingress, 503
 * matches ingress-nginx.
 */
const invalidBackendStatus: Record<RuleOwner, number> = { Ingress: 503, HTTPRoute: 500 };

/**
 * Decides where a request goes. Reads the current objects rather than a cache, so an Ingress works
 * as soon as it's stored. HTTPRoutes handle the requests that no Ingress matches.
 */
export function routeRequest(
  { route, fitsHost }: Router,
  client: Client,
  request: RouteQuery,
  listRoutes: () => Ingress[],
): RouteResult {
  const services = client.list('services').items;
  const ingresses = client.list('ingresses').items.map(withClassName);
  const classes = client.list('ingressclasses').items;
  const resolved = ingresses.map((each) => resolvePathPatterns(each, request.path));
  const target = route({ ingresses: resolved, classes, services }, { ...request });
  if (target) {
    const result = resolveBackend(target, services);
    const matchedIngress = ingresses.find((each) => keyOf(each) === target.ingress);
    const path =
      matchedIngress &&
      rewritePath(matchedIngress, request.path, (host) => fitsHost(host, request.host));
    return 'status' in result || path === undefined ? result : { ...result, path };
  }
  const routes = listRoutes();
  const routed =
    routes.length > 0 &&
    route({ ingresses: routes, classes: routeClasses, services }, { ...request });
  if (routed) return rejectInvalidBackend(routed) ?? resolveBackend(routed, services, 'HTTPRoute');
  const searchedKinds = routes.length > 0 ? 'Ingress or HTTPRoute' : 'Ingress';
  return {
    status: 404,
    message: `No ${searchedKinds} served by this router has a rule for ${formatUrl(request)}.`,
  };
}

function rejectInvalidBackend({ ingress, service }: Target): RouteResult | undefined {
  const problem = getBackendError(service);
  if (problem === undefined) return undefined;
  const message = `HTTPRoute ${ingress} matches this request, but ${problem}.`;
  return { status: invalidBackendStatus.HTTPRoute, message };
}

function resolveBackend(
  { ingress, service, port }: Target,
  services: readonly Service[],
  kind?: RuleOwner,
): RouteResult {
  const owner = kind ?? 'Ingress';
  const backendService = services.find((each) => keyOf(each) === service);
  const reject = (reason: string): RouteResult => ({
    status: invalidBackendStatus[owner],
    message: `${owner} ${ingress} sends this request to Service ${service}, but ${reason}.`,
  });
  if (!backendService) return reject("that Service doesn't exist");
  if (port === undefined)
    return reject(`that Service doesn't have the port that the ${owner} specifies`);
  const { clusterIP: address } = backendService.spec ?? {};
  if (!address || address === 'None') return reject('that Service has no cluster IP');
  return { ingress, service, address, port, ...(kind && { kind }) };
}

function formatUrl({ host, path }: RouteQuery): string {
  return `${host}${path.replace(/\?.*$/s, '')}`;
}
