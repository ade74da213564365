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
import type { WebAnswer } from '../web-request.ts';
import { admitConnection } from './admit-connection.ts';

/** An object's name in such a path, which can say more: `web`, `web:80`, `https:web:main`. */
interface Wanted {
  readonly secure: boolean;
  readonly name: string;
  readonly port: string;
}

interface Place {
  readonly address: string;
  readonly port: number;
}

/**
 * `pods/<name>/proxy/<path>` and `services/<name>/proxy/<path>`: the apiserver asks the Pod for the page.
 * Upstream: kubernetes pkg/registry/core/pod/strategy.go and service/storage/storage.go, ResourceLocation.
 */
export function openPage(call: ApiCall): WebAnswer {
  const { info, request } = call;
  const [prefix = '', rest = ''] = splitUrl(request.url);
  // Links of the page would lead to the wrong place.
  if (!rest.startsWith('/') && ['GET', 'HEAD'].includes(request.method))
    return { status: 301, headers: { location: `${prefix}/${rest}` }, body: '' };
  const wanted = readName(info.name);
  const place = info.resource === 'pods' ? findPod(call, wanted) : findEndpoint(call, wanted);
  const path = rest.startsWith('/') ? rest : `/${rest}`;
  admitConnection(call, { path });
  const connect = { to: 'page', ...place, secure: wanted.secure, path, prefix } as const;
  return { status: 200, headers: {}, body: '', connect };
}

/** What comes before and after the first `/proxy`. */
function splitUrl(url: string): string[] {
  return /^(.*?\/proxy)(?=[/?]|$)(.*)$/.exec(url)?.slice(1) ?? [];
}

function readName(text: string): Wanted {
  const parts = text.split(':');
  if (parts.length > 3 || (parts.length === 3 && !['http', 'https', ''].includes(parts[0]!)))
    throw badRequest(`invalid service request ${JSON.stringify(text)}`);
  const [scheme, name = '', port = ''] = parts.length === 3 ? parts : ['', ...parts];
  return { secure: scheme === 'https', name, port };
}

function findPod({ registry, info }: ApiCall, { name, port }: Wanted): Place {
  const { spec, status } = registry.get(info.namespace, name) as Stored<Pod>;
  const ports = (spec?.containers ?? []).flatMap(({ ports = [] }) => ports);
  const number = Number(port) || (ports[0]?.containerPort ?? 80);
  if (!status?.podIP) throw badRequest(`address not allowed: the Pod ${name} has no address yet`);
  return { address: status.podIP, port: number };
}

function findEndpoint({ registry, registryOf, info, door }: ApiCall, wanted: Wanted): Place {
  const { name, port } = wanted;
  const { spec } = registry.get(info.namespace, name) as Stored<Service>;
  const ports = spec?.ports ?? [];
  const own = port
    ? ports.find((each) => each.name === port || String(each.port) === port)
    : ports.length === 1
      ? ports[0]
      : undefined;
  const none = (why: string) =>
    new ApiError({ code: 503, reason: 'ServiceUnavailable', message: why });
  if (!own) throw none(`no service port ${JSON.stringify(port)} found for service "${name}"`);
  const all = registryOf(apiResources.endpoints).list(info.namespace).items;
  const { subsets = [] } = (all.find(({ metadata }) => metadata.name === name) ?? {}) as Endpoints;
  const places = subsets.flatMap(({ addresses = [], ports = [] }) =>
    ports
      .filter((each) => (each.name ?? '') === (own.name ?? ''))
      .flatMap((each) => addresses.map(({ ip }) => ({ address: ip, port: each.port }))),
  );
  const place = places[door.clock.now() % Math.max(1, places.length)];
  if (!place) throw none(`no endpoints available for service "${name}"`);
  return place;
}
