import type {
  EndpointPort,
  EndpointSlice,
  Lister,
  Namespace,
  Pod,
  Service,
  ServicePort,
  Stored,
} from 'course/kit';

/** What a name resolves to. A name can have several records of the same type. */
export type DnsRecord =
  /** `A` holds an IPv4 address, `AAAA` an IPv6 address, and `CNAME` another name. */
  | { readonly type: 'A' | 'AAAA' | 'CNAME'; readonly data: string }
  /** Where a port is served. `target` is a name. */
  | { readonly type: 'SRV'; readonly data: { readonly port: number; readonly target: string } };

/** The answer to a query. It has no records unless the status is `NOERROR`. */
export interface DnsAnswer {
  readonly status: 'NOERROR' | 'NXDOMAIN' | 'REFUSED';
  readonly records: readonly DnsRecord[];
}

/** The name server's only data: caches of these objects, which are kept up to date for you. */
export interface DnsListers {
  readonly services: Lister<Service>;
  readonly endpointSlices: Lister<EndpointSlice>;
  readonly pods: Lister<Pod>;
  readonly namespaces: Lister<Namespace>;
}

/** A ready endpoint of a Service. */
interface ServiceEndpoint {
  readonly address: string;
  /** The label in front of the Service's name, such as `db-0`. */
  readonly label: string;
  /** The ports of its slice. */
  readonly ports: readonly EndpointPort[];
}

/** Provided: builds the record for an address. */
function addressRecord(address: string): DnsRecord {
  return { type: address.includes(':') ? 'AAAA' : 'A', data: address };
}

/** Provided: turns an address into a DNS label. `10.244.1.7` becomes `10-244-1-7`. */
function labelOf(address: string): string {
  return address.replaceAll(/[.:]/g, '-');
}

/** Provided: a Service's full name, such as `web.shop.svc.cluster.local`. */
function nameOf({ metadata }: Stored<Service>): string {
  return `${metadata.name}.${metadata.namespace}.svc.cluster.local`;
}

/** Provided: the records for a port such as `http` over `tcp`, if it's among these ports. `target` is the name that serves it. */
function srvRecords(
  ports: readonly (ServicePort | EndpointPort)[],
  name: string,
  protocol: string,
  target: string,
): DnsRecord[] {
  return ports.flatMap((each): DnsRecord[] => {
    const isAsked = each.name === name && (each.protocol ?? 'TCP').toLowerCase() === protocol;
    return isAsked && each.port ? [{ type: 'SRV', data: { port: each.port, target } }] : [];
  });
}

/** A cluster's name server. It doesn't store any names. */
export class ClusterDns {
  readonly #listers: DnsListers;

  constructor(listers: DnsListers) {
    this.#listers = listers;
  }

  /**
   * Answers one query. `name` has no trailing dot, and `type` is `A`, `AAAA`, `SRV`, `CNAME` or any other type.
   *
   * Upstream: kubernetes/dns, docs/specification.md.
   */
  answer(name: string, type: string): DnsAnswer {
    const lowerName = name.toLowerCase();
    if (!`.${lowerName}`.endsWith('.cluster.local')) return { status: 'REFUSED', records: [] };
    const records = this.#recordsOf(lowerName);
    if (!records) return { status: 'NXDOMAIN', records: [] };
    return {
      status: 'NOERROR',
      records: records.filter((record) => record.type === type || record.type === 'CNAME'),
    };
  }

  /** Provided: all of a name's current records, of every type, or undefined if there's no such name. */
  #recordsOf(name: string): readonly DnsRecord[] | undefined {
    const [kind, namespace, owner, ...front] = name.split('.').reverse().slice(2);
    if (kind && kind !== 'svc' && kind !== 'pod') return undefined;
    if (!namespace) return [];
    // `shop.svc.cluster.local` has no records, but there are names under it.
    if (!owner) return this.#listers.namespaces.get('', namespace) && [];
    const found =
      kind === 'svc'
        ? this.#findRecords(namespace, owner, front)
        : front.length === 0 && this.#podRecords(namespace, owner);
    if (!found || found.length === 0) return undefined;
    // The same endpoint may briefly appear in two slices.
    return [...new Map(found.map((record) => [JSON.stringify(record), record])).values()];
  }

  /** Provided: picks which of your methods answers for a Service. `front` holds the labels before its name, from right to left. */
  #findRecords(namespace: string, name: string, front: readonly string[]): readonly DnsRecord[] {
    const service = this.#listers.services.get(namespace, name);
    if (!service || front.length > 2) return [];
    const [first, second] = front;
    if (service.spec?.type === 'ExternalName') return first ? [] : this.#serviceRecords(service);
    if (first && second) return this.#portRecords(service, second.slice(1), first.slice(1));
    const isHeadless = service.spec?.clusterIP === 'None';
    return first || isHeadless
      ? this.#endpointRecords(service, first)
      : this.#serviceRecords(service);
  }

  /** The records for a Service that isn't headless. */
  #serviceRecords(service: Stored<Service>): DnsRecord[] {
    const { type, externalName = '', clusterIPs = [] } = service.spec ?? {};
    if (type === 'ExternalName') return [{ type: 'CNAME', data: externalName }];
    return clusterIPs.map(addressRecord);
  }

  /** A Service's ready endpoints, from all of its slices. */
  #endpointsOf(service: Stored<Service>): ServiceEndpoint[] {
    const { namespace, name } = service.metadata;
    return this.#listers.endpointSlices
      .list(namespace)
      .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
      .flatMap(({ endpoints, ports = [] }) =>
        endpoints
          .filter(({ conditions }) => conditions?.ready !== false)
          .flatMap(({ addresses, hostname }) =>
            addresses.map((address) => ({ address, label: hostname || labelOf(address), ports })),
          ),
      );
  }

  /** The records for a Service's endpoints, or only for those with this label. */
  #endpointRecords(service: Stored<Service>, label: string | undefined): DnsRecord[] {
    return this.#endpointsOf(service)
      .filter((endpoint) => label === undefined || endpoint.label === label)
      .map(({ address }) => addressRecord(address));
  }

  /** Where a port such as `http` over `tcp` is served. */
  #portRecords(service: Stored<Service>, port: string, protocol: string): DnsRecord[] {
    const name = nameOf(service);
    const { clusterIP, ports = [] } = service.spec ?? {};
    if (clusterIP !== 'None') return srvRecords(ports, port, protocol, name);
    return this.#endpointsOf(service).flatMap((endpoint) =>
      srvRecords(endpoint.ports, port, protocol, `${endpoint.label}.${name}`),
    );
  }

  /** The records for `10-244-1-7.shop.pod.cluster.local`, where `label` is `10-244-1-7`. */
  #podRecords(namespace: string, label: string): DnsRecord[] {
    return this.#listers.pods
      .list(namespace)
      .flatMap(({ status }) => status?.podIP ?? [])
      .filter((address) => labelOf(address) === label)
      .map(addressRecord);
  }
}

/** Provided: the domains that a Pod in this namespace searches for a short name, as listed in its /etc/resolv.conf. */
export function searchList(namespace: string): string[] {
  return [`${namespace}.svc.cluster.local`, 'svc.cluster.local', 'cluster.local'];
}

/**
 * The names that a Pod in this namespace tries, in order, until one exists. None has a trailing dot.
 *
 * Upstream: resolv.conf(5), `search` and `ndots`; the kubelet writes `options ndots:5`.
 */
export function namesToTry(name: string, namespace: string): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const expanded = searchList(namespace).map((domain) => `${name}.${domain}`);
  const dots = name.split('.').length - 1;
  return dots < 5 ? [...expanded, name] : [name, ...expanded];
}
