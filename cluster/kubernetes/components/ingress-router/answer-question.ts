import { type Client, keyOf } from 'course/kit';
import type { ClusterParts } from '../../parts.ts';
import { rewritePath, usePatterns } from './path-patterns.ts';
import type { RouteAnswer, RouteQuestion } from './question.ts';

type Router = Pick<ClusterParts['addons/ingress-router'], 'fitsHost' | 'route'>;

/** Where a request goes. It reads the objects as they are now, so that an Ingress works as soon as it is stored. */
export function answerQuestion(
  { route, fitsHost }: Router,
  client: Client,
  request: RouteQuestion,
): RouteAnswer {
  const services = client.list('services').items;
  const [ingresses, classes] = [
    client.list('ingresses').items,
    client.list('ingressclasses').items,
  ];
  const plain = ingresses.map((each) => usePatterns(each, request.path));
  const target = route({ ingresses: plain, classes, services }, { ...request });
  if (!target)
    return { status: 404, message: `No Ingress of this router has a rule for ${tell(request)}.` };
  const { ingress, service, port } = target;
  const found = services.find((each) => keyOf(each) === service);
  const refuse = (why: string): RouteAnswer => ({
    status: 503,
    message: `Ingress ${ingress} sends this request to Service ${service}, but ${why}.`,
  });
  if (!found) return refuse('there is no such Service');
  if (port === undefined)
    return refuse('this Service does not have the port that the Ingress names');
  const { clusterIP: address } = found.spec ?? {};
  if (!address || address === 'None') return refuse('this Service has no address of its own');
  const own = ingresses.find((each) => keyOf(each) === ingress);
  const path = own && rewritePath(own, request.path, (host) => fitsHost(host, request.host));
  return { ingress, service, address, port, ...(path !== undefined && { path }) };
}

function tell({ host, path }: RouteQuestion): string {
  return `${host}${path.replace(/\?.*$/s, '')}`;
}
