import {
  byAge,
  type Ingress,
  type IngressClass,
  type IngressServiceBackend,
  keyOf,
  NotImplemented,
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

/**
 * Whether a rule's host matches a request's `Host` header.
 *
 * Upstream: the Kubernetes documentation, Ingress, "Hostname wildcards".
 */
export function fitsHost(ruleHost: string, requestHost: string): boolean {
  // TODO step 1, Hosts (rules 1 to 3).
  throw new NotImplemented('step 1: fitsHost');
}

/**
 * Whether a rule's path matches a request's path.
 *
 * Upstream: the Kubernetes documentation, Ingress, "Path types" and "Examples".
 */
export function fitsPath(pathType: string, rulePath: string, requestPath: string): boolean {
  // TODO step 2, Paths (rules 4 to 6).
  throw new NotImplemented('step 2: fitsPath');
}

/**
 * The most specific rule that matches the request, or undefined if none does.
 *
 * Upstream: the Kubernetes documentation, Ingress, "Multiple matches", and the Gateway API for the order of the criteria.
 */
export function findRule(rules: readonly Rule[], request: WebRequest): Rule | undefined {
  // TODO step 3, The most specific rule (rules 7 to 9). The kit's `byAge` sorts the oldest object first.
  throw new NotImplemented('step 3: findRule');
}

/** Whether this Ingress is meant for your router. */
export function isOwn(ingress: Ingress, classes: readonly IngressClass[]): boolean {
  // TODO step 4, Your Ingresses (rule 10).
  throw new NotImplemented('step 4: isOwn');
}

/** Where the request goes, or undefined if none of your router's Ingresses covers it. */
export function route(objects: RouterObjects, request: WebRequest): Target | undefined {
  // TODO step 5, Routing a request (rules 11 to 14). The kit's `keyOf` returns keys like `default/shop`.
  throw new NotImplemented('step 5: route');
}
