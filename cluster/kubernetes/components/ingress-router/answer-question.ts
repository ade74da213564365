import { type Client, type Ingress, keyOf, type Service } from 'course/kit';
import type { ClusterParts } from '../../parts.ts';
import { gatewayClass, readBackendFault } from './http-routes.ts';
import { rewritePath, usePatterns } from './path-patterns.ts';
import type { RouteAnswer, RouteQuestion, RuleOwner } from './question.ts';
import { usualIngressClasses } from './usual-class.ts';

type Router = Pick<ClusterParts['addons/ingress-router'], 'fitsHost' | 'route'>;
type Target = NonNullable<ReturnType<Router['route']>>;

/** HTTPRoutes also work if people have deleted the IngressClasses. */
const routeClasses = usualIngressClasses.filter(({ metadata }) => metadata?.name === gatewayClass);

/** The Gateway API demands 500 (apis/v1/httproute_types.go, BackendRefs). For an Ingress, it is the number of ingress-nginx. */
const invalidBackendStatus: Record<RuleOwner, number> = { Ingress: 503, HTTPRoute: 500 };

/** Where a request goes. It reads the objects as they are now, so that an Ingress works as soon as it is stored. HTTPRoutes get what no Ingress takes. */
export function answerQuestion(
  { route, fitsHost }: Router,
  client: Client,
  request: RouteQuestion,
  listRoutes: () => Ingress[],
): RouteAnswer {
  const services = client.list('services').items;
  const [ingresses, classes] = [
    client.list('ingresses').items,
    client.list('ingressclasses').items,
  ];
  const plain = ingresses.map((each) => usePatterns(each, request.path));
  const target = route({ ingresses: plain, classes, services }, { ...request });
  if (target) {
    const answer = findPort(target, services);
    const own = ingresses.find((each) => keyOf(each) === target.ingress);
    const path = own && rewritePath(own, request.path, (host) => fitsHost(host, request.host));
    return 'status' in answer || path === undefined ? answer : { ...answer, path };
  }
  const routes = listRoutes();
  const routed =
    routes.length > 0 &&
    route({ ingresses: routes, classes: routeClasses, services }, { ...request });
  if (routed) return refuseBackend(routed) ?? findPort(routed, services, 'HTTPRoute');
  const asked = routes.length > 0 ? 'Ingress or HTTPRoute' : 'Ingress';
  return {
    status: 404,
    message: `No ${asked} served by this router has a rule for ${tell(request)}.`,
  };
}

function refuseBackend({ ingress, service }: Target): RouteAnswer | undefined {
  const fault = readBackendFault(service);
  if (fault === undefined) return undefined;
  const message = `HTTPRoute ${ingress} matches this request, but ${fault}.`;
  return { status: invalidBackendStatus.HTTPRoute, message };
}

function findPort(
  { ingress, service, port }: Target,
  services: readonly Service[],
  kind?: RuleOwner,
): RouteAnswer {
  const owner = kind ?? 'Ingress';
  const found = services.find((each) => keyOf(each) === service);
  const refuse = (why: string): RouteAnswer => ({
    status: invalidBackendStatus[owner],
    message: `${owner} ${ingress} sends this request to Service ${service}, but ${why}.`,
  });
  if (!found) return refuse("that Service doesn't exist");
  if (port === undefined)
    return refuse(`that Service doesn't have the port that the ${owner} specifies`);
  const { clusterIP: address } = found.spec ?? {};
  if (!address || address === 'None') return refuse('that Service has no cluster IP');
  return { ingress, service, address, port, ...(kind && { kind }) };
}

function tell({ host, path }: RouteQuestion): string {
  return `${host}${path.replace(/\?.*$/s, '')}`;
}
