import { ApiError, type Service, type ServicePort, type ServiceSpec } from 'course/kit';
import type { AddressRange } from './address-range.ts';
import { needsNodePorts } from './default-service.ts';
import { dropLeftovers } from './drop-leftovers.ts';

/** Ports of nodes that Services may open. */
export const nodePorts = { first: 30_000, last: 32_767 } as const;

/** Gives a Service its address and its ports on the nodes, and lets it keep them. Settled by kubernetes pkg/registry/core/service/storage/alloc.go. */
export function allocate(
  service: Service,
  old: Service | undefined,
  others: readonly Service[],
  range: AddressRange,
): Service {
  const known = old?.spec ?? {};
  const spec = old ? dropLeftovers(service.spec ?? {}, known) : (service.spec ?? {});
  return {
    ...service,
    spec: {
      ...spec,
      ...giveAddress(spec, known, others, range),
      ...(spec.ports && { ports: givePorts(spec, known, others) }),
    },
  };
}

function giveAddress(
  { type, clusterIP, clusterIPs, ...spec }: ServiceSpec,
  known: ServiceSpec,
  others: readonly Service[],
  range: AddressRange,
): Partial<ServiceSpec> {
  if (type === 'ExternalName') return { clusterIP };
  const taken = new Set(others.map((other) => other.spec?.clusterIP ?? ''));
  const given = clusterIP ?? clusterIPs?.[0] ?? known.clusterIP ?? range.findFree(taken);
  if (!given) throw refuseAll(`failed to allocate IP for the Service: ${range.text} is full`);
  return {
    clusterIP: given,
    clusterIPs: [given],
    ipFamilies: spec.ipFamilies ?? ['IPv4'],
    ipFamilyPolicy: spec.ipFamilyPolicy ?? 'SingleStack',
  };
}

function givePorts(spec: ServiceSpec, known: ServiceSpec, others: readonly Service[]) {
  const ports = spec.ports ?? [];
  const before = (port: ServicePort) =>
    known.ports?.find(
      ({ port: number, protocol }) => number === port.port && protocol === port.protocol,
    )?.nodePort;
  // What only another type of Service had goes, unless somebody asks for it.
  if (!needsNodePorts(spec))
    return ports.map(({ nodePort, ...port }) =>
      nodePort && !(needsNodePorts(known) && nodePort === before(port))
        ? { nodePort, ...port }
        : port,
    );
  const taken = new Set(
    [...others.flatMap((other) => other.spec?.ports ?? []), ...ports].map((port) => port.nodePort),
  );
  return ports.map((port) => {
    const nodePort = port.nodePort ?? before(port) ?? findFreePort(taken);
    taken.add(nodePort);
    return { ...port, nodePort };
  });
}

function findFreePort(taken: ReadonlySet<number | undefined>): number {
  for (let port = nodePorts.first; port <= nodePorts.last; port++)
    if (!taken.has(port)) return port;
  throw refuseAll('failed to allocate a nodePort: range is full');
}

function refuseAll(message: string): ApiError {
  return new ApiError({ code: 500, reason: 'InternalError', message });
}
