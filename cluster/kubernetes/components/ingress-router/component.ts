import { type Client, deepEqual, type Ingress, keyOf, splitKey } from 'course/kit';
import type { Write, WriteSummary } from '#kubernetes-logic';
import { onAnyChange } from '#kubernetes-logic';
import { defineController } from '../../component.ts';
import { allow, controllerRole, readVerbs } from '../roles.ts';
import { findCertificate } from './find-certificate.ts';
import { type GatewayObject, translateRoutes } from './http-routes.ts';
import { withClassName } from './ingress-classes.ts';
import type { CertificateQuery, RouteQuery } from './queries.ts';
import { routeRequest } from './route-request.ts';

/** The router's address. Browsers and curl resolve every `.localhost` name to it. */
const routerAddress = '127.0.0.1';
const gatewayGroup = 'gateway.networking.k8s.io';
/**
 * Each route lookup advances `fraction` by this step, and `translateRoutes` uses it to pick among
 * an HTTPRoute's weighted backends. Multiples of the golden ratio, modulo 1, are evenly spread, so
 * even a few requests reflect the weights.
 */
const goldenRatio = (Math.sqrt(5) - 1) / 2;

/**
 * The ingress controller. It updates Ingress statuses and answers queries for a request's backend
 * or a host's TLS certificate. `parts` names the exercise whose module (the learner's or the
 * reference solution) does the routing, and `rank` orders the controllers within a round, lowest
 * first.
 */
export const component = defineController({
  name: 'ingress router',
  parts: ['addons/ingress-router'],
  rank: 60,
  role: controllerRole(
    'ingress-router',
    allow(readVerbs, '', 'services'),
    allow(['get'], '', 'secrets'),
    allow(readVerbs, 'networking.k8s.io', 'ingressclasses', 'ingresses'),
    allow(readVerbs, gatewayGroup, 'gateways', 'httproutes'),
    allow(['update'], 'networking.k8s.io', 'ingresses/status'),
  ),
  summarizers: { ingresses: summarizeIngressWrite },
  start({ parts, client, queue, informer, discovery }) {
    const router = parts['addons/ingress-router'];
    const ingresses = informer('ingresses');
    const classes = informer('ingressclasses');
    onAnyChange(ingresses, (ingress) => queue.add(keyOf(ingress)));
    onAnyChange(classes, () => {
      for (const ingress of ingresses.list()) queue.add(keyOf(ingress));
    });
    const sync = (key: string): undefined => {
      const { namespace, name } = splitKey(key);
      const ingress = ingresses.get(namespace, name);
      if (ingress)
        updateAddress(client, ingress, router.isOwn(withClassName(ingress), classes.list()));
    };
    const list = (plural: string): GatewayObject[] =>
      discovery
        .list()
        .filter(({ resource }) => resource === `${plural}.${gatewayGroup}`)
        .flatMap(({ resource }) => client.list(resource).items as GatewayObject[]);
    let fraction = 0;
    const pickNextRoutes = (): Ingress[] => {
      fraction = (fraction + goldenRatio) % 1;
      return translateRoutes(list('gateways'), list('httproutes'), fraction);
    };
    return {
      controller: { sync },
      handleQuery(input) {
        const query = input as RouteQuery | CertificateQuery;
        return 'serverName' in query
          ? findCertificate(router, client, query)
          : routeRequest(router, client, query, pickNextRoutes);
      },
    };
  },
});

/** Adds the router's address to the status of an Ingress that it serves, and removes it otherwise. */
function updateAddress(client: Client, ingress: Ingress, isServed: boolean): void {
  const before = ingress.status?.loadBalancer?.ingress ?? [];
  const others = before.filter(({ ip }) => ip !== routerAddress);
  const after = isServed ? [...others, { ip: routerAddress }] : others;
  if (!deepEqual(before, after))
    client.updateStatus('ingresses', { ...ingress, status: { loadBalancer: { ingress: after } } });
}

/** Describes a status write for the learner. */
function summarizeIngressWrite({ key: subject, after }: Write): WriteSummary | undefined {
  const addresses = (after as Ingress | undefined)?.status?.loadBalancer?.ingress ?? [];
  const template =
    addresses.length > 0
      ? 'starts routing requests for the Ingress {subject}'
      : 'stops serving the Ingress {subject}';
  return { subject, label: 'status ingresses', one: template };
}
