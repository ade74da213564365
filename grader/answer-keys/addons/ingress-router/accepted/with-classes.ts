// biome-ignore-all lint/complexity/noStaticOnlyClass: a style that must pass
import {
  byAge,
  type Ingress,
  type IngressClass,
  type IngressServiceBackend,
  keyOf,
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
 * Settled by: the Kubernetes documentation, Ingress, "Hostname wildcards".
 */
export function fitsHost(ruleHost: string, requestHost: string): boolean {
  if (ruleHost === '') {
    return true;
  }
  const host = Strings.before(requestHost, ':').toLowerCase();
  if (!ruleHost.startsWith('*.')) {
    return host === ruleHost;
  }
  const dot = host.indexOf('.');
  if (dot <= 0) {
    return false;
  }
  return host.substring(dot) === ruleHost.substring(1);
}

/**
 * Does the path of a rule fit the path of a request?
 *
 * Settled by: the Kubernetes documentation, Ingress, "Path types" and "Examples".
 */
export function fitsPath(pathType: string, rulePath: string, requestPath: string): boolean {
  const path = Strings.before(requestPath, '?');
  if (pathType === 'Exact') {
    return path === rulePath;
  }
  const wanted = Strings.withoutTrailingSlash(rulePath).split('/');
  const actual = path.split('/');
  for (let i = 0; i < wanted.length; i++) {
    if (wanted[i] !== actual[i]) {
      return false;
    }
  }
  return true;
}

/**
 * The most specific of the rules that fit the request, or undefined if none fits.
 *
 * Settled by: the Kubernetes documentation, Ingress, "Multiple matches", and the Gateway API for the order of the questions.
 */
export function findRule(rules: readonly Rule[], request: WebRequest): Rule | undefined {
  let best: RankedRule | undefined;
  for (const rule of rules) {
    if (!fitsHost(rule.host, request.host) || !fitsPath(rule.pathType, rule.path, request.path)) {
      continue;
    }
    const ranked = new RankedRule(rule);
    if (best === undefined || ranked.compareTo(best) < 0) {
      best = ranked;
    }
  }
  return best?.rule;
}

/** Is this Ingress for your router? */
export function isOwn(ingress: Ingress, classes: readonly IngressClass[]): boolean {
  const className = ingress.spec?.ingressClassName;
  if (className === undefined) {
    return false;
  }
  for (const ingressClass of classes) {
    if (
      ingressClass.metadata?.name === className &&
      ingressClass.spec?.controller === controllerName
    ) {
      return true;
    }
  }
  return false;
}

/** Where does the request go? Undefined if no Ingress of your router says it. */
export function route(objects: RouterObjects, request: WebRequest): Target | undefined {
  return new Router(objects).resolve(request);
}

class Strings {
  static before(text: string, separator: string): string {
    const index = text.indexOf(separator);
    return index < 0 ? text : text.substring(0, index);
  }

  static withoutTrailingSlash(path: string): string {
    return path.endsWith('/') ? path.substring(0, path.length - 1) : path;
  }
}

class RankedRule {
  readonly rule: Rule;

  constructor(rule: Rule) {
    this.rule = rule;
  }

  get hostRank(): number {
    if (this.rule.host === '') {
      return 0;
    }
    return this.rule.host.startsWith('*') ? 1 : 2;
  }

  get isExact(): boolean {
    return this.rule.pathType === 'Exact';
  }

  get pathLength(): number {
    return this.rule.path.length;
  }

  compareTo(other: RankedRule): number {
    if (this.hostRank !== other.hostRank) {
      return other.hostRank - this.hostRank;
    }
    if (this.isExact !== other.isExact) {
      return this.isExact ? -1 : 1;
    }
    if (this.pathLength !== other.pathLength) {
      return other.pathLength - this.pathLength;
    }
    return byAge(this.rule.ingress, other.rule.ingress);
  }
}

class RouteTarget implements Target {
  readonly decidedBy: string;
  readonly #ingress: string;
  readonly #service: string;
  readonly #port: number | undefined;

  constructor(ingress: string, service: string, port: number | undefined, decidedBy: string) {
    this.#ingress = ingress;
    this.#service = service;
    this.#port = port;
    this.decidedBy = decidedBy;
  }

  get ingress(): string {
    return this.#ingress;
  }

  get service(): string {
    return this.#service;
  }

  get port(): number | undefined {
    return this.#port;
  }
}

class Router {
  readonly #ingresses: Ingress[] = [];
  readonly #services: Service[];

  constructor(objects: RouterObjects) {
    for (const ingress of objects.ingresses) {
      if (isOwn(ingress, objects.classes)) {
        this.#ingresses.push(ingress);
      }
    }
    this.#ingresses.sort(byAge);
    this.#services = [...objects.services];
  }

  resolve(request: WebRequest): Target | undefined {
    const rules: Rule[] = [];
    for (const ingress of this.#ingresses) {
      rules.push(...rulesOf(ingress));
    }
    const rule = findRule(rules, request);
    if (rule !== undefined) {
      return this.#targetOf(rule.ingress, rule.service, 'rule');
    }
    for (const ingress of this.#ingresses) {
      const backend = ingress.spec?.defaultBackend?.service;
      if (backend !== undefined) {
        return this.#targetOf(ingress, backend, 'defaultBackend');
      }
    }
    return undefined;
  }

  #targetOf(ingress: Ingress, backend: IngressServiceBackend, decidedBy: string): Target {
    const serviceKey = keyOf({
      metadata: { namespace: ingress.metadata?.namespace, name: backend.name },
    });
    return new RouteTarget(
      keyOf(ingress),
      serviceKey,
      this.#portOf(serviceKey, backend),
      decidedBy,
    );
  }

  #portOf(serviceKey: string, backend: IngressServiceBackend): number | undefined {
    const wanted = backend.port;
    if (wanted === undefined) {
      return undefined;
    }
    for (const service of this.#services) {
      if (keyOf(service) !== serviceKey) {
        continue;
      }
      for (const port of service.spec?.ports ?? []) {
        if (wanted.name ? port.name === wanted.name : port.port === wanted.number) {
          return port.port;
        }
      }
    }
    return undefined;
  }
}
