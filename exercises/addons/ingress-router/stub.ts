import {
  byAge,
  type Ingress,
  type IngressClass,
  type IngressServiceBackend,
  keyOf,
  NotImplemented,
  type Service,
} from 'course/kit';

/** What a client asks for. */
export interface WebRequest {
  /** The header `Host`, as the client wrote it: `shop.example` or `Shop.example:8080`. */
  host: string;
  /** It begins with `/`, and it can have a query: `/cart?size=7`. */
  path: string;
}

/** One path of one rule of an Ingress. */
export interface Rule {
  ingress: Ingress;
  /** `shop.example`, `*.shop.example`, or '' for every host. */
  host: string;
  /** `Exact`, `Prefix` or `ImplementationSpecific`. */
  pathType: string;
  /** It begins with `/`. */
  path: string;
  /** The name and the port of the Service that gets the request. */
  service: IngressServiceBackend;
}

/** All objects of the cluster that the router reads. */
export interface RouterObjects {
  ingresses: readonly Ingress[];
  classes: readonly IngressClass[];
  services: readonly Service[];
}

/** Where a request goes. */
export interface Target {
  /** The Ingress that decides, for example `default/shop`. */
  ingress: string;
  /** `default/web`, even if there is no such Service. */
  service: string;
  /** The number of the Service's port. It is undefined if there is no such Service or port. */
  port: number | undefined;
}

/** Given: the name of this router. An IngressClass has it in `spec.controller`. */
const controllerName = 'course.example/router';

/** Given: the rules of an Ingress as a flat list, in the order of the Ingress. */
function rulesOf(ingress: Ingress): Rule[] {
  return (ingress.spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).flatMap(({ path, pathType, backend: { service } }) =>
      service ? [{ ingress, host, pathType, path: path || '/', service }] : [],
    ),
  );
}

/**
 * Does the host of a rule fit the header `Host` of a request?
 *
 * Upstream: the Kubernetes documentation, Ingress, "Hostname wildcards".
 */
export function fitsHost(ruleHost: string, requestHost: string): boolean {
  // TODO step 1, Hosts (rules 1 to 3).
  throw new NotImplemented('step 1: fitsHost');
}

/**
 * Does the path of a rule fit the path of a request?
 *
 * Upstream: the Kubernetes documentation, Ingress, "Path types" and "Examples".
 */
export function fitsPath(pathType: string, rulePath: string, requestPath: string): boolean {
  // TODO step 2, Paths (rules 4 to 6).
  throw new NotImplemented('step 2: fitsPath');
}

/**
 * The most specific of the rules that fit the request, or undefined if none fits.
 *
 * Upstream: the Kubernetes documentation, Ingress, "Multiple matches", and the Gateway API for the order of the questions.
 */
export function findRule(rules: readonly Rule[], request: WebRequest): Rule | undefined {
  // TODO step 3, The most specific rule (rules 7 to 9). `byAge` of the kit puts the oldest object first.
  throw new NotImplemented('step 3: findRule');
}

/** Is this Ingress for your router? */
export function isOwn(ingress: Ingress, classes: readonly IngressClass[]): boolean {
  // TODO step 4, Your Ingresses (rule 10).
  throw new NotImplemented('step 4: isOwn');
}

/** Where does the request go? Undefined if no Ingress of your router says it. */
export function route(objects: RouterObjects, request: WebRequest): Target | undefined {
  // TODO step 5, From the request to the Service (rules 11 to 14). `keyOf` of the kit gives `default/shop`.
  throw new NotImplemented('step 5: route');
}
