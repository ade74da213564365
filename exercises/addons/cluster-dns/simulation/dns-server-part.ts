import type { EndpointSlice, Lister, Namespace, Pod, Service } from 'course/kit';

/** The exports of the exercise's module that this simulation uses. */
export interface DnsServerPart {
  readonly ClusterDns: new (listers: {
    readonly services: Lister<Service>;
    readonly endpointSlices: Lister<EndpointSlice>;
    readonly pods: Lister<Pod>;
    readonly namespaces: Lister<Namespace>;
  }) => DnsServer;
}

/** Answers DNS queries. */
export interface DnsServer {
  answer(
    name: string,
    type: string,
  ): { readonly status: string; readonly records: readonly { readonly data: unknown }[] };
}
