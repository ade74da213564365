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

/** Marks an error message stored in place of a Service name. No object name contains a newline. */
const errorMarker = '\n';

const optionalString = v.optional(v.string());

const GatewaySpec = v.object({
  gatewayClassName: v.literal(gatewayClass),
  listeners: v.array(
    v.object({
      name: v.string(),
      protocol: v.string(),
      allowedRoutes: v.optional(
        v.object({ namespaces: v.optional(v.object({ from: optionalString })) }),
      ),
    }),
  ),
});

const RouteSpec = v.object({
  parentRefs: v.array(
    v.object({ name: v.string(), namespace: optionalString, sectionName: optionalString }),
  ),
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
  namespace: optionalString,
  name: v.string(),
  port: v.optional(v.number()),
  weight: v.optional(v.pipe(v.number(), v.minValue(0)), 1),
});

/**
 * Strict, so that a rule with an unsupported feature such as a header match or filter is skipped,
 * not applied without it.
 */
const Rule = v.strictObject({
  name: optionalString,
  matches: v.optional(v.array(v.strictObject({ path: v.optional(PathMatch, {}) })), []),
  backendRefs: v.optional(v.array(Backend), []),
});

/**
 * A Gateway or an HTTPRoute. Users install these CRDs themselves, so the spec could be anything.
 */
export interface GatewayObject {
  readonly metadata: ObjectMeta;
  readonly spec?: unknown;
}

/**
 * Translates the HTTPRoutes accepted by this router's Gateways into Ingresses, so that the router
 * only has to understand Ingresses. `fraction`, in [0, 1), picks one of each rule's Services by
 * weight.
 * Upstream: gateway-api v1.6.1, apis/v1/httproute_types.go and gateway_types.go.
 */
export function translateRoutes(
  gateways: readonly GatewayObject[],
  routes: readonly GatewayObject[],
  fraction: number,
): Ingress[] {
  return routes.flatMap(({ metadata, spec }) => {
    if (!v.is(RouteSpec, spec)) return [];
    const { parentRefs, hostnames, rules } = v.parse(RouteSpec, spec);
    if (!parentRefs.some((parent) => isAccepted(parent, metadata, gateways))) return [];
    const http = { paths: rules.flatMap((rule) => translateRule(rule, metadata, fraction)) };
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
    const isTargeted =
      listener.protocol === 'HTTP' && listener.name === (sectionName ?? listener.name);
    return isTargeted && (from === 'All' || (from === 'Same' && namespace === route.namespace));
  });
}

function translateRule(
  rule: unknown,
  route: ObjectMeta,
  fraction: number,
): NonNullable<IngressRule['http']>['paths'] {
  const { success, output } = v.safeParse(Rule, rule);
  if (!success) return [];
  const backend = { service: translateBackend(chooseBackend(output.backendRefs, fraction), route) };
  const paths = output.matches.map(({ path }) => path);
  return (paths.length > 0 ? paths : [v.parse(PathMatch, {})]).map(({ type, value }) => ({
    path: value,
    pathType: type === 'Exact' ? 'Exact' : 'Prefix',
    backend,
  }));
}

/**
 * Translates a backend. A rule with an invalid backend still captures its requests, so the error
 * message replaces the Service name.
 */
function translateBackend(
  backend: v.InferOutput<typeof Backend> | undefined,
  route: ObjectMeta,
): IngressServiceBackend {
  const invalidBackend = (reason: string) => ({ name: errorMarker + reason, port: { number: 0 } });
  if (!backend) return invalidBackend('its rule has no backend with a weight above 0');
  const { group, kind, namespace = route.namespace, name, port = 0 } = backend;
  if (group !== '' || kind !== 'Service')
    return invalidBackend(
      `its backend ${name} has the kind ${kind}${group && `.${group}`}, not Service`,
    );
  if (namespace !== route.namespace)
    return invalidBackend(
      `its Service ${namespace}/${name} is in another namespace, and this router doesn't support ReferenceGrants`,
    );
  return { name, port: { number: port } };
}

/**
 * Extracts the error that `translateBackend` stored in a Service name. Returns undefined for a real
 * Service.
 */
export function getBackendError(service: string): string | undefined {
  return service.split(errorMarker)[1];
}

function chooseBackend<T extends { weight: number }>(
  backends: T[],
  fraction: number,
): T | undefined {
  let remaining = fraction * backends.reduce((sum, { weight }) => sum + weight, 0);
  return backends.find(({ weight }) => {
    remaining -= weight;
    return remaining < 0;
  });
}
