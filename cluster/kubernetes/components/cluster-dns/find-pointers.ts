import type { EndpointSlice, Lister, Service } from 'course/kit';

/** Where the names of addresses are looked up. */
export interface PointerListers {
  readonly services: Lister<Service>;
  readonly endpointSlices: Lister<EndpointSlice>;
}

/** Which IPv4 address a name such as `10.0.96.127.in-addr.arpa` means. */
export function reversedAddress(name: string): string | undefined {
  const [, reversed] = /^((?:\d+\.){3}\d+)\.in-addr\.arpa$/i.exec(name) ?? [];
  return reversed?.split('.').reverse().join('.');
}

/**
 * The names of an address: that of the Service with this cluster IP, or else those of endpoints with a hostname. Upstream:
 * coredns plugin/kubernetes/reverse.go, serviceRecordForIP.
 */
export function findPointers(
  { services, endpointSlices }: PointerListers,
  address: string,
): string[] {
  const service = services.list().find(({ spec }) => spec?.clusterIPs?.includes(address));
  if (service) return [nameIn(service.metadata.namespace, service.metadata.name)];
  const names = endpointSlices.list().flatMap(({ metadata, endpoints }) => {
    const name = metadata.labels?.['kubernetes.io/service-name'];
    return endpoints
      .filter(({ addresses, conditions }) => {
        return addresses.includes(address) && conditions?.ready !== false;
      })
      .flatMap(({ hostname }) =>
        name && hostname ? [`${hostname}.${nameIn(metadata.namespace, name)}`] : [],
      );
  });
  return [...new Set(names)];
}

function nameIn(namespace = 'default', name: string): string {
  return `${name}.${namespace}.svc.cluster.local`;
}
