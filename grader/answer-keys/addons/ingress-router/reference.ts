import {
  byAge,
  type Ingress,
  type IngressClass,
  type IngressServiceBackend,
  keyOf,
  type Service,
} from 'course/kit';

/** A client's request. */
export interface WebRequest {
  /** The `Host` header, as the client sent it: `shop.example` or `Shop.example:8080`. */
  host: string;
  /** Starts with `/`, and may include a query string: `/cart?size=7`. */
  path: string;
}

/** One path from one of an Ingress's rules. */
export interface Rule {
  ingress: Ingress;
  /** `shop.example`, `*.shop.example`, or '' for any host. */
  host: string;
  /** `Exact`, `Prefix` or `ImplementationSpecific`. */
  pathType: string;
  /** Starts with `/`. */
  path: string;
  /** The name and port of the Service that gets the request. */
  service: IngressServiceBackend;
}

/** All the cluster objects that the router reads. */
export interface RouterObjects {
  ingresses: readonly Ingress[];
  classes: readonly IngressClass[];
  services: readonly Service[];
}

/** Where a request goes. */
export interface Target {
  /** The Ingress that made the decision, such as `default/shop`. */
  ingress: string;
  /** Such as `default/web`, even if that Service doesn't exist. */
  service: string;
  /** The Service's port number, or undefined if there's no such Service or port. */
  port: number | undefined;
}

/** Provided: this router's name, as it appears in an IngressClass's `spec.controller`. */
const controllerName = 'course.example/router';

/** Provided: an Ingress's rules as a flat array, in their original order. */
function rulesOf(ingress: Ingress): Rule[] {
  return (ingress.spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).flatMap(({ path, pathType, backend: { service } }) =>
      service ? [{ ingress, host, pathType, path: path || '/', service }] : [],
    ),
  );
}

/** Whether a rule's host matches a request's `Host` header. */
export function fitsHost(ruleHost: string, requestHost: string): boolean {
  const host = requestHost.toLowerCase().replace(/:.*/, '');
  if (ruleHost === '') return true;
  if (!ruleHost.startsWith('*.')) return host === ruleHost;
  // Replace the host's first label with a wildcard, and the two must be equal.
  return host.replace(/[^.]+/, '*') === ruleHost;
}

/** Whether a rule's path matches a request's path. */
export function fitsPath(pathType: string, rulePath: string, requestPath: string): boolean {
  const path = requestPath.replace(/\?.*/, '');
  if (pathType === 'Exact') return path === rulePath;
  // With a trailing slash on both, `/foo/` can't be a prefix of `/foobar/`.
  return `${path}/`.startsWith(rulePath.replace(/\/?$/, '/'));
}

/** The most specific rule that matches the request, or undefined if none does. */
export function findRule(rules: readonly Rule[], request: WebRequest): Rule | undefined {
  const [first] = rules
    .filter(({ host }) => fitsHost(host, request.host))
    .filter(({ pathType, path }) => fitsPath(pathType, path, request.path))
    .sort(
      (a, b) =>
        hostRank(b) - hostRank(a) ||
        pathRank(b) - pathRank(a) ||
        b.path.length - a.path.length ||
        byAge(a.ingress, b.ingress),
    );
  return first;
}

function hostRank({ host }: Rule): number {
  if (host === '') return 0;
  return host.startsWith('*.') ? 1 : 2;
}

function pathRank({ pathType }: Rule): number {
  return pathType === 'Exact' ? 1 : 0;
}

/** Whether this Ingress is meant for your router. */
export function isOwn({ spec }: Ingress, classes: readonly IngressClass[]): boolean {
  const found = classes.find(({ metadata }) => metadata?.name === spec?.ingressClassName);
  return found?.spec?.controller === controllerName;
}

/** Where the request goes, or undefined if none of your router's Ingresses covers it. */
export function route(objects: RouterObjects, request: WebRequest): Target | undefined {
  const own = objects.ingresses.filter((ingress) => isOwn(ingress, objects.classes));
  const rule = findRule(own.flatMap(rulesOf), request) ?? findDefault(own);
  if (!rule) return undefined;
  const { name, port } = rule.service;
  const key = `${rule.ingress.metadata?.namespace}/${name}`;
  const service = objects.services.find((each) => keyOf(each) === key);
  const found = service?.spec?.ports?.find((each) =>
    port?.name ? each.name === port.name : each.port === port?.number,
  );
  return { ingress: keyOf(rule.ingress), service: key, port: found?.port };
}

function findDefault(own: readonly Ingress[]): Pick<Rule, 'ingress' | 'service'> | undefined {
  for (const ingress of own.toSorted(byAge)) {
    const service = ingress.spec?.defaultBackend?.service;
    if (service) return { ingress, service };
  }
  return undefined;
}
