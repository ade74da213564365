import {
  ApiError,
  apiResources,
  badRequest,
  type Endpoints,
  type Pod,
  type Service,
  type Stored,
} from 'course/kit';
import type { ApiCall } from '../api-call.ts';
import type { WebResponse } from '../web-request.ts';
import { admitConnection } from './admit-connection.ts';

/**
 * The parsed name in a proxy URL, which can include a scheme and a port: `web`, `web:80`,
 * `https:web:main`.
 */
interface ProxyTarget {
  readonly secure: boolean;
  readonly name: string;
  readonly port: string;
}

interface Backend {
  readonly address: string;
  readonly port: number;
}

/**
 * Handles `pods/<name>/proxy/<path>` and `services/<name>/proxy/<path>` by forwarding the request
 * to a Pod.
 * Upstream: kubernetes pkg/registry/core/pod/strategy.go and service/storage/storage.go,
 * ResourceLocation.
 */
export function proxyToPod(call: ApiCall): WebResponse {
  const { info, request } = call;
  const [prefix = '', rest = ''] = splitUrl(request.url);
  // Without the trailing slash, the page's relative links would resolve incorrectly.
  if (!rest.startsWith('/') && ['GET', 'HEAD'].includes(request.method))
    return { status: 301, headers: { location: `${prefix}/${rest}` }, body: '' };
  const target = parseProxyTarget(info.name);
  const backend =
    info.resource === 'pods' ? findPodBackend(call, target) : findServiceBackend(call, target);
  const path = rest.startsWith('/') ? rest : `/${rest}`;
  admitConnection(call, { path });
  const connect = { to: 'page', ...backend, secure: target.secure, path, prefix } as const;
  return { status: 200, headers: {}, body: '', connect };
}

/** Splits a URL after its first `/proxy`. */
function splitUrl(url: string): string[] {
  return /^(.*?\/proxy)(?=[/?]|$)(.*)$/.exec(url)?.slice(1) ?? [];
}

function parseProxyTarget(text: string): ProxyTarget {
  const parts = text.split(':');
  if (parts.length > 3 || (parts.length === 3 && !['http', 'https', ''].includes(parts[0]!)))
    throw badRequest(`invalid service request ${JSON.stringify(text)}`);
  const [scheme, name = '', port = ''] = parts.length === 3 ? parts : ['', ...parts];
  return { secure: scheme === 'https', name, port };
}

function findPodBackend({ registry, info }: ApiCall, { name, port }: ProxyTarget): Backend {
  const { spec, status } = registry.get(info.namespace, name) as Stored<Pod>;
  const ports = (spec?.containers ?? []).flatMap(({ ports = [] }) => ports);
  const portNumber = Number(port) || (ports[0]?.containerPort ?? 80);
  if (!status?.podIP) throw badRequest(`address not allowed: the Pod ${name} has no address yet`);
  return { address: status.podIP, port: portNumber };
}

function findServiceBackend(
  { registry, registryOf, info, apiserver }: ApiCall,
  target: ProxyTarget,
): Backend {
  const { name, port } = target;
  const { spec } = registry.get(info.namespace, name) as Stored<Service>;
  const ports = spec?.ports ?? [];
  const servicePort = port
    ? ports.find((each) => each.name === port || String(each.port) === port)
    : ports.length === 1
      ? ports[0]
      : undefined;
  const unavailable = (message: string) =>
    new ApiError({ code: 503, reason: 'ServiceUnavailable', message });
  if (!servicePort)
    throw unavailable(`no service port ${JSON.stringify(port)} found for service "${name}"`);
  const allEndpoints = registryOf(apiResources.endpoints).list(info.namespace).items;
  const { subsets = [] } = (allEndpoints.find(({ metadata }) => metadata.name === name) ??
    {}) as Endpoints;
  const backends = subsets.flatMap(({ addresses = [], ports = [] }) =>
    ports
      .filter((each) => (each.name ?? '') === (servicePort.name ?? ''))
      .flatMap((each) => addresses.map(({ ip }) => ({ address: ip, port: each.port }))),
  );
  const backend = backends[apiserver.clock.now() % Math.max(1, backends.length)];
  if (!backend) throw unavailable(`no endpoints available for service "${name}"`);
  return backend;
}
