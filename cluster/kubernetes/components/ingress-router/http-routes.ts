import {
  type Ingress,
  type IngressRule,
  type IngressServiceBackend,
  keyOf,
  type ObjectMeta,
} from 'course/kit';
import * as v from 'valibot';

/** The `gatewayClassName` of the Gateways that this router serves. */
export const gatewayClass = 'course';

/** No name of an object has it. */
const faultMark = '\n';

const text = v.optional(v.string());

const GatewaySpec = v.object({
  gatewayClassName: v.literal(gatewayClass),
  listeners: v.array(
    v.object({
      name: v.string(),
      protocol: v.string(),
      allowedRoutes: v.optional(v.object({ namespaces: v.optional(v.object({ from: text })) })),
    }),
  ),
});

const RouteSpec = v.object({
  parentRefs: v.array(v.object({ name: v.string(), namespace: text, sectionName: text })),
  hostnames: v.optional(v.array(v.string()), []),
  rules: v.optional(v.array(v.unknown()), [{}]),
});

const PathMatch = v.strictObject({
  type: v.optional(v.picklist(['Exact', 'PathPrefix']), 'PathPrefix'),
  value: v.optional(v.pipe(v.string(), v.startsWith('/')), '/'),
});

const Backend = v.strictObject({
  group: v.optional(v.string(), ''),
  kind: v.optional(v.string(), 'Service'),
  namespace: text,
  name: v.string(),
  port: v.optional(v.number()),
  weight: v.optional(v.pipe(v.number(), v.minValue(0)), 1),
});

/** Strict, because a rule that asks for more, such as a header or a filter, must not work as if it did not. */
const Rule = v.strictObject({
  name: text,
  matches: v.optional(v.array(v.strictObject({ path: v.optional(PathMatch, {}) })), []),
  backendRefs: v.optional(v.array(Backend), []),
});

/** A Gateway or an HTTPRoute. People bring the definitions of these kinds, so the spec can be anything. */
export interface GatewayObject {
  readonly metadata: ObjectMeta;
  readonly spec?: unknown;
}

/**
 * The HTTPRoutes that a Gateway of this router accepts, each as an Ingress, so that a router needs to know only Ingresses.
 * `share` is at least 0 and below 1, and chooses among the Services of a rule by their weights.
 * Upstream: gateway-api v1.6.1, apis/v1/httproute_types.go and gateway_types.go.
 */
export function translateRoutes(
  gateways: readonly GatewayObject[],
  routes: readonly GatewayObject[],
  share: number,
): Ingress[] {
  return routes.flatMap(({ metadata, spec }) => {
    if (!v.is(RouteSpec, spec)) return [];
    const { parentRefs, hostnames, rules } = v.parse(RouteSpec, spec);
    if (!parentRefs.some((parent) => isAccepted(parent, metadata, gateways))) return [];
    const http = { paths: rules.flatMap((rule) => translateRule(rule, metadata, share)) };
    const hosts = hostnames.length > 0 ? hostnames : [''];
    const translated = hosts.map((host) => ({ host, http }));
    return [{ metadata, spec: { ingressClassName: gatewayClass, rules: translated } }];
  });
}

function isAccepted(
  parent: v.InferOutput<typeof RouteSpec>['parentRefs'][number],
  route: ObjectMeta,
  gateways: readonly GatewayObject[],
): boolean {
  const { name, namespace = route.namespace, sectionName } = parent;
  const spec = gateways.find((each) => keyOf(each) === `${namespace}/${name}`)?.spec;
  if (!v.is(GatewaySpec, spec)) return false;
  return spec.listeners.some((listener) => {
    const from = listener.allowedRoutes?.namespaces?.from ?? 'Same';
    const isMeant =
      listener.protocol === 'HTTP' && listener.name === (sectionName ?? listener.name);
    return isMeant && (from === 'All' || (from === 'Same' && namespace === route.namespace));
  });
}

function translateRule(
  rule: unknown,
  route: ObjectMeta,
  share: number,
): NonNullable<IngressRule['http']>['paths'] {
  const { success, output } = v.safeParse(Rule, rule);
  if (!success) return [];
  const backend = { service: translateBackend(chooseBackend(output.backendRefs, share), route) };
  const paths = output.matches.map(({ path }) => path);
  return (paths.length > 0 ? paths : [v.parse(PathMatch, {})]).map(({ type, value }) => ({
    path: value,
    pathType: type === 'Exact' ? 'Exact' : 'Prefix',
    backend,
  }));
}

/** A rule without a valid backend still takes its requests. So the fault takes the place of the Service's name. */
function translateBackend(
  backend: v.InferOutput<typeof Backend> | undefined,
  route: ObjectMeta,
): IngressServiceBackend {
  const fault = (why: string) => ({ name: faultMark + why, port: { number: 0 } });
  if (!backend) return fault('its rule has no backend with a weight above 0');
  const { group, kind, namespace = route.namespace, name, port = 0 } = backend;
  if (group !== '' || kind !== 'Service')
    return fault(`its backend ${name} has the kind ${kind}${group && `.${group}`}, not Service`);
  if (namespace !== route.namespace)
    return fault(
      `its Service ${namespace}/${name} is in another namespace, and this router doesn't support ReferenceGrants`,
    );
  return { name, port: { number: port } };
}

/** Why the backend behind this Service of a translated route is invalid; undefined if it names a Service. */
export function readBackendFault(service: string): string | undefined {
  return service.split(faultMark)[1];
}

function chooseBackend<T extends { weight: number }>(backends: T[], share: number): T | undefined {
  let left = share * backends.reduce((sum, { weight }) => sum + weight, 0);
  return backends.find(({ weight }) => {
    left -= weight;
    return left < 0;
  });
}
