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
  const labels = requestHost.toLowerCase().replace(/:\d*$/, '').split('.');
  const pattern = ruleHost.split('.');
  return (
    ruleHost === '' ||
    (pattern.length === labels.length &&
      pattern.every((label, index) =>
        label === '*' ? labels[index] !== '' : label === labels[index],
      ))
  );
}

/**
 * Does the path of a rule fit the path of a request?
 *
 * Settled by: the Kubernetes documentation, Ingress, "Path types" and "Examples".
 */
export function fitsPath(pathType: string, rulePath: string, requestPath: string): boolean {
  const [path] = requestPath.split('?');
  return pathType === 'Exact'
    ? path === rulePath
    : beginsWith(path!.split('/'), rulePath.replace(/\/+$/, '').split('/'));
}

/**
 * The most specific of the rules that fit the request, or undefined if none fits.
 *
 * Settled by: the Kubernetes documentation, Ingress, "Multiple matches", and the Gateway API for the order of the questions.
 */
export function findRule(rules: readonly Rule[], request: WebRequest): Rule | undefined {
  return rules
    .filter(
      ({ host, pathType, path }) =>
        fitsPath(pathType, path, request.path) && fitsHost(host, request.host),
    )
    .map((rule) => Object.freeze({ ...rule, score: scoreOf(rule) }))
    .toSorted((a, b) => compareScores(b.score, a.score) || byAge(a.ingress, b.ingress))
    .at(0);
}

/** Is this Ingress for your router? */
export function isOwn(ingress: Ingress, classes: readonly IngressClass[]): boolean {
  return classes
    .filter(({ spec }) => spec?.controller === controllerName)
    .flatMap(({ metadata }) => metadata?.name ?? [])
    .some((name) => name === ingress.spec?.ingressClassName);
}

/** Where does the request go? Undefined if no Ingress of your router says it. */
export function route(objects: RouterObjects, request: WebRequest): Target | undefined {
  const own = objects.ingresses.filter((ingress) => isOwn(ingress, objects.classes));
  const fallbacks = own.toSorted(byAge).flatMap((ingress) => {
    const service = ingress.spec?.defaultBackend?.service;
    return service ? [{ ingress, service }] : [];
  });
  const chosen = findRule(own.flatMap(rulesOf), request) ?? fallbacks.at(0);
  if (!chosen) return undefined;
  const { name, port: asked } = chosen.service;
  const service = keyOf({ metadata: { namespace: chosen.ingress.metadata?.namespace, name } });
  const port = objects.services
    .filter((each) => keyOf(each) === service)
    .flatMap(({ spec }) => spec?.ports ?? [])
    .find((each) => (asked?.name ? each.name === asked.name : each.port === asked?.number))?.port;
  return Object.freeze({ ...chosen, ingress: keyOf(chosen.ingress), service, port });
}

const beginsWith = (
  [part, ...parts]: readonly string[],
  [wanted, ...rest]: readonly string[],
): boolean => wanted === undefined || (part === wanted && beginsWith(parts, rest));

const scoreOf = ({ host, pathType, path }: Rule): readonly number[] => [
  host === '' ? 0 : host.startsWith('*') ? 1 : 2,
  Number(pathType === 'Exact'),
  path.length,
];

const compareScores = ([a, ...as]: readonly number[], [b, ...bs]: readonly number[]): number =>
  a === undefined ? 0 : a - b! || compareScores(as, bs);
