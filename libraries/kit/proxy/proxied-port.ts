import type { EndpointSlice, Service } from '../kubernetes.ts';
import { type EndpointInfo, endpointInfos } from './endpoint.ts';
import { type ServicePortInfo, servicePortInfos } from './service-port.ts';

/** The objects that a proxy watches. */
export interface ProxyState {
  readonly services: readonly Service[];
  readonly slices: readonly EndpointSlice[];
}

/** Where a packet is addressed. */
export interface Destination {
  readonly ip: string;
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  readonly port: number;
}

/** One Service port: where clients send their packets, and where those should end up. */
export interface ProxiedPort {
  /** `namespace/service:port`, without the colon if the port has no name. Unique within a state. */
  readonly name: string;
  readonly protocol: Destination['protocol'];
  /** The cluster IP, then the external IPs. No destination appears twice within a state. */
  readonly destinations: readonly Destination[];
  /** The endpoints that should get new connections, such as `10.244.0.5:8080`, sorted. */
  readonly endpoints: readonly string[];
}

/** Returns the ports of IPv4 Services, in the order of `services`. Traffic policies are treated as `Cluster`. */
export function proxiedPorts({ services, slices }: ProxyState): ProxiedPort[] {
  const slicesByService = groupByService(slices);
  const ports = servicePortInfos(services).filter(({ clusterIP }) => isIPv4(clusterIP));
  const destinations = assignDestinations(ports);
  return ports.map((port) => {
    const ownSlices = slicesByService.get(port.name.split(':')[0]!) ?? [];
    return {
      name: port.name,
      protocol: port.protocol,
      destinations: destinations.get(port)!,
      endpoints: usableEndpoints(endpointInfos(port, ownSlices, '')).map(({ address }) => address),
    };
  });
}

function groupByService(slices: readonly EndpointSlice[]): Map<string, EndpointSlice[]> {
  const groups = new Map<string, EndpointSlice[]>();
  for (const slice of slices) {
    const { namespace = 'default', labels } = slice.metadata ?? {};
    const key = `${namespace}/${labels?.['kubernetes.io/service-name']}`;
    groups.set(key, [...(groups.get(key) ?? []), slice]);
  }
  return groups;
}

/**
 * Nothing stops two Services from naming the same external IP, but a map holds each key only once. A cluster IP wins, and
 * then the first port by name, so that the order of the Services doesn't matter.
 */
function assignDestinations(
  ports: readonly ServicePortInfo[],
): Map<ServicePortInfo, Destination[]> {
  const assigned = new Map<ServicePortInfo, Destination[]>(ports.map((port) => [port, []]));
  const taken = new Set<string>();
  const claim = (owner: ServicePortInfo, ip: string): void => {
    const { protocol, port } = owner;
    const key = `${ip} ${protocol} ${port}`;
    if (!taken.has(key)) assigned.get(owner)!.push({ ip, protocol, port });
    taken.add(key);
  };
  for (const port of ports) claim(port, port.clusterIP);
  for (const port of ports.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    for (const ip of port.externalIPs.filter(isIPv4).sort()) claim(port, ip);
  }
  return assigned;
}

/** Upstream: kubernetes v1.32, pkg/proxy/topology.go, CategorizeEndpoints. */
function usableEndpoints(endpoints: readonly EndpointInfo[]): EndpointInfo[] {
  const ready = endpoints.filter((each) => each.ready);
  return ready.length > 0 ? ready : endpoints.filter((each) => each.serving && each.terminating);
}

function isIPv4(ip: string): boolean {
  return !ip.includes(':');
}
