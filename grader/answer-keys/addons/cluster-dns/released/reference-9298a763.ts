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

/** What a name leads to. A name can have several records of one type. */
export type DnsRecord =
  /** `A` has an IPv4 address, `AAAA` an IPv6 address, and `CNAME` another name. */
  | { readonly type: 'A' | 'AAAA' | 'CNAME'; readonly data: string }
  /** Where a port is served. `target` is a name. */
  | { readonly type: 'SRV'; readonly data: { readonly port: number; readonly target: string } };

/** The answer to a question. Without the status `NOERROR`, there are no records. */
export interface DnsAnswer {
  readonly status: 'NOERROR' | 'NXDOMAIN' | 'REFUSED';
  readonly records: readonly DnsRecord[];
}

/** All that the name server has: caches of these objects, kept fresh by others. */
export interface DnsListers {
  readonly services: Lister<Service>;
  readonly endpointSlices: Lister<EndpointSlice>;
  readonly pods: Lister<Pod>;
  readonly namespaces: Lister<Namespace>;
}

/** A ready endpoint of a Service. */
interface ServiceEndpoint {
  readonly address: string;
  /** The label that stands in front of the name of the Service: `db-0`. */
  readonly label: string;
  /** The ports of its slice. */
  readonly ports: readonly EndpointPort[];
}

/** Given: the record of an address. */
function addressRecord(address: string): DnsRecord {
  return { type: address.includes(':') ? 'AAAA' : 'A', data: address };
}

/** Given: an address as one label of a name. `10.244.1.7` is `10-244-1-7`. */
function labelOf(address: string): string {
  return address.replaceAll(/[.:]/g, '-');
}

/** Given: the name of a Service, such as `web.shop.svc.cluster.local`. */
function nameOf({ metadata }: Stored<Service>): string {
  return `${metadata.name}.${metadata.namespace}.svc.cluster.local`;
}

/** Given: the records of the port `http` over `tcp`, if it is one of these ports. `target` is the name that serves it. */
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

/** The name server of a cluster. It stores no names. */
export class ClusterDns {
  readonly #listers: DnsListers;

  constructor(listers: DnsListers) {
    this.#listers = listers;
  }

  /**
   * Answers one question. `name` has no dot at its end, and `type` is `A`, `AAAA`, `SRV`, `CNAME` or any other type.
   *
   * Settled by: kubernetes/dns, docs/specification.md.
   */
  answer(name: string, type: string): DnsAnswer {
    const asked = name.toLowerCase();
    if (!`.${asked}`.endsWith('.cluster.local')) return { status: 'REFUSED', records: [] };
    const records = this.#recordsOf(asked);
    if (!records) return { status: 'NXDOMAIN', records: [] };
    return {
      status: 'NOERROR',
      records: records.filter((record) => record.type === type || record.type === 'CNAME'),
    };
  }

  /** Given: all records that a name has now, of every type. Undefined if there is no such name. */
  #recordsOf(name: string): readonly DnsRecord[] | undefined {
    const [kind, namespace, owner, ...front] = name.split('.').reverse().slice(2);
    if (kind && kind !== 'svc' && kind !== 'pod') return undefined;
    if (!namespace) return [];
    // `shop.svc.cluster.local` has no records, but there are names below it.
    if (!owner) return this.#listers.namespaces.get('', namespace) && [];
    const found =
      kind === 'svc'
        ? this.#findRecords(namespace, owner, front)
        : front.length === 0 && this.#podRecords(namespace, owner);
    if (!found || found.length === 0) return undefined;
    // For a moment, the same endpoint can be in two slices.
    return [...new Map(found.map((record) => [JSON.stringify(record), record])).values()];
  }

  /** Given: which of your methods answers for a Service. `front` has the labels before its name, from right to left. */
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

  /** The records of a Service that is not headless. */
  #serviceRecords(service: Stored<Service>): DnsRecord[] {
    const { type, externalName = '', clusterIPs = [] } = service.spec ?? {};
    if (type === 'ExternalName') return [{ type: 'CNAME', data: externalName }];
    return clusterIPs.map(addressRecord);
  }

  /** The ready endpoints of a Service, from all of its slices. */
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

  /** The records of the endpoints of a Service, or only of those with this label. */
  #endpointRecords(service: Stored<Service>, label: string | undefined): DnsRecord[] {
    return this.#endpointsOf(service)
      .filter((endpoint) => label === undefined || endpoint.label === label)
      .map(({ address }) => addressRecord(address));
  }

  /** Where the port `http` is served over `tcp`. */
  #portRecords(service: Stored<Service>, port: string, protocol: string): DnsRecord[] {
    const name = nameOf(service);
    const { clusterIP, ports = [] } = service.spec ?? {};
    if (clusterIP !== 'None') return srvRecords(ports, port, protocol, name);
    return this.#endpointsOf(service).flatMap((endpoint) =>
      srvRecords(endpoint.ports, port, protocol, `${endpoint.label}.${name}`),
    );
  }

  /** The records of `10-244-1-7.shop.pod.cluster.local`, where `label` is `10-244-1-7`. */
  #podRecords(namespace: string, label: string): DnsRecord[] {
    return this.#listers.pods
      .list(namespace)
      .flatMap(({ status }) => status?.podIP ?? [])
      .filter((address) => labelOf(address) === label)
      .map(addressRecord);
  }
}

/** Given: in which domains a Pod of this namespace looks for a short name. It stands in its file /etc/resolv.conf. */
export function searchList(namespace: string): string[] {
  return [`${namespace}.svc.cluster.local`, 'svc.cluster.local', 'cluster.local'];
}

/**
 * The names for which a Pod of this namespace asks until one of them exists, in this order. They have no dot at their end.
 *
 * Settled by: resolv.conf(5), `search` and `ndots`; the kubelet writes `options ndots:5`.
 */
export function namesToTry(name: string, namespace: string): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const longer = searchList(namespace).map((domain) => `${name}.${domain}`);
  const dots = name.split('.').length - 1;
  return dots < 5 ? [...longer, name] : [name, ...longer];
}
