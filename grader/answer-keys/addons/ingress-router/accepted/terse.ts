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

const ranks = new WeakMap<Rule, number[]>();

function rank(r: Rule): number[] {
  if (!ranks.has(r))
    ranks.set(r, [
      !r.host ? 0 : r.host[0] === '*' ? 1 : 2,
      +(r.pathType === 'Exact'),
      r.path.length,
    ]);
  return ranks.get(r)!;
}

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
  if (!ruleHost) return true;
  let host = requestHost.toLowerCase().replace(/:\d*$/, '');
  if (ruleHost.startsWith('*.')) host = host.replace(/^[^.]+/, '*');
  return host === ruleHost;
}

/**
 * Does the path of a rule fit the path of a request?
 *
 * Settled by: the Kubernetes documentation, Ingress, "Path types" and "Examples".
 */
export function fitsPath(pathType: string, rulePath: string, requestPath: string): boolean {
  const [path] = requestPath.split('?');
  if (pathType === 'Exact') return path === rulePath;
  return `${path}/`.startsWith(rulePath.replace(/\/*$/, '/'));
}

/**
 * The most specific of the rules that fit the request, or undefined if none fits.
 *
 * Settled by: the Kubernetes documentation, Ingress, "Multiple matches", and the Gateway API for the order of the questions.
 */
export function findRule(rules: readonly Rule[], request: WebRequest): Rule | undefined {
  let best: Rule | null = null;
  next: for (const r of rules) {
    if (!fitsHost(r.host, request.host) || !fitsPath(r.pathType, r.path, request.path)) continue;
    if (best) {
      const a = rank(r),
        b = rank(best);
      for (let i = 0; i < a.length; i++) {
        if (a[i]! < b[i]!) continue next;
        if (a[i]! > b[i]!) {
          best = r;
          continue next;
        }
      }
      if (byAge(r.ingress, best.ingress) >= 0) continue;
    }
    best = r;
  }
  return best ?? undefined;
}

/** Is this Ingress for your router? */
export function isOwn(ingress: Ingress, classes: readonly IngressClass[]): boolean {
  const name = ingress.spec?.ingressClassName ?? null;
  for (const c of classes)
    if (c.metadata?.name === name) return c.spec?.controller === controllerName;
  return false;
}

/** Where does the request go? Undefined if no Ingress of your router says it. */
export function route(objects: RouterObjects, request: WebRequest): Target | undefined {
  const own = objects.ingresses.filter((i) => isOwn(i, objects.classes));
  const rule = findRule(own.flatMap(rulesOf), request);
  const ingress = rule?.ingress ?? own.toSorted(byAge).find((i) => i.spec?.defaultBackend?.service);
  if (!ingress) {
    console.log('404', request);
    return;
  }
  const backend = rule?.service ?? ingress.spec!.defaultBackend!.service!;
  const service = keyOf({ metadata: { ...ingress.metadata, name: backend.name } });
  const byKey = new Map(objects.services.map((s) => [keyOf(s), s]));
  const want = backend.port ?? {};
  const port = byKey
    .get(service)
    ?.spec?.ports?.find((p) => (want.name ? p.name === want.name : p.port === want.number));
  return { ingress: keyOf(ingress), service, port: port?.port };
}
